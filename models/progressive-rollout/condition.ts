/**
 * What users rely on: a flag's variant is sticky, a larger percentage only adds users, a page has
 * one variant, and a version that fails in one wave serves no page in a later one.
 */
import {
  type Condition,
  type FinishedRun,
  idleTimer,
  openOperations,
  type RecordedOperation,
  type World,
} from 'lockstep/model';
import type { Board } from '../../impl/progressive-rollout/board.ts';
import type { Decision } from '../../impl/progressive-rollout/flag.ts';
import { type Host, isServing } from '../../impl/progressive-rollout/host-state.ts';
import type { Operation, Page } from '../../impl/progressive-rollout/message.ts';
import { stateOf } from '../lib/world.ts';
import { hostsOf, planOf } from './mapping.ts';
import { failsAt, fleetOf } from './scopes.ts';

interface Seen {
  readonly operation: Operation;
  readonly page: Page;
}

function pageIn({ operation, outcome }: RecordedOperation): readonly Seen[] {
  if (outcome?.type !== 'ok') return [];
  return [{ operation: operation as Operation, page: outcome.output as Page }];
}

const show = ({ share, switch: off, shown }: Decision) =>
  `${shown ? 'shown' : 'not shown'} at ${share} percent, switch ${off}`;

function isMixed({ page: { head, body } }: Seen): boolean {
  return show(head) !== show(body);
}

function isForAnother({ operation, page }: Seen): boolean {
  return operation.user !== page.user || operation.flag !== page.flag;
}

function isBeyond(world: World, { page: { host, version } }: Seen): boolean {
  const waveOf = (one: string) => fleetOf(world).waves.findIndex((wave) => wave.includes(one));
  return failsAt(version.build).some((failing) => waveOf(failing) < waveOf(host));
}

/** The user lost the feature although the kill switch did not change. */
function isTaken(one: Seen, other: Seen): boolean {
  const before = one.page.head;
  const after = other.page.head;
  return (
    one.page.user === other.page.user &&
    one.page.flag === other.page.flag &&
    before.switch === after.switch &&
    before.share <= after.share &&
    before.shown &&
    !after.shown
  );
}

export const pageGuarantees: Condition = {
  name: 'sticky per user, with a failing version confined to its wave',
  judge({ world }) {
    const seen = world.history.flatMap(pageIn);
    const mixed = seen.find(isMixed);
    if (mixed !== undefined) {
      const { head, body } = mixed.page;
      return broken('one decision for one page', `${show(head)}, then ${show(body)}`);
    }
    const foreign = seen.find(isForAnother);
    if (foreign !== undefined) {
      const { operation, page } = foreign;
      return broken('a user gets their own page', `${operation.user} has that of ${page.user}`);
    }
    const beyond = seen.find((one) => isBeyond(world, one));
    if (beyond !== undefined) {
      const { host, version } = beyond.page;
      return broken('no more than the wave', `${host} has '${version.build}'`);
    }
    for (const one of seen) {
      const other = seen.find((page) => isTaken(one, page));
      if (other === undefined) continue;
      const words = `${one.page.user}: ${show(one.page.head)}, and ${show(other.page.head)}`;
      return broken('one answer for each user', words);
    }
    return { verdict: 'ok' };
  },
};

const broken = (guarantee: string, words: string) =>
  ({ verdict: 'violation', broken: guarantee, words }) as const;

/**
 * Every call is answered, the rollout has ended, and every host serves and has the current flags.
 */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [waits] = openOperations(world);
  if (waits !== undefined) return `${waits.process} waits for a page: EveryPageComes`;
  // A rollout and its rollback need the orchestrator, and flags need their service.
  const plan = stateOf(world, 'orchestrator') === undefined ? undefined : planOf(world);
  if (plan !== undefined && plan.phase !== 'steady')
    return 'the rollout does not end: GoodVersionReachesAllProp';
  const outdated = (['share', 'switch'] as const).flatMap((board) => {
    const table = stateOf<Board>(world, board)?.notice.table ?? [];
    const knows = (host: string) => stateOf<Host>(world, host)?.memory[board];
    const isKnown = (host: string) =>
      [...table].every(([flag, value]) => knows(host)?.get(flag) === value);
    return hostsOf(world).filter((host) => !isKnown(host));
  });
  if (outdated.length > 0) return `${outdated[0]} does not know the flags: KillSwitchWorksProp`;
  const idle = hostsOf(world).find((host) => !isServing(stateOf(world, host) as Host));
  if (idle !== undefined) return `${idle} does not serve: CapacityFloorInv`;
  const active = [...world.nodes].find(([, { timers }]) => timers.size > 0);
  return active === undefined ? idleTimer(run) : `${active[0]} never rests: NoIdleTimer`;
}
