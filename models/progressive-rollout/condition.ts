/**
 * What users rely on: the same user gets the same answer from one version of a flag, a larger share takes the feature from nobody, and
 * each page is of one piece. And a version that fails in one wave makes no page in a later one.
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
import { hostsOf, planOf } from './mapping.ts';
import { failsAt, waves } from './scopes.ts';

interface Seen {
  readonly operation: Operation;
  readonly page: Page;
}

function pageIn({ operation, outcome }: RecordedOperation): readonly Seen[] {
  if (outcome?.type !== 'ok') return [];
  return [{ operation: operation as Operation, page: outcome.output as Page }];
}

const waveOf = (host: string) => waves.findIndex((wave) => wave.some((other) => other === host));

const show = ({ share, switch: off, shown }: Decision) =>
  `${shown ? 'shown' : 'not shown'} at ${share} percent, switch ${off}`;

function isMixed({ page: { head, body } }: Seen): boolean {
  return show(head) !== show(body);
}

function isForAnother({ operation, page }: Seen): boolean {
  return operation.user !== page.user || operation.flag !== page.flag;
}

function isBeyond({ page: { host, version } }: Seen): boolean {
  return failsAt(version.build).some((failing) => waveOf(failing) < waveOf(host));
}

/** The feature was taken from a user, and nobody had turned it off. */
function isTaken(one: Seen, other: Seen): boolean {
  const [before, after] = [one.page.head, other.page.head];
  return (
    one.page.user === other.page.user &&
    one.page.flag === other.page.flag &&
    before.switch === after.switch &&
    before.share <= after.share &&
    before.shown &&
    !after.shown
  );
}

export const keptPromises: Condition = {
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
      return broken('everybody gets their own page', `${operation.user} has that of ${page.user}`);
    }
    const beyond = seen.find(isBeyond);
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

const broken = (promise: string, words: string) =>
  ({ verdict: 'violation', broken: promise, words }) as const;

/** By then everybody is up. */
const stateOf = <T>({ nodes }: World, node: string) => nodes.get(node)?.state as T;

/** When the faults have stopped: everybody has a page, the rollout is over, and every host knows the flags. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [waits] = openOperations(world);
  if (waits !== undefined) return `${waits.process} waits for a page: EveryPageComes`;
  const plan = planOf(world);
  if (plan !== undefined && plan.phase !== 'steady')
    return 'the rollout does not end: GoodVersionReachesAllProp';
  const ignorant = (['share', 'switch'] as const).flatMap((board) => {
    const { notice } = stateOf<Board>(world, board);
    const knows = (host: string) => stateOf<Host>(world, host).memory[board];
    const isKnown = (host: string) =>
      [...notice.table].every(([flag, value]) => knows(host).get(flag) === value);
    return hostsOf(world).filter((host) => !isKnown(host));
  });
  if (ignorant.length > 0) return `${ignorant[0]} does not know the flags: KillSwitchWorksProp`;
  const idle = hostsOf(world).find((host) => !isServing(stateOf<Host>(world, host)));
  if (idle !== undefined) return `${idle} serves nobody: CapacityFloorInv`;
  const restless = [...world.nodes].find(([, { timers }]) => timers.size > 0);
  return restless === undefined ? idleTimer(run) : `${restless[0]} never rests: NoIdleTimer`;
}
