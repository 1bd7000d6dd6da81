/**
 * Notices clocks that have left their bound. After commit wait, no clock within its bound can be
 * behind a stored commit. One that was set back is, and reads at its timestamps would miss that
 * commit. So the shard refuses until the clock has caught up.
 */
import { type Context, type Leader, trueTime } from './leader.ts';

/**
 * A read may have closed a timestamp ahead of a correct clock, and a commit waits for that. It is
 * refused beyond this wait.
 */
const commitWaitTicksMax = 3_000;

/**
 * Whether the shard's timestamps are ahead of the clock. A server without a synchronized clock can
 * only suspect that from its wall clock. It then leaves the request unanswered, which is always
 * safe.
 */
export function clockFault(
  context: Context,
  leader: Leader | null,
  access: 'read' | 'write',
): 'certain' | 'suspected' | undefined {
  const { state, now, settings } = context;
  const time = leader === null ? undefined : trueTime(context, leader);
  const latest = time?.latest ?? now.wall + settings.clock.errorTicks;
  const waitsTooLong = access === 'write' && state.closed > latest + commitWaitTicksMax;
  if (state.versions.newest <= latest && !waitsTooLong) return undefined;
  return time === undefined ? 'suspected' : 'certain';
}
