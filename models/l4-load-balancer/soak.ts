/**
 * The soak: clients keep two connections busy. The operator changes the pool gracefully in the
 * first calm phase, among the transient faults, and during a SYN flood. Routes change when a
 * balancer fails. Neither alone may cost a call.
 */
import { defineSoak } from 'lockstep/model';
import type { Status } from '../../impl/l4-load-balancer/controller.ts';
import type { Settings } from '../../impl/l4-load-balancer/options.ts';
import { noEarlyRemoval } from './properties.ts';
import { cluster, drawSettings } from './scopes.ts';
import { halfOpen, set } from './workload.ts';

const connections = 2;
const thinkTicks = 2;

/** Router, balancer, backend, one more backend in a daisy chain, and back; a tick each at most. */
const tripHops = 5;
const callTicks = 2 * tripHops + thinkTicks;

/**
 * After the control plane has reacted, the open call may time out, and each connection may be reset
 * once.
 */
const servedAfter = (ticks: number, { timeoutTicks }: Settings): number =>
  ticks + timeoutTicks + (connections + 1) * callTicks;

/** A backend is judged in whole rounds of probes, and may fail just after it has answered one. */
const reactionTicks = (setting: Settings): number =>
  Math.max(
    setting.holdTicks,
    setting.unhealthyTicks + 2 * setting.probeTicks + setting.announceTicks,
  );

const named = (prefix: string) => (view: { readonly protocol: { nodes: readonly string[] } }) =>
  view.protocol.nodes.filter((node) => new RegExp(`^${prefix}\\d`).test(node));

export const soak = defineSoak({
  draw: (fc) =>
    drawSettings(fc)
      .filter(({ balancers }) => balancers.length > 1)
      // Every connection fits, also while closed ones expire, and none expires between two of its
      // calls.
      .map((setting) => ({ ...setting, trackedMax: 16, halfOpenMax: 4, idleTicks: 60 })),
  memory: () => ({ isFlooded: false, hadFaults: false }),
  cluster: (setting) => cluster(setting),
  timed: (setting) => [noEarlyRemoval(setting)],
  condition: true,
  thinkTicks: [0, thinkTicks],
  load({ calls, sequence, random, memory }) {
    const connection = `c${calls % connections}`;
    const closes = !memory.isFlooded && random.chance(0.1);
    return closes
      ? { type: 'close', connection }
      : { type: 'send', connection, data: `v${sequence}` };
  },
  isSuccess: ({ type }) => type === 'ok',
  operator({ setting, phase, memory, random, state }) {
    memory.hadFaults ||= phase === 'transient faults';
    const isChanging = phase === 'transient faults' || (phase === 'calm' && !memory.hadFaults);
    const syns = memory.isFlooded ? Array(setting.halfOpenMax + 1).fill(halfOpen('bob')) : [];
    if (!(isChanging || memory.isFlooded) || !random.chance(0.2)) return syns;
    // Two backends stay active, so that one may fail.
    const status: Status = state('controller')?.wanted.length > 2 ? 'draining' : 'active';
    return [...syns, set(random.pick(setting.backends), status)];
  },
  survives: [
    { kind: 'node down', name: 'balancer down', among: named('l') },
    { kind: 'node down', name: 'backend down', among: named('b') },
    { kind: 'node down', name: 'controller down', among: ['controller'] },
    {
      name: 'SYN flood',
      begin(_, { memory }) {
        memory.isFlooded = true;
        return [halfOpen('bob')];
      },
      end(_, { memory }) {
        memory.isFlooded = false;
        return [];
      },
    },
  ],
  recoversFrom: ['all down'],
  runs: 6,
  stress: {
    extended: true,
    servesWithout: ['Probe', 'Healthy'],
    build: (options) => cluster(options),
  },
  bounds: {
    recoveryTicks: (setting) => servedAfter(setting.probeTicks + setting.announceTicks, setting),
    failoverTicks: (setting) => servedAfter(reactionTicks(setting), setting),
    starvationTicks: callTicks + 1,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
