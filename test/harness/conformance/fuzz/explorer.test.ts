/**
 * The guided search stays within the scope. The oracle is the simulator's own list of enabled
 * events.
 */
import { expect, test } from 'vitest';
import { model as replication } from '../../../../examples/viewstamped-replication/model.ts';
import { Explorer } from '../../../../harness/conformance/fuzz/explorer.ts';
import { preemptions } from '../../../../harness/conformance/fuzz/preemptions.ts';
import { restore, stored } from '../../../../harness/conformance/fuzz/stored-corpus.ts';
import { eventsOf } from '../../../../harness/conformance/fuzz/trail.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { isWithinClockBounds } from '../../../../harness/conformance/model/timed/clock-scope.ts';
import { createRandom } from '../../../../harness/conformance/run/random.ts';
import { mayHappen } from '../../../../harness/conformance/run/run.ts';
import { type Applied, run } from '../../../../harness/simulation/apply.ts';
import {
  crashCount,
  crashPointsOf,
  enabledEvents,
} from '../../../../harness/simulation/enabled.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import { sameData } from '../../../../harness/simulation/same.ts';
import { createWorld } from '../../../../harness/simulation/start.ts';
import type { World } from '../../../../harness/simulation/world.ts';
import { model as log } from '../../../../models/write-ahead-log/model.ts';

const withScope = (change: Partial<Model['replay']>): Model => ({
  ...replication,
  replay: { ...replication.replay, ...change },
});

function explored(model: Model, walks: number): Explorer {
  const explorer = new Explorer(model, createRandom(1));
  for (let count = 0; count < walks; count++) explorer.explore();
  return explorer;
}

/** The steps that lead to some worlds of the corpus. */
function runsOf(explorer: Explorer, limit = 15) {
  return explorer.corpus.rarest(limit).map((place) => {
    const { protocol, options } = place.world;
    const events = eventsOf(place.trail);
    return { place, events, steps: run(createWorld(protocol, options), events) };
  });
}

function preemptedRuns(model: Model, length: number) {
  const explorer = explored(model, 0);
  const walks = preemptions(explorer, createRandom(1));
  return Array.from({ length }, () => run(explorer.initial, eventsOf(walks.next().value.trail)));
}

const kindOf = (event: Event): string => ('crashAfter' in event ? 'interrupted' : event.type);
const faultsIn = (explorer: Explorer): readonly string[] =>
  [...new Set(runsOf(explorer, 1000).flatMap(({ events }) => events.map(kindOf)))]
    .filter((kind) => !['call', 'input', 'deliver', 'timer', 'sync', 'restart'].includes(kind))
    .sort();

const tcp = () => ({ order: 'fifo', lossy: false, duplicating: false }) as const;

test.each<[string, Model, readonly string[]]>([
  ['the usual faults', replication, ['crash', 'drop', 'duplicate', 'interrupted']],
  ['no faults', withScope({ faults: [] }), []],
  ['no reordering', withScope({ faults: ['loss', 'duplication'] }), ['drop', 'duplicate']],
  ['connections', withScope({ options: { link: tcp } }), ['crash', 'interrupted']],
  ['disk loss', withScope({ faults: ['disk loss'], crashesMax: 1 }), ['loseDisk']],
  ['files', log, expect.arrayContaining(['crash', 'interrupted'])],
])('with %s, walks are event lists that the scope offers', (_, model, faults) => {
  const scope = model.replay;
  const explorer = explored(model, 120);
  const runs = runsOf(explorer);
  for (const { place, events, steps } of runs) {
    expect(steps).toHaveLength(events.length);
    expect(steps.at(-1)?.after.nodes).toEqual(place.world.nodes);
  }
  for (const steps of [...runs.map((each) => each.steps), ...preemptedRuns(model, 10)]) {
    for (const { event, before } of steps) {
      const calls = scope.workload(before);
      const cut = calls.flatMap((call) => crashPointsOf(before, call, scope));
      const offered = [...enabledEvents(before, scope), ...calls, ...cut];
      if (!offered.some((each) => sameData(each, event))) expect.unreachable(JSON.stringify(event));
    }
  }
  // A crash within a step is rare, and may take more walks.
  for (let round = 0; round < 5 && faultsIn(explorer).length < faults.length; round++)
    for (let count = 0; count < 100; count++) explorer.explore();
  expect(faultsIn(explorer)).toEqual(faults);
});

test('a preempted call is overtaken by a whole call of another client, and then returns', () => {
  const overtaken = preemptedRuns(replication, 40).filter((steps) => {
    const clients = steps
      .filter(
        ({ event, effects }) =>
          event.type === 'call' || effects.some(({ kind }) => kind === 'complete'),
      )
      .map(({ node }) => node);
    return clients.some(
      (one, at) => at % 2 === 0 && one !== clients[at + 1] && one === clients[at + 3],
    );
  });
  expect(overtaken.length).toBeGreaterThan(10);
});

test('on a clock, walks have its faults within their bounds, also after they were stored', () => {
  const clock = { share: 1, drift: 0.1, jump: 5, pause: 20 };
  const model = withScope({ clock, faults: ['clock drift', 'clock jump', 'pause'] });
  const first = explored(model, 120);
  const second = explored(model, 0);
  expect([...restore(stored(first), second)].filter(Boolean)).toEqual([]);
  for (const explorer of [first, second]) {
    expect(faultsIn(explorer)).toEqual(['drift', 'elapse', 'jump', 'pause', 'startClock']);
    for (const { place, events, steps } of runsOf(explorer)) {
      expect(events[0]?.type).toBe('startClock');
      expect(events.filter((event) => !isWithinClockBounds(clock, event))).toEqual([]);
      expect(steps.at(-1)?.after.nodes).toEqual(place.world.nodes);
    }
  }
});

test.each([1, 2])('%i servers at most are down or recovering, if the scope says so', (downMax) => {
  const { isRecovering } = replication.replay;
  const failed = runsOf(explored(withScope({ downMax }), 150), 200).flatMap(({ steps }) =>
    steps.map(
      ({ after }) =>
        [...after.nodes].filter(([node, own]) => !own.up || isRecovering?.(own.state, node)).length,
    ),
  );
  expect(Math.max(...new Set(failed))).toBe(downMax);
});

test('a node crashes only where `mayCrash` allows it, in walks and in event lists', () => {
  const mayCrash = ({ network }: World, node: string) =>
    network.inFlight.every(({ source }) => source !== node);
  const faults = ['crash', 'crash in the middle of a step', 'disk loss'] as const;
  const assuming = withScope({ faults, mayCrash });
  const [assumed = [], free = []] = [assuming, withScope({ faults })].map((model) =>
    runsOf(explored(model, 150), 200)
      .flatMap(({ steps }) => steps)
      .filter(({ before, after }) => crashCount(after) > crashCount(before)),
  );
  const isExcluded = ({ before, node }: Applied) => !mayCrash(before, node);
  expect(new Set(assumed.map(isExcluded))).toEqual(new Set([false]));
  expect(free.some(isExcluded)).toBe(true);
  for (const step of free)
    expect(mayHappen(assuming.replay, step.before, step.event)).toBe(!isExcluded(step));
});

test('a stored corpus restores its worlds, without the faults that the scope has lost since', () => {
  const first = explored(replication, 60);
  const corpus = JSON.parse(JSON.stringify(stored(first)));
  const [same, calm] = [replication, withScope({ faults: ['loss'] })].map((model) => {
    const explorer = explored(model, 0);
    expect([...restore(corpus, explorer)].filter(Boolean)).toEqual([]);
    return explorer;
  }) as [Explorer, Explorer];
  expect(same.corpus.size).toBeGreaterThan(0.95 * first.corpus.size);
  expect([faultsIn(first), faultsIn(calm)]).toEqual([
    expect.arrayContaining(['crash', 'duplicate']),
    ['drop'],
  ]);
});

test('moves of a stored corpus that are no events are left out', () => {
  const explorer = explored(replication, 0);
  const moves = [
    null,
    7,
    [],
    { type: 'revive' },
    { type: 'deliver', message: 1 },
    { type: 'crash', node: 'a' },
  ];
  expect([[...restore([[-1, moves]], explorer)], explorer.events]).toEqual([[undefined], 0]);
});
