/**
 * Compiles the instances of a quantified formula once. `\A m \in Message : WF_v(Receive(m))` has an
 * atom for each message. `compileAtoms` gives each its own code, which a long search repays. Here
 * they share one function, whose parameters are the bound variables.
 */
import type { Entry, Surrounding } from '../compile/entry.ts';
import { compileProgram, type Program } from '../compile/program.ts';
import { runEntry } from '../compile/run-entry.ts';
import type { Local } from '../semantics/ir.ts';
import type { Value } from '../values/value.ts';
import type { Atom, AtomSet } from './formula.ts';

export interface AtomFamilies {
  /** Has one entry for each family. The caller loads the states. */
  readonly program: Program;
  /** Evaluates the atom with this index. */
  holds(index: number): boolean;
}

type Family = Extract<Entry, { readonly kind: 'value' | 'predicate' }>;

export function compileAtomFamilies({ variables, atoms }: AtomSet): AtomFamilies {
  const families: Family[] = [];
  const calls = atoms.map((atom) => {
    const { family, args } = withValuesAsArguments(atom);
    const known = families.findIndex((other) => isSameFamily(other, family));
    return { entry: known >= 0 ? known : families.push(family) - 1, args };
  });
  const program = compileProgram(families, variables);
  return {
    program,
    holds(index) {
      const { entry, args } = calls[index] as (typeof calls)[number];
      return runEntry(program, entry, args);
    },
  };
}

function withValuesAsArguments({ expr, around }: Atom): {
  readonly family: Family;
  readonly args: readonly Value[];
} {
  const bound = around.filter((each) => each.kind === 'value');
  const locals: readonly Local[] = bound.map(({ local }) => local);
  // A recursive operator binds one variable several times, and the order of those bindings matters.
  const lifted = new Set(locals).size === locals.length ? bound : [];
  const family: Family = {
    kind: 'predicate',
    expr,
    reading: 'current',
    parameters: lifted.map(({ local }) => local),
    around: lifted.length === 0 ? around : around.filter((each) => each.kind !== 'value'),
  };
  return { family, args: lifted.map(({ value }) => value) };
}

function isSameFamily(one: Family, other: Family): boolean {
  return (
    one.expr === other.expr &&
    isSameList(one.parameters, other.parameters) &&
    isSameList(one.around ?? [], other.around ?? [], isSameSurrounding)
  );
}

function isSameSurrounding(one: Surrounding, other: Surrounding): boolean {
  if (one.kind === 'arguments' && other.kind === 'arguments')
    return isSameList(one.parameters, other.parameters) && isSameList(one.args, other.args);
  if (one.kind === 'let' && other.kind === 'let')
    return isSameList(one.definitions, other.definitions);
  return one === other;
}

function isSameList<T>(
  one: readonly T[],
  other: readonly T[],
  isSame: (one: T, other: T) => boolean = Object.is,
): boolean {
  return one.length === other.length && one.every((item, at) => isSame(item, other[at] as T));
}
