/**
 * The graph of reachable states, labelled with atoms. Its edges are the specification's steps plus
 * a self-loop on every state, because every behaviour may stutter forever. Each atom is evaluated
 * lazily, once per state or step.
 */
import type { Program } from '../compile/program.ts';
import { type Digraph, FoundSteps } from '../explore/found-steps.ts';
import type { StateTable } from '../explore/state-table.ts';
import { type Atom, type AtomSet, compileAtoms, type Temporal } from './formula.ts';

/**
 * Receives the bytes used besides the states, and a description of the progress. Throws if a limit
 * is exceeded.
 */
export type Watch = (bytes: number, what: () => string) => void;

/** The next-state relation from which the graph was built. */
export interface Steps {
  readonly program: Program;
  /** The entry of the next-state relation. */
  readonly next: number;
  /** The name of the first constraint that removes the step that is in the registers. */
  readonly brokenConstraint: () => string | undefined;
}

/** Edges are steps; the first out of a state leads to the state itself. */
export class StateGraph {
  readonly table: StateTable;
  readonly starts: Int32Array;
  readonly targets: Int32Array;
  private readonly program: Program;
  private readonly atoms: readonly Atom[];
  /** 0 unknown, 1 false, 2 true; by state, or by edge. */
  private readonly known: (Uint8Array | undefined)[] = [];
  private readonly onState: (state: number) => void;
  private loaded = -1;

  /** `onState` is called with each state before an atom is computed on it. */
  constructor(
    table: StateTable,
    edges: Digraph,
    atomSet: AtomSet,
    onState: (state: number) => void,
  ) {
    this.table = table;
    this.starts = edges.starts;
    this.targets = edges.targets;
    this.program = compileAtoms(atomSet);
    this.atoms = atomSet.atoms;
    this.onState = onState;
  }

  get size(): number {
    return this.starts.length - 1;
  }

  /** The bytes used besides the states. */
  get bytes(): number {
    const known = this.known.reduce((sum, each) => sum + (each?.length ?? 0), 0);
    return (this.starts.length + this.targets.length) * 4 + known;
  }

  isOnStep(atom: number): boolean {
    return (this.atoms[atom] as Atom).onStep;
  }

  /** Evaluates an atom on a step. A state atom is evaluated in the step's source state. */
  holds(atom: number, state: number, edge: number): boolean {
    const onStep = this.isOnStep(atom);
    const known = this.knownOf(atom, onStep);
    const place = onStep ? edge : state;
    if (known[place] === 0) {
      this.load(state, onStep ? (this.targets[edge] as number) : state);
      const compute = this.program.entries[atom] as () => unknown;
      known[place] = compute() === true ? 2 : 1;
    }
    return known[place] === 2;
  }

  /** A formula without temporal operators, on a step. */
  satisfies(formula: Temporal, state: number, edge: number): boolean {
    switch (formula.kind) {
      case 'true':
        return true;
      case 'false':
        return false;
      case 'atom':
        return this.holds(formula.atom, state, edge) !== formula.negated;
      case 'and':
        for (const item of formula.items) if (!this.satisfies(item, state, edge)) return false;
        return true;
      case 'or':
        for (const item of formula.items) if (this.satisfies(item, state, edge)) return true;
        return false;
      default:
        throw new Error(`${formula.kind} is not a state or action formula`);
    }
  }

  /**
   * Loading a state discards the program's cached values. A state's steps are mostly evaluated in a
   * row, so it stays loaded.
   */
  private load(state: number, target: number): void {
    const { table, program } = this;
    if (state !== this.loaded) program.load(table.chunkOf(state), table.offsetOf(state));
    this.loaded = state;
    this.onState(state);
    program.loadNext(table.chunkOf(target), table.offsetOf(target));
  }

  private knownOf(atom: number, onStep: boolean): Uint8Array {
    const known = this.known[atom];
    if (known !== undefined) return known;
    const made = new Uint8Array(onStep ? this.targets.length : this.size);
    this.known[atom] = made;
    return made;
  }
}

/** The number of states expanded between two checks of the limits. */
export const stride = 1024;

/**
 * Generates every step again and records its target. Targets outside the constraints are omitted.
 */
export function edgesOf(
  { table, prefix = table.size }: { readonly table: StateTable; readonly prefix?: number },
  { program, next, brokenConstraint }: Steps,
  watch: Watch,
): Digraph {
  const found = new FoundSteps();
  program.sink = () => {
    const row = brokenConstraint() === undefined ? table.find(program.next) : -1;
    if (row >= 0) found.add(row);
  };
  const run = program.entries[next] as () => void;
  for (let state = 0; state < prefix; state++) {
    if (state % stride === 0)
      watch(found.bytes, () => `with ${found.size} steps from ${state} states in the graph`);
    found.begin();
    program.load(table.chunkOf(state), table.offsetOf(state));
    run();
  }
  return found.digraph();
}
