import { expect, test } from 'vitest';
import {
  lastingFaultKinds,
  transientFaultKinds,
} from '../../../../harness/conformance/model/soak-scope.ts';
import { performRun } from '../../../../harness/conformance/soak/phases.ts';
import { planOf } from '../../../../harness/conformance/soak/plan.ts';
import { applyAll } from '../../../../harness/simulation/apply.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import { createWorld } from '../../../../harness/simulation/start.ts';
import type { LinkAssumption, World } from '../../../../harness/simulation/world.ts';
import type { Program, Time } from '../../../../impl/protocol.ts';
import { registerModel } from './register.ts';

const links: Readonly<Record<string, LinkAssumption>> = {
  datagrams: { order: 'any', lossy: true, duplicating: true },
  'reliable datagrams': { order: 'any', lossy: false, duplicating: false },
  connections: { order: 'fifo', lossy: false, duplicating: false },
  'lossy connections': { order: 'fifo', lossy: true, duplicating: true },
};

/** The driver compacts records as it goes, and the simulator keeps them all. */
function comparable({ nodes, history, network, time }: World) {
  const own = [...nodes].map(([node, { up, state, disk, timers, crashes, records }]) => {
    return { node, up, state, disk, timers, crashes, record: records.at(-1) };
  });
  return { own, history, time, inFlight: network.inFlight.length };
}

test.each(Object.entries(links))(
  'on %s, the events of a run replay in the simulator',
  (_, link) => {
    const options = { link: () => link };
    const model = registerModel(undefined, {
      options,
      faults: { kinds: transientFaultKinds, diskFaultsMax: 5 },
      survives: [],
      recoversFrom: lastingFaultKinds.map((kind) =>
        kind === 'one link cut' ? { kind, among: ['s', 'm1'] } : kind,
      ),
      object: { waived: 'disks are lost' },
      bounds: {},
      giveUpTicks: 9,
      ticks: 30,
    });
    const struck = new Set<string>();
    for (let run = 1; run <= lastingFaultKinds.length; run++) {
      const events: Event[] = [];
      const plan = planOf(model, { seed: 1, run, scale: 1 });
      const { session, faults } = performRun(plan, { onEvent: (event) => events.push(event) });
      const { world, rejected } = applyAll(createWorld(plan.protocol, options), events);
      expect(rejected.map((index) => events[index])).toEqual([]);
      expect(comparable(session.driver.world())).toEqual(comparable(world));
      for (const name of faults.keys()) struck.add(name);
    }
    const impossible = link.lossy ? [] : ['loss', 'duplication', 'packet loss'];
    expect(
      [...transientFaultKinds, ...lastingFaultKinds].filter((name) => !struck.has(name)),
    ).toEqual(impossible);
  },
);

test('timers fire on time, and the monotonic clock starts again at a restart', () => {
  const times: Time[] = [];
  const effects = [{ kind: 'setTimer', timer: 'beat', ticks: 7 } as const];
  const program: Program<null> = {
    start: () => ({ state: null, effects }),
    receive: () => undefined,
    timeout(state, _, now: Time) {
      times.push(now);
      return { state, effects };
    },
  };
  const model = registerModel(undefined, {
    cluster: () => ({
      name: 'beat',
      nodes: ['n'],
      clients: [],
      readsClock: true,
      program: () => program,
    }),
    operator: ({ now }) =>
      now === 15
        ? [
            { type: 'crash', node: 'n' },
            { type: 'restart', node: 'n' },
          ]
        : [],
  });
  performRun(planOf(model, { seed: 1, run: 0, scale: 1 }));
  expect(times.slice(0, 3)).toEqual([
    { monotonic: 7, wall: 7 },
    { monotonic: 14, wall: 14 },
    { monotonic: 7, wall: 22 },
  ]);
});
