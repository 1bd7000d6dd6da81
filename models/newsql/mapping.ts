/**
 * The mapping to specs/newsql/NewSql.tla. Raft's own steps stutter. Each note of a step
 * (history-variables.ts) is one or a few actions, which are named by what the note has changed.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  timeOf,
  type World,
} from 'lockstep/model';
import { type Fact, type Txn, type View, viewOf } from './abstraction.ts';
import { layoutOf } from './layout.ts';

const spec = defineSignature({
  module: 'NewSql',
  variables: [
    'now',
    'txns',
    'locks',
    'prepared',
    'resolved',
    'closed',
    'committed',
    'aborted',
    'snapshots',
  ],
  actions: {
    Tick: ['time'],
    Begin: ['r'],
    Read: ['t', 'h'],
    Release: ['t', 'h'],
    ChangeLeader: ['h'],
    Prepare: ['t', 'h'],
    Commit: ['t', 'ts'],
    Abort: ['t'],
    Resolve: ['t', 'h'],
    Close: ['h', 'ts'],
    SnapshotRead: ['t', 'h', 'ts'],
  },
});
type Action = ActionOf<typeof spec>;

const recordsOf = (world: World, node: string) => world.nodes.get(node)?.records ?? [];

function variablesOf({ now, closed, ...view }: View) {
  return {
    now,
    closed,
    txns: new Set(view.txns),
    locks: new Set(view.locks),
    prepared: new Set(view.prepared),
    resolved: new Set(view.resolved),
    committed: new Set(view.committed),
    aborted: new Set(view.aborted),
    snapshots: new Set(view.snapshots),
  };
}

interface Cache extends WeakMap<object, Cache> {
  known?: { readonly view: View; readonly variables: ReturnType<typeof variablesOf> };
}
const cache: Cache = new WeakMap();

/** Most steps write no note, so the result is cached by the records of all nodes. */
export function abstracted(world: World): NonNullable<Cache['known']> {
  let level = cache;
  for (const key of [world.protocol, ...[...world.nodes.values()].map(({ records }) => records)]) {
    if (!level.has(key)) level.set(key, new WeakMap());
    level = level.get(key) as Cache;
  }
  if (level.known === undefined) {
    const view = viewOf(layoutOf(world), (node) => recordsOf(world, node));
    level.known = { view, variables: variablesOf(view) };
  }
  return level.known;
}

/**
 * On a clock, the specification's time advances only when an action needs it, so idle ticks cost
 * nothing.
 */
function nowOf(world: World, view: View): number {
  return world.clock === undefined ? Math.max(view.now, timeOf(world, 't1').wall) : view.now;
}

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const { view, variables } = abstracted(world);
    return { ...variables, now: nowOf(world, view) };
  },
  actions: {
    deliver: actionsOf,
    timer: actionsOf,
    sync: actionsOf,
    call: actionsOf,
    input: actionsOf,
    restart: actionsOf,
    elapse: actionsOf,
    // A shard's locks are lost when its next leader starts.
    crash: stutter,
  },
});

function actionsOf({ before, after, node }: MappingContext): readonly Action[] {
  const first = abstracted(before).view;
  const last = abstracted(after).view;
  const records = recordsOf(after, node);
  const views = [first];
  for (let count = recordsOf(before, node).length + 1; count < records.length; count++) {
    const prefix = records.slice(0, count);
    views.push(viewOf(layoutOf(after), (one) => (one === node ? prefix : recordsOf(after, one))));
  }
  views.push(last);
  const now = nowOf(after, last);
  const tick: Action[] = now > nowOf(before, first) ? [['Tick', now]] : [];
  return [...tick, ...views.slice(1).flatMap((view, index) => between(views[index] as View, view))];
}

function added(before: readonly Fact[], after: readonly Fact[]): readonly Fact[] {
  return after.filter(
    ({ tx, shard }) => !before.some((one) => one.tx === tx && one.shard === shard),
  );
}

function between(before: View, after: View): readonly Action[] {
  const news = (variable: 'locks' | 'prepared' | 'resolved' | 'committed' | 'snapshots') =>
    added(before[variable], after[variable]);
  const fresh = (variable: 'txns' | 'aborted'): readonly Txn[] =>
    after[variable].filter((tx) => !before[variable].includes(tx));
  const newLeader = after.terms.findIndex((term, index) => term !== before.terms[index]);
  if (newLeader >= 0) return [['ChangeLeader', newLeader + 1]];
  const released = added([...after.locks, ...after.prepared], before.locks);
  const closed = after.closed.flatMap((ts, index): Action[] =>
    ts !== before.closed[index] && news('resolved').length === 0 ? [['Close', index + 1, ts]] : [],
  );
  return [
    ...fresh('txns').map(({ began: _, ...request }): Action => ['Begin', request]),
    ...released.map(({ tx, shard }): Action => ['Release', tx, shard]),
    ...news('locks').map(({ tx, shard }): Action => ['Read', tx, shard]),
    ...news('prepared').map(({ tx, shard }): Action => ['Prepare', tx, shard]),
    ...news('committed').map(({ tx, ts }): Action => ['Commit', tx, ts]),
    ...fresh('aborted').map((tx): Action => ['Abort', tx]),
    ...news('resolved').map(({ tx, shard }): Action => ['Resolve', tx, shard]),
    ...closed,
    ...news('snapshots').map(({ tx, shard, ts }): Action => ['SnapshotRead', tx, shard, ts]),
  ];
}
