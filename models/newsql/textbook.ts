/**
 * The model of the textbook version. Only the true time and the history variable need a mapping.
 */
import {
  arrive,
  brokenSpec,
  call,
  defineModel,
  type Event,
  type FinishedRun,
  isolationLevel,
  lastOperation,
  type Moves,
  type Mutant,
  mapByName,
  openOperations,
  type Program,
  type Protocol,
  patch,
  type Scenario,
  type SpecAction,
  scenario,
  type TypesOf,
  timeOf,
  timer,
  type World,
  work,
} from 'lockstep/model';
import { epsilon, type Transaction, textbookSpanner } from '../../impl/newsql/textbook.ts';
import { lesson } from './textbook-lesson.ts';

type Spanner = TypesOf<typeof textbookSpanner>;

const transactions = ['t1', 't2', 't3', 't4', 't5'];

/** The operation names its transaction, because that is the value which it writes. */
type Named = Transaction & { readonly name: string };

const begin = (name: string, type: Transaction['type'], ...shards: readonly string[]): Event =>
  call(name, { type, shards, name } satisfies Named);

/**
 * The next transaction may begin, once its clock is at one end of the bound: a jump as a fault
 * seldom hits the right node in time. A read waits for the read before it, since only a read that
 * has returned obliges a later one. The first transaction is asked to begin again, and must refuse.
 */
function workload(world: World<Spanner>): readonly Event[] {
  const { history } = world;
  const name = transactions[history.length];
  if (name === undefined) return [];
  if (timeOf(world, name).wall === world.clock?.now)
    return [epsilon, -epsilon].map((offset) => ({ type: 'jump', node: name, offset }));
  const isReading = openOperations(world).some(({ operation }) => operation.type === 'read');
  if (isReading && history.length > 2) return [];
  const calls = [['a'], ['b'], ['a', 'b']].flatMap((shards) => [
    begin(name, 'write', ...shards),
    begin(name, 'read', ...shards),
  ]);
  const again = history.length > 0 ? [begin('t1', 'write', 'a'), begin('t1', 'read', 'a')] : [];
  return [...calls, ...again];
}

const condition = isolationLevel<Named, Record<string, string | null>>(
  'strict-serializable',
  ({ type, shards, name }, found) => [
    ...shards.map((key) => ({ type: 'read' as const, key, value: found?.[key] ?? null })),
    ...(type === 'write' ? shards.map((key) => ({ type, key, value: name })) : []),
  ],
);

function finishedBefore(world: World<Spanner>, name: string): ReadonlySet<string> {
  const began = lastOperation(world.history, name)?.invoke ?? 0;
  const earlier = world.history.filter(
    ({ outcome, return: ended = began }) => outcome?.type === 'ok' && ended < began,
  );
  return new Set(earlier.map(({ process }) => process));
}

/** The configuration's durations are the powers of ten. */
function ticksFor(ticks: number): readonly SpecAction[] {
  if (ticks === 0) return [];
  const duration = 10 ** Math.min(6, String(ticks).length - 1);
  return [['Tick', duration], ...ticksFor(ticks - duration)];
}

const mapping = mapByName({
  variables: {
    now: ({ clock }) => clock?.now ?? 0,
    before: (world: World<Spanner>) =>
      new Map(transactions.map((name) => [name, finishedBefore(world, name)])),
  },
  actions: { elapse: ({ event }) => ticksFor(event.ticks) },
});

function lastRead({ world }: FinishedRun<Spanner>): string {
  const { outcome } = world.history.at(-1) ?? {};
  if (outcome?.type !== 'ok') return 'no answer';
  const { a, b } = outcome.output as Record<string, string | null>;
  return `a ${a}, b ${b}`;
}

/** The clock of t1 is as fast as the bound allows, and that of t2 as slow. */
const skewedClocks: Moves = [
  { type: 'startClock' },
  { type: 'elapse', ticks: 10 },
  { type: 'jump', node: 't1', offset: epsilon },
  { type: 'jump', node: 't2', offset: -epsilon },
];

const tickOfWait: Moves = [{ type: 'elapse', ticks: 1 }, timer('t1', 'commit wait')];

const paper = 'Corbett et al. 2012';

const scenarios: readonly Scenario[] = [
  scenario('a read on a slow clock sees a commit from a fast one')
    .from(`${paper}, section 4.1.2`)
    .play(skewedClocks, begin('t1', 'write', 'a'), work('t1', 'a'))
    // The shortest wait that lets t1 commit. After a long one, any read would see the write.
    .play(...Array.from({ length: 2 * epsilon + 1 }, () => tickOfWait), work('t1', 'a'))
    .play(begin('t2', 'read', 'a', 'b'), work('t2', 'a', 'b'))
    .expect(lastRead, 'a t1, b null'),
  scenario('a read waits for a prepared transaction')
    .from(`${paper}, section 4.1.3`)
    .play(skewedClocks, begin('t2', 'write', 'a', 'b'), work('t2', 'a', 'b'))
    .play(begin('t1', 'read', 'a', 'b'), arrive('Read b'))
    .settle()
    .expect(lastRead, 'a t2, b t2'),
  scenario('a read on a slow clock begins one tick after a write has its timestamp')
    .from(`${paper}, section 4.1.2`)
    .play(skewedClocks, begin('t1', 'write', 'a'), work('t1', 'a'))
    .play(tickOfWait, work('t1', 'a'))
    .play(begin('t2', 'read', 'a', 'b'), work('t2', 'a', 'b'))
    .check(({ world }) => world.history[0]?.outcome === undefined || 't1 has not waited'),
];

/**
 * The simulator uses one object for equal messages, so a `Set` would drop a duplicate by itself. A
 * real network delivers a new object each time.
 */
function withCopiedMessages<P extends Protocol>(protocol: P): P {
  const copying = (program: Program<unknown>): Program<unknown> => ({
    ...program,
    receive: (state, message, time) => program.receive?.(state, { ...message }, time),
  });
  return { ...protocol, program: (node) => copying(protocol.program(node)) };
}

const file = 'impl/newsql/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'a commit does not wait for its timestamp',
    source: `the naive design, without the commit wait of ${paper}, section 4.1.2`,
    harm: 'A read on a slower clock misses a commit that has finished.',
    code: [
      patch(file, 'commit', 'if (coordinator.timestamp >= now.earliest) return undefined;', ''),
    ],
    spec: brokenSpec('MCTextbookSpannerBrokenNoCommitWait.cfg', 'ExternalConsistencyInv'),
    demonstration: 'a read on a slow clock begins one tick after a write has its timestamp',
  },
  {
    name: 'the shards commit before the commit wait',
    source: `${paper}, section 4.1.2: no client may see the data before the wait`,
    harm: 'One read sees the write, and a later read on a slower clock misses it.',
    code: [patch(file, 'chooseTimestamp', '[setTimer(', "[...tell(state, 'Commit'), setTimer(")],
    spec: brokenSpec('MCTextbookSpannerBrokenEarlyCommit.cfg', 'StrictlySerializableInv'),
  },
  {
    name: 'a node trusts its clock',
    source: `${paper}, section 4.1.2: the start rule`,
    harm: 'A transaction gets a timestamp in the past, before a commit that has finished.',
    code: [patch(file, 'trueTime', 'latest: latest(wall)', 'latest: wall')],
    spec: brokenSpec('MCTextbookSpannerBrokenLocalClock.cfg', 'ExternalConsistencyInv'),
  },
  {
    name: 'a read does not wait for a prepared transaction',
    source: `${paper}, section 4.1.3: safe time`,
    harm: 'The read misses all or half of a transaction with an earlier timestamp.',
    code: [patch(file, 'read', 'timestamp >= shard.lock.timestamp', 'timestamp < 0')],
    spec: brokenSpec('MCTextbookSpannerBrokenIgnoresPrepared.cfg', 'SerializableInv'),
    demonstration: 'a read waits for a prepared transaction',
  },
  {
    name: 'the commit timestamp ignores the prepare timestamps',
    source: `${paper}, section 4.2.1`,
    harm: 'A transaction commits below a read that has not seen it.',
    code: [patch(file, 'chooseTimestamp', 'now.latest, ...prepareTimestamps', 'now.latest')],
    spec: brokenSpec('MCTextbookSpannerBrokenBelowPrepare.cfg', 'SerializableInv'),
  },
  {
    name: 'a locked shard prepares a second transaction',
    source: `${paper}, section 4.2.1: two-phase locking`,
    harm: 'Both read the same value and overwrite it: a lost update.',
    code: [patch(file, 'prepare', 'shard.lock !== null', 'shard.highest < 0')],
    spec: brokenSpec('MCTextbookSpannerBrokenNoLocks.cfg', 'SerializableInv'),
  },
];

export const model = defineModel({
  name: 'newsql/textbook',
  mapping,
  replay: {
    config: 'MCTextbookSpannerReplay.cfg',
    protocol: withCopiedMessages(textbookSpanner(['a', 'b'], transactions)),
    workload,
    faults: ['duplication', 'reordering', 'clock jump'],
    clock: { share: 1, jump: epsilon },
    crashesMax: 0,
    histories: 200,
    eventsMax: 120,
  },
  condition,
  scenarios,
  mutants,
  lesson,
});
