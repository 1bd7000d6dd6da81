/** Users open pages, builds are released and rolled back, and flags are raised and turned off. */
import {
  call,
  type Event,
  freeClients,
  giveUpAfter,
  input,
  type NodeId,
  type World,
} from 'lockstep/model';
import type { Board } from '../../impl/progressive-rollout/board.ts';
import type { CanaryOptions } from '../../impl/progressive-rollout/canary.ts';
import type { Operation } from '../../impl/progressive-rollout/message.ts';
import type { Orchestrator } from '../../impl/progressive-rollout/orchestrator-state.ts';
import { planOf } from './mapping.ts';
import { fleetOf } from './scopes.ts';

export const open = (client: NodeId, user: string = client, flag = 'cart'): Event =>
  call(client, { user, flag } satisfies Operation);
export const release = (build: string, canary?: CanaryOptions): Event =>
  input('orchestrator', { type: 'release', build, ...(canary && { canary }) });
export const rollBack: Event = input('orchestrator', { type: 'roll back' });
export const showTo = (percent: number, flag = 'cart'): Event =>
  input('share', { type: 'raise', flag, to: percent });
export const turnOff = (flag = 'cart'): Event => input('switch', { type: 'raise', flag, to: 1 });

/** Around the buckets of alice and bob, which are 7 and 32. */
const percentages = [7, 8, 32, 33, 100];

/** A flag grows in steps, or is offered a smaller percentage, and is turned off late. */
function flags(world: World, other: string): readonly Event[] {
  const board = world.nodes.get('share')?.state as Board | undefined;
  return ['cart', other].flatMap((flag) => {
    const percent = board?.notice.table.get(flag) ?? 0;
    const next = percentages.filter((one) => one > percent).slice(0, 2);
    const offers = [...next, Math.max(0, percent - 1)].map((one) => showTo(one, flag));
    return percent > 30 ? [...offers, turnOff(flag)] : offers;
  });
}

/** The orchestrator refuses a release during a rollout. */
function releases(world: World): readonly Event[] {
  if ((planOf(world)?.newest.number ?? 0) >= 12) return [];
  const { canary } = fleetOf(world);
  const bad = release(`v fails at h${1 + (world.history.length % 3)}`);
  return [release('fine'), release('fine', canary), release('v fails for dave', canary), bad];
}

/** Mostly pages. Users share a client, and clients share a user. `other` is a second flag. */
export function anything(other = 'constructor') {
  return (world: World): readonly Event[] => [
    ...freeClients(world, 12).flatMap((client) => [
      open(client),
      open(client, 'dave'),
      open(client, world.history.length % 2 === 0 ? 'erin' : '', other),
    ]),
    ...(world.time % 6 === 0 ? releases(world) : []),
    ...(world.time % 5 === 0 ? flags(world, other) : []),
    ...(world.time % 30 === 0 ? [rollBack] : []),
    ...giveUpAfter(world, 60),
  ];
}

/** One build is released, and an operator may roll it back. */
export const once = (build: string) => (world: World) => [
  ...(planOf(world) === undefined ? [release(build)] : []),
  ...(planOf(world)?.phase === 'bake' ? [rollBack] : []),
];

/** An endless load, for a real cluster. */
export const load = (world: World): readonly Event[] =>
  freeClients(world).map((client) => open(client));

/** Starts a rollout whenever the last one has ended. Every third version fails. */
export function releaseAgain({ nodes }: World): readonly Event[] {
  const { plan } = (nodes.get('orchestrator')?.state ?? {}) as Partial<Orchestrator>;
  if (plan?.phase !== 'steady') return [];
  const build = plan.newest.number % 3 === 2 ? 'v fails at h2' : 'fine';
  return [release(build, { pagesMin: 1, marginPercent: 5, z: 2 })];
}
