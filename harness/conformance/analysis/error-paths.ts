/**
 * Error paths: takes a history without faults, and repeats it once for each message with that
 * message lost, and once for each disk operation with that operation failing. Every repetition gets
 * all the checks of replay.
 */
import fc from 'fast-check';
import type { Effect } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';
import type { Event } from '../../simulation/event.ts';
import type { Fault } from '../../simulation/fault.ts';
import type { Spec } from '../../tla/spec.ts';
import type { ReportOptions } from '../explain/failure.ts';
import { shrinkAndReport } from '../explain/shrink-and-report.ts';
import type { Model } from '../model/model.ts';
import { Coverage } from '../replay/coverage.ts';
import { plans } from '../replay/plan.ts';
import { play } from '../replay/play.ts';
import type { Failure, OnProgress } from '../result/result.ts';
import { type Run, startRun, unchecked } from '../run/run.ts';
import { type Stage, stageOf } from '../run/stage.ts';

/** The results for one kind of fault, such as `lose Commit` or `fail sync`. */
export interface ErrorPath {
  readonly name: string;
  readonly tried: number;
  /** The runs in which more calls failed, or had an unknown outcome, than without the fault. */
  readonly seenByClients: number;
  readonly violations: number;
  /** The runs that a checker could not decide. */
  readonly unknown: number;
  /**
   * The faults that the model excludes: a loss on a reliable link, or a disk error that it does not
   * list.
   */
  readonly excluded: number;
}

export interface ErrorPaths {
  /** The length of the history without faults. */
  readonly events: number;
  readonly paths: readonly ErrorPath[];
  /** The first violation, shrunk. */
  readonly failure?: Failure;
}

interface Injection {
  readonly name: string;
  readonly isModelled: boolean;
  /** The events that replace the step. The first is the fault. */
  readonly events: readonly Event[];
}

/** The number of histories among which the most varied one is chosen. */
const candidates = 24;
const diskEffects: readonly Effect['kind'][] = ['persist', 'write', 'truncate', 'rename', 'remove'];

export function analyzeErrorPaths(
  model: Model,
  spec: Spec,
  options: ReportOptions & { readonly seed: number; readonly onProgress?: OnProgress | undefined },
): ErrorPaths {
  const stage = stageOf(model, spec);
  const steps = mostVariedHistory(stage, options.seed);
  const events = steps.map(({ event }) => event);
  const healthy = runWith(stage, events, [], []) as Run;
  let failing = healthy.found === undefined ? undefined : healthy;
  const paths = new Map<string, { -readonly [K in keyof ErrorPath]: ErrorPath[K] }>();
  for (const [at, step] of healthy.found === undefined ? steps.entries() : []) {
    options.onProgress?.({ done: at, total: steps.length, unit: 'steps' });
    for (const { name, isModelled, events: fault } of injectionsAt(model, step)) {
      const empty = { name, tried: 0, seenByClients: 0, violations: 0, unknown: 0, excluded: 0 };
      const path = paths.get(name) ?? empty;
      paths.set(name, path);
      const run = isModelled && runWith(stage, events.slice(0, at), fault, events.slice(at + 1));
      if (!run) {
        path.excluded += 1;
        continue;
      }
      path.tried += 1;
      if (errorsOf(run) > errorsOf(healthy)) path.seenByClients += 1;
      if (run.unjudged !== undefined) path.unknown += 1;
      if (run.found === undefined) continue;
      path.violations += 1;
      failing ??= run;
    }
  }
  return {
    events: events.length,
    paths: [...paths.values()].sort((a, b) => (a.name < b.name ? -1 : 1)),
    ...(failing && { failure: shrinkAndReport(stage.session, stage.checks, failing, options) }),
  };
}

/**
 * The history with the most kinds of messages and disk operations, up to its last completed call.
 */
function mostVariedHistory({ session, checks }: Stage, seed: number): readonly Applied[] {
  const { model } = checks;
  const coverage = new Coverage();
  const drawn = fc.sample(plans(session.scope, model.replay.eventsMax), {
    seed,
    numRuns: candidates,
  });
  const histories = drawn.map((plan) => {
    const faultless = { plan: { ...plan, faults: [] }, coverage };
    const { steps, chosen } = play(session, unchecked(checks), faultless, true);
    const last = steps.findLastIndex(({ effects }) => effects.some(isCompletion));
    const kept = steps.slice(0, Math.max(chosen, last + 1));
    const names = kept.flatMap((step) => injectionsAt(model, step).map(({ name }) => name));
    const calls = kept.flatMap(({ effects }) => effects.filter(isCompletion)).length;
    return { kept, kinds: new Set(names).size, calls };
  });
  return histories.sort((a, b) => b.kinds - a.kinds || b.calls - a.calls)[0]?.kept ?? [];
}

const isCompletion = ({ kind }: Effect): boolean => kind === 'complete';

/**
 * A failed sync is reported to the program. Any other disk error stops the node at that effect, as
 * in the runtime.
 */
function injectionsAt({ replay }: Model, { event, node, effects }: Applied): readonly Injection[] {
  const has = (fault: Fault): boolean => replay.faults.includes(fault);
  const mayStop =
    has('crash in the middle of a step') && replay.crashable?.includes(node) !== false;
  const found = effects.flatMap((effect, crashAfter): Injection[] => {
    if (!diskEffects.includes(effect.kind)) return [];
    const events = [{ ...event, crashAfter } as Event, { type: 'restart', node } as const];
    return [{ name: `fail ${describe(effect)}`, isModelled: mayStop, events }];
  });
  if (event.type === 'deliver') {
    const { message } = event;
    const events = [{ type: 'drop', message } as const];
    found.push({ name: `lose ${message.type}`, isModelled: has('loss'), events });
  }
  if (event.type === 'sync') {
    const events = [{ ...event, outcome: 'io error' } as const, { type: 'restart', node } as const];
    found.push({ name: 'fail sync', isModelled: has('failed sync'), events });
  }
  return found;
}

function describe(effect: Effect): string {
  const record = effect.kind === 'persist' ? effect.record : undefined;
  const type = (record as { readonly type?: unknown } | null | undefined)?.type;
  return typeof type === 'string' ? `persist ${type}` : effect.kind;
}

/**
 * Later events that the fault has disabled are skipped. Undefined if the fault itself cannot
 * happen.
 */
function runWith(
  { session, checks }: Stage,
  before: readonly Event[],
  [fault, ...recovery]: readonly Event[],
  after: readonly Event[],
): Run | undefined {
  const run = startRun(session, checks);
  const take = (event: Event): boolean => run.found !== undefined || run.take(event);
  for (const event of before) take(event);
  if (fault !== undefined && !take(fault)) return undefined;
  for (const event of [...recovery, ...after]) take(event);
  return run.finish(true);
}

function errorsOf({ world }: Run): number {
  return world.history.filter(({ outcome }) => outcome?.type !== 'ok').length;
}
