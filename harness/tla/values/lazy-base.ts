/** Base classes for lazy sets and functions, which are enumerated on demand. */
import { intern } from './intern.ts';
import { makeFunction, sortedSet } from './make.ts';
import { LazyFunction, LazySet, SetValue, type Value } from './value.ts';

/** A lazy set that caches its enumeration. */
export abstract class DescribedSet extends LazySet {
  force(): SetValue {
    if (this.forced === undefined) {
      this.refuseLarge(this.size());
      this.forced = sortedSet(Array.from(this.elements(), intern));
    }
    return this.forced;
  }
}

/** A set caches this many members, once it has had a few hundred successful tests. */
const foundMax = 1 << 12;
const askedMin = 1 << 8;

/**
 * The ids of known members of a lazy set, direct-mapped. A type invariant tests the same few values
 * in every state.
 */
export class MemberCache {
  private found: Int32Array | undefined = undefined;
  private asked = 0;
  has(id: number): boolean {
    return id !== 0 && this.found?.[id & (foundMax - 1)] === id;
  }
  add(id: number): void {
    if (this.found !== undefined) this.found[id & (foundMax - 1)] = id;
    else if (++this.asked === askedMin) this.found = new Int32Array(foundMax);
  }
}

/** A lazy function that memoizes its images. */
export class Rule extends LazyFunction {
  private readonly rule: (argument: Value) => Value;
  private readonly memory = new Map<Value, Value>();
  private forced: Value | undefined = undefined;
  constructor(domain: SetValue | LazySet, rule: (argument: Value) => Value) {
    super(domain);
    this.rule = rule;
  }
  except(argument: Value, image: Value): LazyFunction {
    return new Rule(this.domain, (x) => (x === argument ? image : this.at(x)));
  }
  /** The image of an interned argument that is known to be in the domain. */
  at(argument: Value): Value {
    const known = this.memory.get(argument);
    if (known !== undefined) return known;
    const image = intern(this.rule(argument));
    this.memory.set(argument, image);
    return image;
  }
  force(): Value {
    if (this.forced === undefined) {
      const domain = this.domain instanceof SetValue ? this.domain : this.domain.force();
      this.forced = makeFunction(
        domain,
        domain.items.map((item) => this.at(item)),
      );
    }
    return this.forced;
  }
}

/**
 * Forces a lazy function with a finite domain, so that an undefined image is an error even if it is
 * never used.
 */
export function lookAt(value: Value): void {
  if (!(value instanceof LazyFunction)) return;
  const { domain } = value;
  if (domain instanceof SetValue || domain.size() < Number.POSITIVE_INFINITY) value.force();
}
