/**
 * Independently verifies a lasso before it is reported. A separate program checks that the first
 * state is initial, that each step is allowed, and that the translated formulas hold on the
 * infinite word by their definitions. It does not use the graph, the automaton or the search.
 */

import type { Entry } from '../compile/entry.ts';
import { compileProgram, type Program } from '../compile/program.ts';
import { isUnrepeatable } from '../compile/purity.ts';
import type { Expr, Variable } from '../semantics/ir.ts';
import { type AtomSet, compileAtoms, type Temporal } from './formula.ts';

/** Rows of codes; the last is followed by the one at `loop`. */
export interface Word {
  readonly states: readonly Int32Array[];
  readonly loop: number;
}

interface Behaviour {
  readonly variables: readonly Variable[];
  readonly init: Expr;
  readonly next: Expr;
}

/** Why the lasso is not a behaviour that satisfies the formula, or `undefined` if it is one. */
export type FlawOf = (word: Word, formula: Temporal) => string | undefined;

type OnState = (state: Int32Array) => void;

/**
 * Compiles the checker once, because shortening a lasso calls it many times. `onState` is called
 * before each evaluation.
 */
export function lassoChecker(
  { variables, init, next }: Behaviour,
  atomSet: AtomSet,
  onState: OnState,
): FlawOf {
  const entries: Entry[] = [
    { kind: 'predicate', expr: init, reading: 'next', parameters: [] },
    { kind: 'predicate', expr: next, reading: 'current', parameters: [] },
  ];
  const ofSteps = compileProgram(entries, variables);
  // Random values, and TLCGet in the middle of an expansion, cannot be repeated.
  const checksSteps = !isUnrepeatable(init) && !isUnrepeatable(next);
  const ofAtoms = compileAtoms(atomSet);
  return (word, formula) => {
    const steps = new Replay(word, ofSteps, onState);
    if (checksSteps && !steps.ask(0, 0, 0)) return 'its first state is not initial';
    for (const [i, state] of checksSteps ? word.states.entries() : []) {
      const isStuttering = sameRow(state, steps.after(i));
      if (!isStuttering && !steps.ask(1, i))
        return `step ${i + 1} is not a step of the specification`;
    }
    const [holds] = new Replay(word, ofAtoms, onState).truths(formula);
    return holds === true ? undefined : 'it satisfies the property';
  };
}

function sameRow(a: Int32Array, b: Int32Array): boolean {
  return a.every((code, i) => code === b[i]);
}

class Replay {
  private readonly word: Word;
  private readonly program: Program;
  private readonly onState: OnState;

  constructor(word: Word, program: Program, onState: OnState) {
    this.onState = onState;
    this.word = word;
    this.program = program;
  }

  after(i: number): Int32Array {
    const { states, loop } = this.word;
    return (states[i + 1] ?? states[loop]) as Int32Array;
  }

  /**
   * Evaluates an entry of the program on the state at a position and its successor, or the state at
   * `next`.
   */
  ask(entry: number, i: number, next?: number): boolean {
    const { program, word } = this;
    this.onState(word.states[i] as Int32Array);
    program.load(word.states[i] as Int32Array, 0);
    program.loadNext(next === undefined ? this.after(i) : (word.states[next] as Int32Array), 0);
    return (program.entries[entry] as () => unknown)() === true;
  }

  /** The truth of a formula at each position. */
  truths(formula: Temporal): boolean[] {
    const { states, loop } = this.word;
    switch (formula.kind) {
      case 'true':
      case 'false':
        return states.map(() => formula.kind === 'true');
      case 'atom':
        return states.map((_, i) => this.ask(formula.atom, i) !== formula.negated);
      case 'and':
      case 'or': {
        const items = formula.items.map((item) => this.truths(item));
        return states.map((_, i) =>
          formula.kind === 'and' ? items.every((item) => item[i]) : items.some((item) => item[i]),
        );
      }
      case 'always':
      case 'eventually':
        return fromHere(this.truths(formula.body), loop, formula.kind === 'always');
    }
  }
}

/** For each position, whether all (or some) positions from there on are true. */
function fromHere(body: readonly boolean[], loop: number, all: boolean): boolean[] {
  const round = body.slice(loop);
  let rest = all ? round.every(Boolean) : round.some(Boolean);
  const result = body.map(() => rest);
  for (let i = loop - 1; i >= 0; i--) {
    rest = all ? rest && body[i] === true : rest || body[i] === true;
    result[i] = rest;
  }
  return result;
}
