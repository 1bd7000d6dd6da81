/**
 * Turns the counts of a phase into the figures that the bounds limit, each with its explanation.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Growth } from '../model/soak-scope.ts';
import { frequentMessages, grownParts, rounded, stuckNodes } from './explain.ts';
import type { Phase, Wait } from './meter.ts';
import { type BoundName, isWaiver, limitOf } from './plan.ts';
import type { Session } from './session.ts';
import { type Sizes, sizesOf } from './sizes.ts';

/** Whether waits are bounded for each client, or only for the cluster as a whole. */
export function isFair({ plan }: Session): boolean {
  return limitOf(plan, 'starvationTicks') !== undefined;
}

/** What the report shows of clients that wait. */
export function stuck(session: Session, clients: readonly NodeId[]): readonly string[] {
  return [
    ...stuckNodes(session.driver, clients),
    ...frequentMessages([session.meter.phase], 'messages'),
    ...session.lastSteps(clients.length === 1 ? clients[0] : undefined),
  ];
}

/** The longest wait of the current phase: of any one client, or of all together. */
export function longestWait({ meter }: Session, ofEachClient: boolean): Wait {
  meter.closeWaits();
  const { longestOwnWait: own, longestCommonWait: common } = meter.phase;
  return ofEachClient && own.ticks > common.ticks ? own : common;
}

export function measureWait(
  session: Session,
  name: BoundName,
  wait: Wait & { readonly when: string; readonly limit?: number | undefined },
): void {
  const { ticks, client, when, limit } = wait;
  const explain = () => ({
    text: `${client === undefined ? 'there was' : `${client} had`} no success for ${rounded(ticks)} ticks ${when}`,
    details: stuck(session, client === undefined ? [...session.meter.waiting.keys()] : [client]),
  });
  session.measure(name, ticks, explain, limit);
}

export function measureErrors(
  session: Session,
  name: BoundName,
  { errors, ended, when }: Pick<Phase, 'errors' | 'ended'> & { readonly when: string },
): void {
  if (ended === 0) return;
  session.measure(name, errors / ended, () => ({
    text: `${errors} of ${ended} calls ended in an error ${when}`,
    details: stuck(session, [...session.meter.waiting.keys()]),
  }));
}

/**
 * Messages and bytes for each success. `fault`: the name of the lasting fault, if there was one.
 */
export function measureCost(session: Session, phases: readonly Phase[], fault?: string): void {
  const sum = (field: 'messages' | 'bytes' | 'successes'): number =>
    phases.reduce((total, phase) => total + phase[field], 0);
  const successes = sum('successes');
  for (const unit of ['messages', 'bytes'] as const) {
    const name = `${unit}PerOperation${fault === undefined ? '' : 'WithFault'}` as const;
    session.measure(name, sum(unit) / Math.max(1, successes), () => ({
      text: `${sum(unit)} ${unit} for ${successes} successes ${fault === undefined ? 'without faults' : `during and after "${fault}"`}`,
      details: frequentMessages(phases, unit),
    }));
  }
}

export function measureRate(session: Session, name: BoundName, when: string): void {
  const { phase } = session.meter;
  const ticks = Math.max(1, session.now - phase.from);
  session.measure(name, phase.messages / ticks, () => ({
    text: `${phase.messages} messages in ${rounded(ticks)} ticks ${when}`,
    details: [...frequentMessages([phase], 'messages'), ...stuckNodes(session.driver, [])],
  }));
}

const growthBounds = ['stateGrowth', 'diskGrowth'] as const;

export type SizeSample = Readonly<Record<(typeof growthBounds)[number], Sizes>>;

function growthOf({ plan }: Session, name: BoundName): Partial<Growth> {
  const bound = plan.bounds.get(name);
  return typeof bound === 'object' && !isWaiver(bound) ? bound : {};
}

export function sizesIn(session: Session, name: keyof SizeSample): Sizes {
  return sizesOf(name, session.driver.machines.values(), growthOf(session, name).except);
}

/**
 * Compares the smallest late size with the largest early one, so a log that is cut from time to
 * time does not count.
 */
export function measureGrowth(
  session: Session,
  early: readonly SizeSample[],
  late: readonly SizeSample[],
): void {
  for (const name of growthBounds) {
    const sorted = (samples: readonly SizeSample[]): readonly Sizes[] =>
      samples.map((sample) => sample[name]).sort((a, b) => a.bytes - b.bytes);
    const before = sorted(early).at(-1);
    const after = sorted(late)[0];
    if (before === undefined || after === undefined) continue;
    const { slackBytes = 200 } = growthOf(session, name);
    session.measure(name, after.bytes / Math.max(1, before.bytes + slackBytes), () => ({
      text: `from at most ${before.bytes} bytes in the first calm phase to at least ${after.bytes} in the last`,
      details: grownParts(before, after),
    }));
  }
}
