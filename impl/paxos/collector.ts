/**
 * Garbage collection of abandoned registers. A client removes the registers that it leaves empty
 * (removal.ts), but it may crash or give up first. So each acceptor also runs a proposer, the
 * collector, which reads every register that has been empty and unused here for `collectTicks`.
 * That is an ordinary `get`: it removes the register if it is empty, and otherwise repairs this
 * acceptor.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { valueAt } from '../lib/collections/large-map.ts';
import { mapValues, sortedMap, withEntry, without } from '../lib/collections/sorted-map.ts';
import { cancelTimer, setTimer } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import type { Program, Step } from '../protocol.ts';
import {
  type Acceptor,
  type AcceptorStep,
  acceptorProgram,
  type Cell,
  type Format,
  isRequest,
} from './acceptor.ts';
import { type Client, type ClientStep, call, clientProgram } from './client.ts';
import type { AcceptorRecord, Message, PaxosEffect, Setting } from './message.ts';

export interface CollectingAcceptor extends Acceptor {
  readonly collector: Client;
  /**
   * For each cell without a value, how often the timer `collect` has fired since the cell changed,
   * up to `abandonedAge`.
   */
  readonly ages: ReadonlyMap<string, number>;
}

type NodeStep = Step<CollectingAcceptor, PaxosEffect>;
type NodeRecord = AcceptorRecord | BlockTaken;

/**
 * The first timeout may follow a change at once, so only the second proves that a whole period has
 * passed.
 */
const abandonedAge = 2;

/** The acceptors have different periods, so that their collectors rarely compete for a register. */
const staggerTicks = 10;

function collectLater({ self, collector: { setting } }: CollectingAcceptor): PaxosEffect {
  return setTimer('collect', setting.collectTicks + staggerTicks * setting.acceptors.indexOf(self));
}

function isCollectable(cell: Cell | undefined, { collectTicks }: Setting): boolean {
  return Number.isFinite(collectTicks) && cell?.accepted.register.value === null;
}

/**
 * Restarts the age of a cell that has changed. The timer runs exactly while any cell has an age.
 */
function touch(node: CollectingAcceptor, key: string): NodeStep {
  const ages = isCollectable(valueAt(node.cells, key), node.collector.setting)
    ? withEntry(node.ages, key, 0)
    : without(node.ages, key);
  const state = { ...node, ages };
  if (node.ages.size === 0) return { state, effects: ages.size > 0 ? [collectLater(node)] : [] };
  return { state, effects: ages.size === 0 ? [cancelTimer('collect')] : [] };
}

/** Handles the timer `collect`. */
function age(node: CollectingAcceptor): NodeStep {
  const ages = mapValues(node.ages, (periods) => Math.min(periods + 1, abandonedAge));
  return { state: { ...node, ages }, effects: [collectLater(node)] };
}

/**
 * No removal ends while an acceptor is down, and each is retransmitted meanwhile. So a collector
 * begins only a few.
 */
const collectionsMax = 2;

/** Reads one abandoned register at a time. */
function collect(node: CollectingAcceptor): NodeStep | undefined {
  const { collector } = node;
  const limit = Math.min(collectionsMax, collector.setting.removalsMax);
  if (collector.attempt !== undefined || collector.removals.length >= limit) return undefined;
  for (const [key, periods] of node.ages) {
    if (periods < abandonedAge || collector.removals.some((one) => one.key === key)) continue;
    return asCollector(touch(node, key).state, call(collector, { type: 'get', key }));
  }
  return undefined;
}

/** No client waits for the collector's reads, so their outcomes are dropped. */
function asCollector(node: CollectingAcceptor, step: ClientStep | undefined): NodeStep | undefined {
  if (step === undefined) return undefined;
  const effects = step.effects.filter(({ kind }) => kind !== 'complete');
  return { state: { ...node, collector: step.state }, effects };
}

function asAcceptor(
  node: CollectingAcceptor,
  step: AcceptorStep | undefined,
): NodeStep | undefined {
  return step && { ...step, state: step.state === node ? node : { ...node, ...step.state } };
}

const isBlock = (record: NodeRecord): record is BlockTaken => typeof record === 'string';
const ofAcceptor = (records: readonly NodeRecord[]): readonly AcceptorRecord[] =>
  records.filter((record): record is AcceptorRecord => !isBlock(record));

export type CollectingProgram = Program<
  CollectingAcceptor,
  Message,
  NodeRecord,
  never,
  Format,
  PaxosEffect
>;

/** The program of an acceptor with its collector. */
export function collectingProgram(setting: Setting): CollectingProgram {
  const proposer = clientProgram(setting);
  return {
    start(self, records, files) {
      const { state: acceptor } = acceptorProgram.start(self, ofAcceptor(records), files);
      const { state: collector } = proposer.start(self, records.filter(isBlock), files);
      const cells = [...acceptor.cells.values()].flatMap((piece) => [...piece]);
      const empty = cells.filter(([, cell]) => isCollectable(cell, setting));
      const state = { ...acceptor, collector, ages: sortedMap(empty.map(([key]) => [key, 0])) };
      return { state, effects: empty.length > 0 ? [collectLater(state)] : [] };
    },
    receive(node, message) {
      if (!isRequest(message))
        return andThen(asCollector(node, proposer.receive?.(node.collector, message)), collect);
      const step = asAcceptor(node, acceptorProgram.receive?.(node, message));
      return step?.state === node ? step : andThen(step, (next) => touch(next, message.key));
    },
    timeout(node, timer) {
      if (timer === 'collect') return andThen(age(node), collect);
      return andThen(asCollector(node, proposer.timeout?.(node.collector, timer)), collect);
    },
    input: (node, input) => asAcceptor(node, acceptorProgram.input?.(node, input)),
    compacted: (self, records) => [
      ...(acceptorProgram.compacted?.(self, ofAcceptor(records)) ?? []),
      ...records.filter(isBlock),
    ],
  };
}
