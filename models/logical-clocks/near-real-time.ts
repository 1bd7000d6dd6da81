/**
 * Hybrid clocks, checked at each event against the earlier readings of its process's physical
 * clock.
 */
import type { Applied, ConditionVerdict, FinishedRun } from 'lockstep/model';
import { type HybridTime, isEarlier } from '../../impl/logical-clocks/hybrid-clock.ts';
import type { ProcessEvent, ProcessInput } from '../../impl/logical-clocks/message.ts';

type Violation = Extract<ConditionVerdict, { verdict: 'violation' }>;

interface Clocks {
  /** The last reading; none after a restart. */
  readonly now?: number | undefined;
  /** The latest time that it has ever shown. */
  readonly latest: number;
  readonly hybrid: HybridTime;
}

const none: Clocks = { latest: 0, hybrid: { time: 0, count: 0 } };

export function hybridClockViolation(
  { steps }: FinishedRun,
  driftMax: number,
): Violation | undefined {
  const clocks = new Map<string, Clocks>();
  const shown = new Set([0]);
  for (const step of steps) {
    const { node, effects, after } = step;
    const before = clocks.get(node) ?? none;
    const now = reading(step);
    if (now !== undefined) shown.add(now);
    let known: Clocks =
      now === undefined ? before : { ...before, now, latest: Math.max(before.latest, now) };
    for (const effect of effects) {
      if (effect.kind !== 'persist') continue;
      const event = effect.record as ProcessEvent;
      const isShown = shown.has(event.stamp.hybrid.time);
      const broken = isShown
        ? violationOf(event, known, driftMax)
        : 'a time that a clock has shown';
      if (broken !== undefined) {
        const { time, count } = event.stamp.hybrid;
        const words = `the clock of ${node} shows ${known.now}, and its hybrid clock ${time}.${count}`;
        return { verdict: 'violation', broken, words };
      }
      known = { ...known, hybrid: event.stamp.hybrid };
    }
    clocks.set(node, after.nodes.get(node)?.up === true ? known : { ...known, now: undefined });
  }
  return undefined;
}

function violationOf(event: ProcessEvent, { now, latest, hybrid }: Clocks, driftMax: number) {
  const next = event.stamp.hybrid;
  if (!isEarlier(hybrid, next)) return 'a hybrid clock that never goes back';
  if (next.time > latest + driftMax) return 'a hybrid clock that stays near to real time';
  // Each count was one event after another.
  if (next.count > event.stamp.time) return 'a hybrid clock that counts events';
  if (now === undefined) return undefined;
  if (next.time < now) return 'a hybrid clock that is never behind at an event';
  if (event.type !== 'take') return undefined;
  const heard = event.letter.stamp.hybrid;
  const isWithinSkew = heard.time <= now + driftMax;
  return isWithinSkew && !isEarlier(heard, next) ? 'the order of hybrid clocks' : undefined;
}

function reading({ event }: Applied): number | undefined {
  const input = event.type === 'input' ? (event.input as ProcessInput) : undefined;
  return input?.type === 'time' ? input.now : undefined;
}
