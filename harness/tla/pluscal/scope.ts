/**
 * Translates the expressions and assignments of one routine: its variables get their names, primes
 * and `[self]`.
 */
import { type Expression, isField, PlusCalError, type Routine, type Word } from './ast.ts';
import { conjunction, type Layout, list, textOf, withCommas } from './layout.ts';
import type { Declared, Names } from './names.ts';
import { inAscii } from './tokens.ts';

/** The variables that the current step has assigned so far. */
export type Assigned = Set<Declared>;

export interface Update {
  readonly variable: Declared;
  readonly path?: readonly Layout[];
  readonly value: Layout;
}

export class Scope {
  readonly names: Names;
  readonly routine: Routine | undefined;
  /** The identifier of the running process, if the algorithm has processes. */
  readonly self: Layout | undefined;

  constructor(names: Names, routine?: Routine, self?: Layout) {
    this.names = names;
    this.routine = routine;
    this.self = self;
  }

  expression(words: Expression, assigned?: Assigned): Layout {
    const parts = words.map(({ text, argument }, i): Layout => {
      if (argument !== undefined) {
        const inner = this.expression(argument, assigned);
        return words.length > 1 && isCompound(argument) ? ['(', inner, ')'] : inner;
      }
      const variable = isField(words, i) ? undefined : this.names.variable(text, this.routine);
      if (variable === undefined) return text;
      // The algorithm's own text gives pc and stack their subscripts.
      if (!this.isControl(variable)) return this.read(variable, assigned);
      return assigned?.has(variable) ? `${text}'` : text;
    });
    return { words, parts };
  }

  read(variable: Declared, assigned?: Assigned): Layout {
    return [variable.name, assigned?.has(variable) ? "'" : '', ...this.subscript(variable)];
  }

  /** One simultaneous assignment. It adds its variables to `assigned`. */
  assign(updates: readonly Update[], assigned: Assigned, at: Word): Layout {
    const groups = new Map<Declared, Update[]>();
    for (const update of [...updates].sort(byName))
      if (!groups.get(update.variable)?.push(update)) groups.set(update.variable, [update]);
    const equations = [...groups].map(([variable, group]): Layout => {
      const { name } = variable;
      if (
        assigned.has(variable) ||
        (group.length > 1 && group.some(({ path = [] }) => path.length === 0))
      )
        throw new PlusCalError(`${variable.at.text} is assigned twice in one step`, at);
      assigned.add(variable);
      const subscript = this.subscript(variable);
      const [{ path = [], value }] = group as [Update];
      if (subscript.length + path.length === 0) return [`${name}' = `, operand(value)];
      const changes = group.map((each) => ['!', subscript, each.path ?? [], ' = ', each.value]);
      return [`${name}' = [${name} EXCEPT `, withCommas(changes), ']'];
    });
    return conjunction(equations);
  }

  /** The conjunct, if one is needed, that keeps the variables for which `isKept` holds. */
  unchanged(isKept: (variable: Declared) => boolean): Layout[] {
    const names = this.names.variables.filter(isKept).map(({ name }) => name);
    if (names.length > 1) return [['UNCHANGED << ', list(names), ' >>']];
    return names.map((name) => (name.length > 5 ? `UNCHANGED ${name}` : `${name}' = ${name}`));
  }

  private isControl({ name }: Declared): boolean {
    return this.names.control.includes(name);
  }

  private subscript(variable: Declared): Layout[] {
    const { owner } = variable;
    const isPerProcess =
      owner === undefined ? this.isControl(variable) : owner.id?.isMember !== false;
    return isPerProcess && this.self !== undefined ? ['[', this.self, ']'] : [];
  }
}

function byName({ variable: a }: Update, { variable: b }: Update): number {
  return Number(a.name > b.name) - Number(a.name < b.name);
}

function isCompound([first, second]: Expression): boolean {
  return second !== undefined || (first?.argument !== undefined && isCompound(first.argument));
}

/**
 * The right side of an equation. The official translator adds parentheses for these characters in
 * the first line.
 */
export function operand(value: Layout): Layout {
  const [first = ''] = outsideBrackets(value).split('\n', 1);
  return /[=#<>]|\|-|-\||\/\\|\\[^ oX]/.test(first) ? ['(', value, ')'] : protect(value);
}

/**
 * Operators that bind no tighter than `=`, and the constructs that take in everything after them.
 */
const weak =
  /[=#∧∨⇒≡≠∈∉⊆≤≥⟹⇔⟺⊂⊃⊇≺≻⪯⪰]|<(?!:)|(?<!:)>|\/\\|\\\/|\\(?:in|notin|subseteq|land|lor|equiv|leq|geq)\b/;
const openEnded = /\b(?:IF|CASE|LET|CHOOSE)\b|\\[AE]\b|^\s*(?:\/\\|\\\/)/;

/** Adds the parentheses that `x = a \/ b` needs, also where the official translator omits them. */
export function protect(value: Layout): Layout {
  const [head = ''] = outsideBrackets(value).split(openEnded, 1);
  return weak.test(head) ? ['(', value, ')'] : value;
}

/** The text, with `_` for each piece of a string or bracketed part. */
function outsideBrackets(value: Layout): string {
  let depth = 0;
  return inAscii(textOf(value)).replace(
    /("(?:[^"\\]|\\.)*")|(<<|[([{])|(>>|[)\]}])|./g,
    (piece, string, opens, closes) => {
      depth += (opens ? 1 : 0) - (closes ? 1 : 0);
      return depth > 0 || string || closes ? '_' : piece;
    },
  );
}
