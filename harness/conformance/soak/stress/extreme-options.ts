/**
 * The condition `extreme options`: a number at zero, below zero or out of order is refused by name,
 * or the protocol works. Only a value that is accepted costs a run, of a few calls. NaN must be
 * refused: it fails every comparison, so it switches a limit off without a sign in so short a run.
 */
import { ProgramError } from '../../../simulation/program-error.ts';
import { checkObject } from '../history-check.ts';
import type { Plan } from '../plan.ts';
import { RunStopped, Session } from '../session.ts';
import { SoakError } from '../soak-error.ts';
import { waitTicks } from './episode.ts';
import { isDuration, isRecord, type Options, optionsOf } from './options.ts';
import { builderOf, planWith, whyLeftOut } from './stress-plan.ts';

interface NumericOption {
  /** The names of the fields that lead to it. */
  readonly path: readonly string[];
  readonly value: number;
  /** All options, with another value for this one. */
  readonly set: (value: unknown) => Options;
}

/** The successes that show that a cluster works, before the outage and again after it. */
const successesMin = 4;
/** More events at one moment are a busy loop. */
const simultaneousEventsMax = 5000;
/**
 * An option that is larger than another by more than this factor is taken to be unrelated to it.
 */
const relatedFactor = 32;

/** Returns false if the protocol shows no number. */
export function extremeOptions(session: Session): boolean {
  const { plan } = session;
  const { uncheckedOptions = {} } = plan.model.soak.stress ?? {};
  const { isKept } = builderOf(plan);
  const all = numbersOf(optionsOf(plan.protocol), [], (options) => options as Options);
  const tried = all.filter(
    ({ path }) => !path.some((name) => isKept(name) || Object.hasOwn(uncheckedOptions, name)),
  );
  for (const option of tried) {
    const text = firstProblem(session, option, valuesAbove(option, all, session));
    if (text !== undefined)
      session.violate(`the option ${option.path.join('.')}`, () => ({ text }));
  }
  return tried.length > 0;
}

/** The first item of a list or a map stands for all. */
function numbersOf(
  value: unknown,
  path: readonly string[],
  set: NumericOption['set'],
): readonly NumericOption[] {
  if (typeof value === 'number') return [{ path, value, set }];
  if (Array.isArray(value)) return numbersOf(value[0], path, (item) => set(value.with(0, item)));
  if (value instanceof Map) {
    const [[key, first] = []] = value;
    return numbersOf(first, path, (item) => set(new Map(value).set(key, item)));
  }
  return Object.entries(isRecord(value) ? value : {}).flatMap(([field, inner]) =>
    numbersOf(inner, [...path, field], (item) => set({ ...(value as Options), [field]: item })),
  );
}

/**
 * A value above each larger option of the same unit, the largest first. The longest timer stands
 * for the constants.
 */
function valuesAbove(
  option: NumericOption,
  all: readonly NumericOption[],
  { driver }: Session,
): readonly number[] {
  const isTime = ({ path }: NumericOption): boolean => path.some(isDuration);
  const peers = all.filter((other) => other !== option && isTime(other) === isTime(option));
  return [...peers.map(({ value }) => value), ...(isTime(option) ? [driver.timerTicksMax] : [])]
    .filter((value) => value >= option.value && value <= relatedFactor * Math.max(1, option.value))
    .map((value) => Math.floor(value) + 1)
    .filter(Number.isSafeInteger)
    .sort((a, b) => b - a);
}

/**
 * Of the values `above`, the first that is accepted has the most options out of order, and is the
 * only one that runs.
 */
function firstProblem(
  session: Session,
  option: NumericOption,
  above: readonly number[],
): string | undefined {
  const name = option.path.at(-1) ?? '';
  for (const value of new Set([Number.NaN, 0, -1, ...above])) {
    if (value === option.value) continue;
    const built = build(session.plan, option.set(value));
    if (typeof built === 'string') {
      if (
        built.split(/[^\p{L}\p{N}_$]+/u).includes(name) ||
        (/\W/.test(name) && built.includes(name))
      )
        continue;
      return `${value} is refused, but the error does not name ${name}: ${built}`;
    }
    if (Number.isNaN(value)) {
      // A number that is derived from other options is not read, and does not reappear.
      const shown = numbersOf(optionsOf(built.protocol), [], option.set);
      if (shown.some((one) => Number.isNaN(one.value))) return 'NaN is accepted';
      continue;
    }
    const problem = trial(session, built, Math.max(1, value / Math.max(1, option.value)));
    if (problem !== undefined)
      return `${value} is accepted in place of ${option.value}, but ${problem}`;
    if (value > 0) break;
  }
  return undefined;
}

/** The plan for these options, or the message with which the protocol refuses them. */
function build(plan: Plan, options: Options): Plan | string {
  try {
    const built = planWith(plan, options);
    for (const node of built.protocol.nodes) built.protocol.program(node);
    return built;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/**
 * Why the cluster does not work, if it does not. It may be slower by the factor by which the option
 * has grown.
 */
function trial(parent: Session, plan: Plan, factor: number): string | undefined {
  let moment = 0;
  let events = 0;
  const session: Session = new Session(plan, {
    onEvent(_, at) {
      [moment, events] = [at, at === moment ? events + 1 : 0];
      if (events > simultaneousEventsMax)
        throw new SoakError(`it is a busy loop: ${session.commonestStep()}`);
    },
  });
  try {
    const problem = serviceProblem(session, Math.ceil(waitTicks(plan) * Math.max(1, factor / 4)));
    parent.isExhausted ||= session.isExhausted;
    if (session.isExhausted) throw new RunStopped();
    return problem;
  } catch (error) {
    if (error instanceof ProgramError || error instanceof SoakError) return error.message;
    throw error;
  } finally {
    parent.trialEvents += session.driver.events;
  }
}

function serviceProblem(session: Session, ticks: number): string | undefined {
  const { plan, meter, driver } = session;
  const serves = (): boolean => {
    for (let done = 0; done < successesMin; done++) {
      session.advanceUntil(() => meter.phase.successes > done, ticks);
      if (meter.phase.successes <= done) return false;
    }
    return true;
  };
  session.start();
  if (!serves()) return `no call succeeds for ${ticks} ticks`;
  if (whyLeftOut(plan.model, 'far behind') === undefined) {
    meter.begin('lasting fault');
    driver.network.partition(plan.protocol.nodes, plan.protocol.nodes);
    session.advance(Math.ceil(plan.ticks / 16));
    driver.network.heal();
    meter.begin('recovery');
    if (!serves()) return `no call succeeds for ${ticks} ticks after a short outage of the network`;
  }
  const isWrong = checkObject(plan, driver.world())?.verdict === 'violation';
  return isWrong ? 'the history is not linearizable' : undefined;
}
