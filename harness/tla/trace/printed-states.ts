/** Reads the states that TLC prints, and finds what is wrong at the end of such a behaviour. */
import { EvaluationError, FormatError } from '../diagnostic.ts';
import type { LoadedSpec } from '../engine.ts';
import type { State } from '../spec.ts';
import { intern, useVocabulary } from '../values/intern.ts';
import { findModelValue, makeFunction, makeSet, makeTuple, str } from '../values/make.ts';
import type { Value } from '../values/value.ts';

export interface Fault {
  readonly kind: 'invariant' | 'actionProperty' | 'deadlock';
  readonly name: string;
}

/**
 * `texts`: the last states, each as `/\ x = 1 /\ y = 2`. Undefined if they cannot be read or
 * evaluated, or if nothing is wrong. A last state without successors is a deadlock.
 */
export function faultAtEnd(spec: LoadedSpec, texts: readonly string[]): Fault | undefined {
  useVocabulary(spec.specification.vocabulary);
  try {
    const [last, before] = texts
      .slice(-2)
      .reverse()
      .map((text) => new Reader(text).state(spec.variables));
    if (last === undefined) return undefined;
    const invariant = spec.violatedInvariant(last);
    if (invariant !== undefined) return { kind: 'invariant', name: invariant };
    const property = before && spec.isNext(before, last) && spec.violatedStep(before, last);
    if (property) return { kind: 'actionProperty', name: property };
    const isStuck = spec.successors(last, 1).length === 0;
    return isStuck ? { kind: 'deadlock', name: 'Deadlock' } : undefined;
  } catch (error) {
    if (error instanceof FormatError || error instanceof EvaluationError) return undefined;
    throw error;
  }
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', f: '\f' };

class Reader {
  private readonly tokens: readonly string[];
  private at = 0;

  constructor(text: string) {
    this.tokens = text.match(/"(?:[^"\\]|\\.)*"|<<|>>|\|->|:>|@@|\.\.|\/\\|-?\w+|\S/g) ?? [];
  }

  state(variables: readonly string[]): State {
    const values = new Map<string, Value>();
    while (this.at < this.tokens.length) {
      this.skips('/\\');
      const name = this.next();
      values.set(name, this.valueAfter('='));
    }
    return variables.map((name) => values.get(name) ?? this.fail());
  }

  private value(): Value {
    const token = this.next();
    if (token === '{') return makeSet(this.list(',', '}', () => this.value()));
    if (token === '<<') return makeTuple(this.list(',', '>>', () => this.value()));
    if (token === '[')
      return functionOf(this.list(',', ']', () => [str(this.next()), this.valueAfter('|->')]));
    if (token === '(')
      return functionOf(this.list('@@', ')', () => [intern(this.value()), this.valueAfter(':>')]));
    if (token.startsWith('"'))
      return str(token.slice(1, -1).replace(/\\(.)/g, (_, sign) => escapes[sign] ?? sign));
    if (token === 'TRUE' || token === 'FALSE') return token === 'TRUE';
    if (!/^-?\d+$/.test(token)) return findModelValue(token) ?? this.fail();
    const low = Number(token);
    if (!this.skips('..')) return low;
    return makeSet(Array.from({ length: Number(this.next()) - low + 1 }, (_, i) => low + i));
  }

  private valueAfter(sign: string): Value {
    return this.skips(sign) ? intern(this.value()) : this.fail();
  }

  private list<Item>(separator: string, end: string, item: () => Item): Item[] {
    const items: Item[] = [];
    while (!this.skips(end))
      items.push(items.length === 0 || this.skips(separator) ? item() : this.fail());
    return items;
  }

  private next(): string {
    return this.tokens[this.at++] ?? this.fail();
  }

  private skips(token: string): boolean {
    const isThere = this.tokens[this.at] === token;
    if (isThere) this.at++;
    return isThere;
  }

  private fail(): never {
    throw new FormatError('this is not a state as TLC prints it');
  }
}

function functionOf(pairs: readonly (readonly [Value, Value])[]): Value {
  const images = new Map(pairs);
  const domain = makeSet([...images.keys()]);
  return makeFunction(
    domain,
    domain.items.map((key) => images.get(key) as Value),
  );
}
