/**
 * A wrapped method always returns a promise, even if the target is synchronous. The code may have
 * failed only for that reason, as in `if (client.isClosed())`. To find out, the requests that the
 * code never awaited take effect after the run, and their targets' results are examined.
 */
import { unknown } from '../finding.ts';
import type { Hooks } from './hooks.ts';
import type { Requests, RunParts } from './requests.ts';

/** The recording must be closed. */
export async function examineRequests(
  { recording, scheduler }: RunParts,
  requests: Requests,
  hooks: Hooks,
): Promise<void> {
  const { unawaited } = requests;
  const hasUnexaminedRequest = (): boolean =>
    requests.suspects > 0 ||
    (recording.isDetailed && unawaited.some(({ isPerformed }) => !isPerformed));
  if (hasUnexaminedRequest()) await scheduler.play(hooks.calmStage(() => !hasUnexaminedRequest()));
  const request = unawaited.find(({ isSynchronous }) => isSynchronous);
  if (request === undefined) return;
  const { name, where } = request;
  const text = `${name} returns a value at once, but through env.wrap the code got a promise${where ? `, at ${where}` : ''}, and never awaited it. Keep a synchronous method out of env.wrap, or declare it async.`;
  recording.remarks.push(text);
  recording.suspicion ??= unknown('not scheduled', 'not-scheduled', text);
}
