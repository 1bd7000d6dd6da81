/**
 * Conditions on the results of `members` in every run: only a node itself begins its incarnations,
 * and a list never goes back to older information.
 */
import type { NodeId, World } from 'lockstep/model';
import type { Claim } from '../../impl/failure-detector/message.ts';

export interface Broken {
  readonly broken: string;
  readonly words: string;
}

/** Within one incarnation, each status overrides those before it. */
const statuses = ['alive', 'suspect', 'dead', 'left'];

type Claims = ReadonlyMap<NodeId, Claim>;

/**
 * If two nodes are asked at the same time, either may know more. So an answer is compared only with
 * answers that ended before it began.
 */
export function wrongAnswer({ history }: World): Broken | undefined {
  const answers = new Map<NodeId, { readonly claims: Claims; readonly at: number }>();
  for (const { process, outcome, invoke, return: at = invoke } of history) {
    if (outcome?.type !== 'ok' || outcome.output === null) continue;
    const claims = new Map((outcome.output as readonly Claim[]).map((one) => [one.node, one]));
    const own = claims.get(process)?.incarnation ?? 0;
    for (const [observer, listed] of answers) {
      const incarnation = listed.claims.get(process)?.incarnation ?? 0;
      if (incarnation <= own || listed.at > invoke) continue;
      const words = `${observer} told of incarnation ${incarnation} of ${process}, which is at ${own}`;
      return { broken: 'incarnations that come from their owners', words };
    }
    const before = answers.get(process)?.claims;
    // With a new incarnation it may have restarted, and a restart forgets what it knew of others.
    const isSameIncarnation = before?.get(process)?.incarnation === own;
    const words = isSameIncarnation ? regression(before, claims) : undefined;
    if (words !== undefined)
      return { broken: 'monotonic views', words: `${process} told ${words}` };
    answers.set(process, { claims, at });
  }
  return undefined;
}

function regression(before: Claims, after: Claims): string | undefined {
  for (const [node, old] of before) {
    const now = after.get(node);
    if (ageOf(now) < ageOf(old)) return `that ${wordsOf(old)}, and then that ${wordsOf(now)}`;
  }
  return undefined;
}

function ageOf(claim: Claim | undefined): number {
  if (claim === undefined) return -1;
  return claim.incarnation * statuses.length + statuses.indexOf(claim.status);
}

function wordsOf(claim: Claim | undefined): string {
  if (claim === undefined) return 'it knows nothing of it';
  return `${claim.node} ${claim.incarnation} is ${claim.status}`;
}
