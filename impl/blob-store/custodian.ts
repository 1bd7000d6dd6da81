/**
 * The custodian does the stream manager's background work: sealing, re-replication and garbage
 * collection. Each scan proposes what the last survey's reports allow, reads the next page of
 * extents, and surveys all extent nodes with it. The custodian has no durable state of its own, no
 * operation waits for it, and several may run at once.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { entriesFrom, withEntry, without } from '../lib/collections/sorted-map.ts';
import { optionalTimer, send } from '../lib/effects.ts';
import type { Effect, NodeId, Outcome, Program, Step } from '../protocol.ts';
import type { Config } from './limits.ts';
import { type Caller, managerClient } from './manager.ts';
import type { Holding, Message, Surveyed } from './message.ts';
import { type Change, type Extent, isGarbage, type Page } from './stream-manager.ts';

/**
 * `scan` scans at once. `close` also has an open extent sealed, for example before one of its nodes
 * is retired.
 */
export type CustodianInput =
  | { readonly type: 'scan' }
  | { readonly type: 'close'; readonly extent: number };

export interface Custodian extends Caller {
  /** The id at which the next page begins. */
  readonly next: number;
  /** The survey that awaits reports. Its round is the number of the request that read its page. */
  readonly survey: readonly Surveyed[] | undefined;
  readonly reports: ReadonlyMap<NodeId, ReadonlyMap<number, Holding>>;
  /** For each node, the surveys in a row that it has not answered, up to `deadScans`. */
  readonly missed: ReadonlyMap<NodeId, number>;
  /** For each extent that is garbage, the scans in a row that found it so. */
  readonly garbage: ReadonlyMap<number, number>;
}

const isDead = ({ missed }: Custodian, node: NodeId, { deadScans }: Config): boolean =>
  missed.get(node) === deadScans;

/**
 * The numbers of blocks that the replicas have reported. A damaged block counts, since it may have
 * been acknowledged.
 */
function storedLengths({ reports }: Custodian, { id, replicas }: Extent): readonly number[] {
  return replicas.flatMap((node) => reports.get(node)?.get(id)?.stored ?? []);
}

/**
 * An acknowledged block is on every replica, so any one of them has them all. All that reported
 * have the smallest length.
 *  @spec ExtentStream!Seal
 */
function seal(custodian: Custodian, extent: Extent): Change | undefined {
  const { id, replicas } = extent;
  const sealedBy = replicas.filter((node) => custodian.reports.get(node)?.has(id));
  if (sealedBy.length === 0) return undefined;
  return { type: 'seal', id, length: Math.min(...storedLengths(custodian, extent)), sealedBy };
}

/**
 * A new replica is listed only once it has every block that may have been acknowledged. A last
 * block that some replica lacks was not, and its only copy may be on the dead node.
 */
function replace(custodian: Custodian, extent: Surveyed): Change | undefined {
  const { id, length, move } = extent;
  if (move === null) return undefined;
  const copy = custodian.reports.get(move.to)?.get(id);
  if (copy === undefined || copy.intact < Math.min(length, ...storedLengths(custodian, extent)))
    return undefined;
  return { type: 'replace', id, ...move };
}

function changeOf(custodian: Custodian, extent: Surveyed, config: Config): Change | undefined {
  const { id, status, replicas } = extent;
  if (status === 'open')
    return replicas.some((node) => isDead(custodian, node, config))
      ? { type: 'close', id }
      : undefined;
  if (status === 'closing') return seal(custodian, extent);
  if ((custodian.garbage.get(id) ?? 0) >= config.graceScans) return { type: 'collect', id };
  return replace(custodian, extent);
}

function endSurvey(
  custodian: Custodian,
  config: Config,
): { state: Custodian; changes: readonly Change[] } {
  const { survey, reports } = custodian;
  if (survey === undefined) return { state: custodian, changes: [] };
  const count = (node: NodeId): number =>
    Math.min((custodian.missed.get(node) ?? 0) + 1, config.deadScans);
  const missed = new Map(
    config.extentNodes.filter((node) => !reports.has(node)).map((node) => [node, count(node)]),
  );
  const changes = survey.flatMap(
    (extent) => changeOf({ ...custodian, missed }, extent, config) ?? [],
  );
  return { state: { ...custodian, missed, survey: undefined, reports: new Map() }, changes };
}

function moveOf(
  custodian: Custodian,
  { id, status, replicas }: Extent,
  config: Config,
): Surveyed['move'] {
  const from = replicas.find((node) => isDead(custodian, node, config));
  const spares = config.extentNodes.filter(
    (node) => !replicas.includes(node) && !isDead(custodian, node, config),
  );
  const to = spares[id % spares.length];
  return status === 'sealed' && from !== undefined && to !== undefined ? { from, to } : null;
}

/** The grace period lets most uploads commit first. Safety does not depend on it. */
function countGarbage(
  before: Custodian['garbage'],
  { from, to, extents }: Page,
): Custodian['garbage'] {
  let garbage = before;
  for (const [id] of entriesFrom(before, from)) {
    if (id >= to) break;
    garbage = without(garbage, id);
  }
  for (const { id } of extents.filter(isGarbage))
    garbage = withEntry(garbage, id, (before.get(id) ?? 0) + 1);
  return garbage;
}

function beginSurvey(custodian: Custodian, outcome: Outcome, config: Config): Step<Custodian> {
  if (outcome.type !== 'ok') return { state: custodian, effects: [] };
  const page = outcome.output as Page;
  const { from, to, next } = page;
  const { self: source, number: round } = custodian.manager;
  const extents = page.extents.map((extent) => ({
    ...extent,
    move: moveOf(custodian, extent, config),
  }));
  return {
    state: { ...custodian, next, survey: extents, garbage: countGarbage(custodian.garbage, page) },
    effects: config.extentNodes.map((dest) =>
      send({ type: 'Survey', source, dest, round, from, to, extents }),
    ),
  };
}

export function custodianProgram(
  config: Config,
): Program<Custodian, Message, BlockTaken, never, CustodianInput, Effect> {
  const manager = managerClient<Custodian>(config, (state, _, outcome) =>
    beginSurvey(state, outcome, config),
  );
  const timer = optionalTimer('scan', config.scanTicks);
  const scan = (
    custodian: Custodian,
    requested: readonly Change[],
  ): Step<Custodian> | undefined => {
    if (custodian.manager.open !== undefined) return undefined;
    const { state, changes } = endSurvey(custodian, config);
    return manager.ask(state, {
      type: 'scan',
      from: state.next,
      changes: [...changes, ...requested],
    });
  };
  const idle = {
    next: 1,
    survey: undefined,
    reports: new Map(),
    missed: new Map(),
    garbage: new Map(),
  };
  return {
    start: (self, records) => ({
      state: { manager: manager.start(self, records), ...idle },
      effects: timer,
    }),
    receive(custodian, message) {
      if (message.type !== 'Report') return manager.receive(custodian, message);
      if (custodian.survey === undefined || message.round !== custodian.manager.number)
        return undefined;
      const holdings = new Map(message.holdings.map((holding) => [holding.extent, holding]));
      const reports = withEntry(custodian.reports, message.source, holdings);
      return { state: { ...custodian, reports }, effects: [] };
    },
    timeout(custodian, name) {
      if (name !== 'scan') return manager.timeout(custodian);
      const { state, effects } = scan(custodian, []) ?? { state: custodian, effects: [] };
      return { state, effects: [...effects, ...timer] };
    },
    input: (custodian, input) =>
      scan(custodian, input.type === 'close' ? [{ type: 'close', id: input.extent }] : []),
  };
}
