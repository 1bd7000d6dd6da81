/**
 * Builds a generalized Büchi automaton for a temporal formula in negation normal form, by the
 * tableau of Gerth, Peled, Vardi and Wolper (Simple On-the-fly Automatic Verification of Linear
 * Temporal Logic, PSTV 1995), for [] and <> only. Each node has the atoms that must be true or
 * false at a position, and the obligations for the next position.
 */
import type { Temporal } from './formula.ts';

export interface AutomatonNode {
  /** Atoms that must be true, and false, at a position in this node. */
  readonly holds: readonly number[];
  readonly fails: readonly number[];
  readonly successors: readonly number[];
  /**
   * For each eventuality: whether it is not pending here, because it is fulfilled or was never
   * required.
   */
  readonly fulfils: readonly boolean[];
}

export interface Automaton {
  readonly nodes: readonly AutomatonNode[];
  readonly initial: readonly number[];
  /** The number of acceptance sets. A run must visit a fulfilling node of each infinitely often. */
  readonly eventualities: number;
}

/** The tableau is exponential in the number of eventualities that are pending at once. */
export class AutomatonTooLarge extends Error {}

/** A node takes several kilobytes while the automaton is built. */
const nodesMax = 100_000;
const transitionsMax = 2_000_000;

/** Called with the number of nodes that are known so far, and the number of new transitions. */
type Count = (nodes: number, added: number) => void;

function counter(): Count {
  let transitions = 0;
  return (nodes, added) => {
    transitions += added;
    if (nodes <= nodesMax && transitions <= transitionsMax) return;
    const size =
      nodes > nodesMax
        ? `${nodesMax.toLocaleString('en')} nodes`
        : `${transitionsMax.toLocaleString('en')} transitions`;
    throw new AutomatonTooLarge(
      `temporal properties cannot be checked: the automaton of one has more than ${size}. A disjunction of many temporal formulas, or \\E over them, grows exponentially`,
    );
  };
}

type KeyOf = (formula: Temporal) => string;

/**
 * Gives equal formulas the same short key, so that subformulas are shared. Keys are compared in
 * every node, and the text of a formula quantified over a thousand elements would be long.
 */
function shortKeys(): KeyOf {
  const known = new WeakMap<Temporal, string>();
  const short = new Map<string, string>();
  const textOf = (formula: Temporal): string => {
    switch (formula.kind) {
      case 'atom':
        return `${formula.negated ? '!' : ''}${formula.atom}`;
      case 'true':
      case 'false':
        return formula.kind;
      case 'and':
      case 'or':
        return `(${formula.kind} ${formula.items.map(keyOf).join(' ')})`;
      case 'always':
        return `[]${keyOf(formula.body)}`;
      case 'eventually':
        return `<>${keyOf(formula.body)}`;
    }
  };
  const keyOf = (formula: Temporal): string => {
    const found = known.get(formula);
    if (found !== undefined) return found;
    const text = textOf(formula);
    const key = short.get(text) ?? `${short.size}`;
    short.set(text, key);
    known.set(formula, key);
    return key;
  };
  return keyOf;
}

interface Sketch {
  /** The formulas that must hold here, already expanded. */
  readonly old: ReadonlyMap<string, Temporal>;
  readonly next: ReadonlyMap<string, Temporal>;
}

/**
 * The ways in which formulas can hold at a position: what holds now, and the obligations for the
 * next position.
 */
function expand(formulas: readonly Temporal[], keyOf: KeyOf, count: Count): Sketch[] {
  const results = new Map<string, Sketch>();
  const visit = (
    todo: readonly Temporal[],
    old: ReadonlyMap<string, Temporal>,
    next: ReadonlyMap<string, Temporal>,
  ): void => {
    const [formula, ...rest] = todo;
    if (formula === undefined) {
      results.set(sketchKey(old, next), { old, next });
      count(results.size, 1);
      return;
    }
    const key = keyOf(formula);
    if (old.has(key)) return visit(rest, old, next);
    const now = new Map(old).set(key, formula);
    switch (formula.kind) {
      case 'true':
        return visit(rest, old, next);
      case 'false':
        return;
      case 'atom':
        if (old.has(keyOf({ ...formula, negated: !formula.negated }))) return;
        return visit(rest, now, next);
      case 'and':
        return visit([...formula.items, ...rest], now, next);
      case 'or':
        for (const item of formula.items) visit([item, ...rest], now, next);
        return;
      case 'always':
        return visit([formula.body, ...rest], now, new Map(next).set(key, formula));
      case 'eventually':
        visit([formula.body, ...rest], now, next);
        visit(rest, now, new Map(next).set(key, formula));
    }
  };
  visit(formulas, new Map(), new Map());
  return [...results.values()];
}

function sketchKey(
  old: ReadonlyMap<string, Temporal>,
  next: ReadonlyMap<string, Temporal>,
): string {
  return `${setKey(old)}|${setKey(next)}`;
}

function setKey(formulas: ReadonlyMap<string, Temporal>): string {
  return [...formulas.keys()].sort().join(',');
}

function eventualitiesOf(
  formula: Temporal,
  found: Map<string, Extract<Temporal, { kind: 'eventually' }>>,
  keyOf: KeyOf,
): void {
  if (formula.kind === 'and' || formula.kind === 'or')
    for (const item of formula.items) eventualitiesOf(item, found, keyOf);
  if (formula.kind === 'eventually') found.set(keyOf(formula), formula);
  if (formula.kind === 'always' || formula.kind === 'eventually')
    eventualitiesOf(formula.body, found, keyOf);
}

/** Throws AutomatonTooLarge. */
export function automatonOf(formula: Temporal): Automaton {
  const keyOf = shortKeys();
  const eventualities = new Map<string, Extract<Temporal, { kind: 'eventually' }>>();
  eventualitiesOf(formula, eventualities, keyOf);
  const promised = [...eventualities];
  const sketches: Sketch[] = [];
  const numbers = new Map<string, number>();
  const numberOf = (sketch: Sketch): number => {
    const key = sketchKey(sketch.old, sketch.next);
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, sketches.length);
    return sketches.push(sketch) - 1;
  };
  const counted = counter();
  const count: Count = (nodes, added) => counted(Math.max(nodes, sketches.length), added);
  const initial = expand([formula], keyOf, count).map(numberOf);
  const successors: number[][] = [];
  // Many nodes have the same obligations, and therefore the same successors.
  const expanded = new Map<string, number[]>();
  for (const { next } of sketches) {
    const key = setKey(next);
    const known = expanded.get(key);
    count(sketches.length, known?.length ?? 0);
    const targets = known ?? expand([...next.values()], keyOf, count).map(numberOf);
    expanded.set(key, targets);
    successors.push(targets);
  }
  const nodes = sketches.map(({ old }, i): AutomatonNode => {
    const atoms = [...old.values()].filter((part) => part.kind === 'atom');
    return {
      holds: atoms.filter(({ negated }) => !negated).map(({ atom }) => atom),
      fails: atoms.filter(({ negated }) => negated).map(({ atom }) => atom),
      successors: successors[i] as number[],
      // A body that is `true` is never recorded, and is fulfilled at once.
      fulfils: promised.map(
        ([key, { body }]) => !old.has(key) || body.kind === 'true' || old.has(keyOf(body)),
      ),
    };
  });
  return { nodes, initial, eventualities: promised.length };
}
