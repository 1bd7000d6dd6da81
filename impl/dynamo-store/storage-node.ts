/**
 * A node of the ring. It runs one replica for each of its ranges, with a Merkle tree, a clock and a
 * floor of its own (Dynamo, section 4.7), and is a fallback node for other ranges. This file only
 * routes: it adds the name of the range to the records, the timer and the anti-entropy messages of
 * each replica.
 */
import { sortedMap, withEntry } from '../lib/collections/sorted-map.ts';
import { forEachItem } from '../lib/steps.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import { partitionOf } from './items.ts';
import type {
  HintRecord,
  Message,
  NodeRecord,
  RangeName,
  ReplicaRecord,
  Setting,
  StoreEffect,
} from './message.ts';
import { checkPlacement, type Placement, rangeOf, replicasIn } from './placement.ts';
import type { Replica, ReplicaStep } from './replica.ts';
import { type ReplicaProgram, replicaProgram } from './replica-program.ts';
import { handOff, type Spare, spareProgram } from './spare.ts';

export interface StorageNode {
  readonly self: NodeId;
  /** A range is added when its first message arrives. */
  readonly ranges: ReadonlyMap<RangeName, Replica>;
  readonly spare: Spare;
}

type NodeStep = Step<StorageNode, StoreEffect>;

export type StorageProgram = Program<StorageNode, Message, NodeRecord, never, never, StoreEffect>;

export function storageProgram(setting: Setting, placement: Placement): StorageProgram {
  const programOf = (range: RangeName): ReplicaProgram =>
    replicaProgram({ ...setting, replicas: replicasIn(range) });
  const split = (records: readonly NodeRecord[]): Records => {
    checkPlacement(placement, records);
    return byRange(records);
  };
  return {
    compacted(self, records) {
      const { hints, ranges } = split(records);
      const snapshots = [...ranges].flatMap(([range, own]) =>
        programOf(range)
          .compacted(self, own)
          .map((record) => ({ ...record, range })),
      );
      return [...snapshots, ...spareProgram.compacted(self, hints)];
    },
    start(self, records, files) {
      const { hints, ranges } = split(records);
      const { state: spare, effects } = spareProgram.start(self, hints, files);
      const first: NodeStep = { state: { self, ranges: new Map(), spare }, effects };
      return forEachItem(first, ranges, (node, [range, own]) =>
        inRange(node, range, programOf(range).start(self, own, files)),
      );
    },
    receive(node, message) {
      if (message.type === 'Hint' || message.type === 'Stored')
        return asFallback(node, spareProgram.receive(node.spare, message));
      const range = rangeFor(message, placement);
      const program = programOf(range);
      const replica = node.ranges.get(range) ?? program.start(node.self, [], new Map()).state;
      return inRange(node, range, program.receive(replica, message));
    },
    timeout(node, timer) {
      const [name, range] = timerParts(timer);
      if (name !== 'compare') return asFallback(node, handOff(node.spare));
      return inRange(
        node,
        range,
        programOf(range).timeout(node.ranges.get(range) as Replica, name),
      );
    },
  };
}

function rangeFor(message: Message, placement: Placement): RangeName {
  if ('key' in message) return rangeOf(placement(partitionOf(message.key)));
  if ('partition' in message) return rangeOf(placement(message.partition));
  return message.range as RangeName;
}

function asFallback(
  node: StorageNode,
  step: Step<Spare, StoreEffect> | undefined,
): NodeStep | undefined {
  return step && { state: { ...node, spare: step.state }, effects: step.effects };
}

function inRange(
  node: StorageNode,
  range: RangeName,
  step: ReplicaStep | undefined,
): NodeStep | undefined {
  if (step === undefined) return undefined;
  return {
    state: { ...node, ranges: withEntry(node.ranges, range, step.state) },
    effects: step.effects.map((effect) => withRange(effect, range)),
  };
}

function withRange(effect: StoreEffect, range: RangeName): StoreEffect {
  if (effect.kind === 'persist')
    return { ...effect, record: { ...(effect.record as ReplicaRecord), range } };
  if ('timer' in effect) return { ...effect, timer: `${effect.timer} ${range}` };
  // A reply to a request has its number, and needs no range.
  if (effect.kind !== 'send' || 'number' in effect.message) return effect;
  return { ...effect, message: { ...effect.message, range } };
}

interface Records {
  readonly hints: readonly HintRecord[];
  readonly ranges: ReadonlyMap<RangeName, readonly ReplicaRecord[]>;
}

function byRange(records: readonly NodeRecord[]): Records {
  const hints: HintRecord[] = [];
  const ranges = new Map<RangeName, ReplicaRecord[]>();
  for (const record of records) {
    if ('replica' in record) {
      hints.push(record);
      continue;
    }
    const { range = '', ...own } = record;
    const earlier = ranges.get(range) ?? [];
    earlier.push(own);
    ranges.set(range, earlier);
  }
  return { hints, ranges: sortedMap(ranges) };
}
