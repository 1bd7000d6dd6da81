/**
 * Reproduces TLC's order of variables in a state. It is not declaration order, but that of a Java
 * hash table with every name in the root module's scope (`tla2sany.semantic.Context`). It is
 * observable only with both VIEW and SYMMETRY.
 */
import type { Scope } from '../semantics/scope.ts';
import type { Specification } from '../specification.ts';

/** The number of built-in operators and constructs that SANY enters in the table first. */
const builtinCount = 72;

/** The numbers of the variables, in TLC's order. */
export function variableOrder({ resolved, variables }: Specification): readonly number[] {
  const table = new HashTable(builtinCount);
  for (const name of namesOf(resolved.scope)) table.put(name);
  const numbers = new Map(variables.map(({ name }, number) => [name, number]));
  return table.names().flatMap((name) => numbers.get(name) ?? []);
}

/** Includes the names of an instance `I`, as `I!x`. */
function* namesOf(scope: Scope): Iterable<string> {
  for (const [name, entity] of scope.entries()) {
    yield name;
    if (entity.kind !== 'instanceEntity') continue;
    for (const inner of namesOf(entity.scope)) yield `${name}!${inner}`;
  }
}

/** The part of java.util.Hashtable that determines its key order. */
class HashTable {
  private size: number;
  /** In each bucket the newest name is first. */
  private buckets: string[][];

  /** `size`: the number of keys already present, whose names do not matter. */
  constructor(size: number) {
    this.size = size;
    this.buckets = buckets(11);
    while (this.isFull(size - 1)) this.buckets = buckets(this.buckets.length * 2 + 1);
  }

  put(name: string): void {
    if (this.isFull(this.size)) {
      const old = this.buckets;
      this.buckets = buckets(old.length * 2 + 1);
      for (const bucket of old.reverse()) for (const each of bucket) this.enter(each);
    }
    this.enter(name);
    this.size++;
  }

  /** The reverse of Java's order, because SANY reverses the list. */
  names(): string[] {
    return this.buckets.flatMap((bucket) => [...bucket].reverse());
  }

  private isFull(size: number): boolean {
    return size >= Math.floor(this.buckets.length * 0.75);
  }

  private enter(name: string): void {
    let hash = 0;
    for (let i = 0; i < name.length; i++) hash = (Math.imul(hash, 31) + name.charCodeAt(i)) | 0;
    this.buckets[(hash & 0x7fffffff) % this.buckets.length]?.unshift(name);
  }
}

const buckets = (count: number): string[][] => Array.from({ length: count }, () => []);
