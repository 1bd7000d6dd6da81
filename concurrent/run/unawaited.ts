/**
 * The code may have failed only because a wrapped method gave it a promise, as in
 * `if (client.isClosed())`. The effects of its requests show that.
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
  const isOpen = (): boolean =>
    requests.suspects > 0 ||
    (recording.isDetailed && unawaited.some(({ isPerformed }) => !isPerformed));
  if (isOpen()) await scheduler.play(hooks.calmStage(() => !isOpen()));
  const request = unawaited.find(({ isSynchronous }) => isSynchronous);
  if (request === undefined) return;
  const { name, where } = request;
  const text = `${name} returns a value at once, but through env.wrap the code got a promise${where ? `, at ${where}` : ''}, and never awaited it. Keep a synchronous method out of env.wrap, or declare it async.`;
  recording.remarks.push(text);
  recording.suspicion ??= unknown('not scheduled', 'not-scheduled', text);
}
