/**
 * The abstract states of tables. A `Map`, or an object whose keys are data, often has one small
 * state machine for each key: an instance of consensus, a lease, a member. So each key is looked at
 * by itself, with its entries on all nodes and the timers that have it in their names.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { NodeWorld, World } from '../../simulation/world.ts';
import { timerKind } from '../model/common-properties.ts';
import { type Feature, mix, word } from '../replay/features.ts';
import type { StateReader } from './relations.ts';

/** What one node has under one key. */
interface Cell {
  /** The entry in each table, by the table's path. */
  readonly entries: Map<Feature, unknown>;
  /** The words and flags of those entries. */
  words: Feature;
  /** The kinds of the timers that name the key. */
  timers: Feature;
}

interface NodeTables {
  readonly cells: ReadonlyMap<string, Cell>;
  /** The words and flags of the state, outside its tables. */
  readonly words: Feature;
  /** The kinds of all timers that are set. */
  readonly timers: Feature;
}

type OnState = (view: 'timers' | 'entries' | 'replicas', state: Feature) => void;

/** At most this many changed keys of a world are looked at, the newest ones. */
const keysMax = 6;

export class EntryStates {
  readonly #reader: StateReader;
  readonly #nodes: readonly NodeId[];
  readonly #known = new WeakMap<NodeWorld, NodeTables>();

  /** `nodes` are those that are compared. */
  constructor(reader: StateReader, nodes: readonly NodeId[]) {
    this.#reader = reader;
    this.#nodes = nodes;
  }

  /** Leaves out the nodes and the keys that are as in the earlier world `before`. */
  of(world: World, before: World, onState: OnState): void {
    const keys = new Set<string>();
    for (const node of this.#nodes) {
      const was = this.#tablesOf(before, node);
      const is = this.#tablesOf(world, node);
      if (was === is) continue;
      if (was.words !== is.words || was.timers !== is.timers)
        onState('timers', mix(is.words, is.timers));
      for (const [key, cell] of is.cells) if (!isSame(cell, was.cells.get(key))) keys.add(key);
      for (const key of was.cells.keys()) if (!is.cells.has(key)) keys.add(key);
      if (was.words !== is.words) keys.add(node);
    }
    for (const key of [...keys].slice(-keysMax)) this.#ofKey(world, key, onState);
  }

  /**
   * The view `timers` has one node's entries with their timers, and `entries` has those of all
   * nodes together. `replicas` adds how the numbers and values of two nodes' entries compare.
   */
  #ofKey(world: World, key: string, onState: OnState): void {
    const holders = this.#nodes.flatMap((node) => {
      const cell = this.#tablesOf(world, node).cells.get(key);
      if (cell === undefined) return [];
      return [{ cell, outline: mix(mix(cell.words, cell.timers), node === key ? 1 : 0) }];
    });
    if (holders.length === 0) return;
    // An entry about a node is right or wrong by the state of that node.
    const subject = this.#nodes.includes(key) ? this.#tablesOf(world, key).words : 0;
    let together = 0;
    for (const a of holders) {
      onState('timers', mix(a.outline, subject));
      together += a.outline;
      for (const b of holders)
        if (a !== b)
          onState('replicas', mix(mix(a.outline, b.outline), this.#relate(a.cell, b.cell)));
    }
    onState('entries', mix(together, subject));
  }

  #relate(a: Cell, b: Cell): Feature {
    let relation = 0;
    for (const [path, entry] of a.entries)
      if (b.entries.has(path))
        relation ^= mix(path, this.#reader.relate(entry, b.entries.get(path)).fields);
    return relation;
  }

  #tablesOf(world: World, node: NodeId): NodeTables {
    const own = world.nodes.get(node) as NodeWorld;
    const tables = this.#known.get(own) ?? this.#read(own);
    this.#known.set(own, tables);
    return tables;
  }

  #read({ state, timers }: NodeWorld): NodeTables {
    const cells = new Map<string, Cell>();
    const cellOf = (key: string): Cell => {
      const cell = cells.get(key) ?? { entries: new Map(), words: 0, timers: 0 };
      cells.set(key, cell);
      return cell;
    };
    this.#reader.entries(state, (path, key, entry) => {
      const cell = cellOf(key);
      cell.entries.set(path, entry);
      cell.words ^= this.#reader.measure(entry, () => {}, path);
    });
    const kinds = new Set<Feature>();
    for (const timer of timers.keys()) {
      const kind = word(timerKind(timer).replace(/[:/].*/, ''));
      kinds.add(kind);
      for (const part of new Set(timer.split(/[ :/]/))) {
        const cell = cells.get(part);
        if (cell !== undefined) cell.timers |= 1 << (kind % 30);
      }
    }
    const words = this.#reader.measure(state, () => {});
    return { cells, words, timers: [...kinds].reduce((all, kind) => all ^ kind, 0) };
  }
}

function isSame(a: Cell, b: Cell | undefined): boolean {
  if (b === undefined || a.timers !== b.timers || a.entries.size !== b.entries.size) return false;
  for (const [path, entry] of a.entries) if (b.entries.get(path) !== entry) return false;
  return true;
}
