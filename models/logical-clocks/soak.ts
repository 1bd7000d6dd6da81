/**
 * The soak: all processes acquire and release a few locks. The lock needs every process, so it
 * survives no lasting outage.
 */
import { defineSoak, nodeNames, type SoakClientView } from 'lockstep/model';
import type { LockNode } from '../../impl/logical-clocks/lock-program.ts';
import { logicalClocks } from '../../impl/logical-clocks/logical-clocks.ts';
import { type Operation, retryTicks } from '../../impl/logical-clocks/message.ts';
import { holdsLock } from '../../impl/logical-clocks/process.ts';
import { clockShows } from './workload.ts';

interface Setting {
  readonly processes: number;
  readonly locks: number;
  readonly waitingMax: number;
}

const thinkTicks = 4;
const roundTripTicks = 2;
const driftMax = 20;
const locksOf = ({ locks }: Setting): readonly string[] => nodeNames('lock', locks);

function load({ client, state, setting, random }: SoakClientView<Setting>): Operation | undefined {
  const node = state<LockNode>(client);
  if (node === undefined) return undefined;
  const held = locksOf(setting).find((lock) => holdsLock(node.known, lock));
  if (held !== undefined) return { type: 'release', lock: held };
  return { type: 'acquire', lock: random.pick(locksOf(setting)) };
}

/**
 * Locks are granted in the order of the requests, so each other process has at most one turn first.
 */
const waitTicks = ({ processes }: Setting): number => processes * (thinkTicks + roundTripTicks);

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      processes: fc.constantFrom(2, 3, 4),
      locks: fc.constantFrom(1, 3),
      waitingMax: fc.constantFrom(8, 64),
    }),
  cluster: ({ processes, waitingMax }) =>
    logicalClocks({ processes: nodeNames('p', processes), driftMax, waitingMax }),
  load,
  thinkTicks: [0, thinkTicks],
  // When the load ends, a holder may keep its lock forever.
  giveUpTicks: (setting) => waitTicks(setting) + 1,
  operator: ({ protocol, state, now, random }) =>
    protocol.nodes
      .filter((node) => state(node) !== undefined)
      .map((node) => clockShows(node, now + random.below(driftMax))),
  recoversFrom: ['node down', 'node isolated', 'network outage'],
  // The bound of the links is read from the setting of a history.
  stepProperties: [],
  runs: 5,
  stress: { extended: true, build: logicalClocks },
  growth: { servers: { ticks: 1, why: 'a process waits for one turn of every other' } },
  bounds: {
    recoveryTicks: (setting) => retryTicks + 2 * waitTicks(setting),
    starvationTicks: waitTicks,
    errorRate: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'a lock has one holder at a time',
      at: 'always',
      holds({ protocol, setting, state }) {
        const nodes = protocol.nodes.flatMap((node) => state<LockNode>(node) ?? []);
        return locksOf(setting).every(
          (lock) => nodes.filter(({ known }) => holdsLock(known, lock)).length < 2,
        );
      },
    },
  ],
});
