/** Scenarios of replicas with options, sizes and values that the replayed store does not have. Each plays in a world of its own. */
import {
  type Applied,
  createWorld,
  type Event,
  type Move,
  type Scenario,
  scenario,
} from 'lockstep/model';
import { crdts } from '../../impl/crdts/crdts.ts';
import type { LwwRegister } from '../../impl/crdts/lww-register.ts';
import type { DiskRecord } from '../../impl/crdts/message.ts';
import type { Options } from '../../impl/crdts/options.ts';
import { type Replica, recover, snapshotOf } from '../../impl/crdts/replica.ts';
import { playedOrThrow } from '../lib/played-or-throw.ts';
import { outcomeIn } from '../lib/step-io.ts';
import {
  add,
  begin,
  collect,
  crash,
  hear,
  insert,
  read,
  restart,
  sendState,
  sync,
  syncTo,
  update,
} from './moves.ts';
import { schema } from './scopes.ts';

type Steps = readonly Applied[];

/** The steps of two replicas. Throws if a move is impossible. */
function stepsOf(options: Partial<Options>, ...moves: readonly (Move | Event)[]): Steps {
  const first = createWorld(crdts(schema, ['a', 'b'], options), { network: 'copies' });
  const run = playedOrThrow(first, [begin('a'), begin('b'), ...moves]);
  return run.steps;
}

const lastEffects = (steps: Steps) => steps.at(-1)?.effects ?? [];

const messagesIn = (steps: Steps): string =>
  steps
    .flatMap(({ effects }) => effects)
    .flatMap((effect) => (effect.kind === 'send' ? [effect.message.type] : []))
    .join(' ');

const lastResult = (steps: Steps): string => {
  const outcome = outcomeIn(steps.at(-1) as Applied);
  if (outcome?.type !== 'ok') return `${outcome?.type} ${outcome?.reason}`;
  return JSON.stringify((outcome.output as { readonly value: unknown }).value);
};

const bufferOfA = (steps: Steps): string => {
  const replica = steps.at(-1)?.after.nodes.get('a')?.state as Replica;
  return `${[...replica.buffer.keys()].map((dot) => dot.at(-1))}`;
};

const additions = (count: number): readonly Move[] =>
  Array.from({ length: count }, (_, index) => update('a', 'labels', add(`${index}`)));

const periodAfter = (timer: Move) => (entries: number) =>
  lastEffects(stepsOf({}, ...additions(entries), timer)).find((one) => one.kind === 'setTimer')
    ?.ticks;

/** What a register holds after concurrent writes of these two values. */
function concurrent(left: unknown, right: unknown): string {
  const write = (node: string, value: unknown) => update(node, 'shape', { type: 'write', value });
  return lastResult(
    stepsOf({}, write('a', left), write('b', right), ...syncTo('b', 'a'), read('a', 'shape')),
  );
}

/** The timestamps of a write without a clock and of one with a clock, when the wall clock shows 7. */
function stampsOf(options: Partial<Options>): string {
  const protocol = crdts(schema, ['a', 'b'], options);
  const replica = stepsOf(options).at(-1)?.after.nodes.get('a')?.state as Replica;
  const now = protocol.readsClock ? { monotonic: 0, wall: 7 } : undefined;
  const write = { type: 'update', object: 'title', update: { type: 'write', value: 'A' } } as const;
  const stamps = [write, { ...write, clock: 2 }].map((operation) => {
    const step = protocol.program('a').call?.(replica, operation, now);
    return (step?.state.store.objects.get('title') as LwwRegister | undefined)?.time;
  });
  return `${stamps}`;
}

const toB = sync('a', 'b');
const evicted = [...additions(4), collect('a')];

export const optionScenarios: readonly Scenario[] = [
  scenario('a whole state waits one more period for every 32 entries, and deltas do not')
    .from('the README')
    .expect(() => `${[0, 31, 32, 64].map(periodAfter(sendState('a', 'b')))}`, '3,3,6,9')
    .expect(() => `${periodAfter(toB)(32)}`, '3'),
  scenario('a silent peer is pinged until it answers')
    .from('the documentation of `unansweredMax`')
    .expect(
      () =>
        messagesIn(
          stepsOf({ unansweredMax: 2 }, toB, toB, toB, hear('b', 'a'), hear('a', 'b'), toB),
        ),
      'Delta Delta Ping Pong Delta',
    ),
  scenario('the oldest deltas beyond bufferMax are evicted, and a restart does not restore them')
    .from('the documentation of `bufferMax`')
    .expect(() => bufferOfA(stepsOf({ bufferMax: 3 }, ...evicted)), '2,3,4')
    .expect(
      () => bufferOfA(stepsOf({ bufferMax: 2 }, ...evicted, crash('a'), restart('a'))),
      '3,4',
    ),
  scenario('garbage collection writes nothing while the buffer is just full')
    .from('the documentation of `bufferMax`')
    .expect(
      () => `${lastEffects(stepsOf({ bufferMax: 4 }, ...evicted)).map(({ kind }) => kind)}`,
      'setTimer',
    ),
  scenario('values are equal whatever the order of their fields, and a list is no object')
    .from('JSON, RFC 8259, section 4')
    .expect(() => concurrent({ x: null, y: 1 }, { x: null, y: 1 }), '[{"x":null,"y":1}]')
    .expect(() => `${JSON.parse(concurrent({ x: 1, y: 2 }, { y: 2, x: 1 })).length}`, '1')
    .expect(() => concurrent(['x'], { 0: 'x' }), '[["x"],{"0":"x"}]'),
  scenario('a read of an object that the schema lacks fails')
    .from('the schema is fixed')
    .expect(() => lastResult(stepsOf({}, read('a', 'z'))), 'fail there is no object z'),
  scenario('concurrent insertions of the same Lamport time have one order at both replicas')
    .from('Roh et al. 2011')
    .expect(() => {
      const edits = ['a', 'b'].map((node) => update(node, 'text', insert('', node)));
      const exchange = [
        ...edits,
        sendState('a', 'b'),
        sendState('b', 'a'),
        hear('a', 'b'),
        hear('b', 'a'),
      ];
      const texts = ['a', 'b'].map((node) =>
        lastResult(stepsOf({}, ...exchange, read(node, 'text'))),
      );
      return `${new Set(texts).size} order`;
    }, '1 order'),
  scenario('a snapshot replaces all earlier records')
    .from('the documentation of `DiskRecord`')
    .expect(() => {
      const records = stepsOf({}, ...additions(1))
        .at(-1)
        ?.after.nodes.get('a')?.records as DiskRecord[];
      const collected = snapshotOf({ ...recover(schema, records), buffer: new Map() });
      return `${recover(schema, [...records, collected]).buffer.size} buffered`;
    }, '0 buffered'),
  scenario('a write without a timestamp gets that of the wall clock')
    .from('the documentation of `usesWallClock`')
    .expect(() => stampsOf({ usesWallClock: true }), '7,2'),
];
