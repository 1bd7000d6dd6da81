/**
 * Catches the uncaught errors and the exits that would end the process during a race, and records
 * them as crashes of the repetitions. The process must live on, because the suite needs it, and
 * because a crash is confirmed by further runs. Neither the application's handlers nor a test
 * runner's handlers see such an error.
 */
import timers from 'node:timers';
import { inspect } from 'node:util';
import { isLogging } from './memory/undo-log.ts';
import { now } from './pause.ts';
import { placesOfError } from './source-lines.ts';
import { isCutOff, isRaceRunning, undelivered } from './strays.ts';
import { current, patch, refusalText, type Work, works } from './work.ts';

const uncaughtErrorEvents = ['uncaughtException', 'unhandledRejection', 'uncaughtExceptionMonitor'];
const silenceMillis = 10_000;
/** The real function, which is saved at the start because a test may replace it. */
const { setInterval } = timers;
let isExitDue = false;
let lastRequestAt = 0;

export function noteRequest(): void {
  lastRequestAt = now();
}

/** Whether the work is a request of the suite that the application has yet to answer. */
const isUnansweredOriginal = (work: Work | undefined): boolean =>
  work !== undefined && undelivered.has(work) && !work.isAnswered;

/**
 * Whether an error that is thrown in this work counts as an effect of a race. Changes are also
 * logged while a late repetition runs, whose error may have lost its work on the way.
 */
const isCausedByRace = (thrower: Work | undefined): boolean =>
  (isRaceRunning() || isLogging()) && !isUnansweredOriginal(thrower);

/**
 * The repetitions that are blamed for an error which is thrown in this work. An error may come from
 * outside any request, or from a repetition whose run is over. The agent then cannot tell which
 * repetition has caused it, so all current repetitions are blamed.
 */
function repetitionsToBlame(thrower: Work | undefined): readonly Work[] {
  const isCurrentRepetition = thrower?.isRepetition && works.has(thrower.id);
  const suspects = isCurrentRepetition ? [thrower] : [...works.values()];
  // Only a repetition that has been sent has `onCrash`.
  return suspects.filter(({ onCrash }) => onCrash !== undefined);
}

/** Keeps the first error as the repetition's crash, and ends the wait for its answer. */
function recordCrash(repetition: Work, error: unknown): void {
  // The original request had an uncaught error too, and the process has survived it.
  if (repetition.originalHadUncaughtError) return;
  const { name, message } = Object(error);
  const text = typeof message === 'string' ? `${name}: ${message}` : inspect(error);
  repetition.crash ??= { message: text, places: placesOfError(error) };
  repetition.onCrash?.();
}

/** If the error has ended the suite's own code, its server would keep running for ever. */
function exitAfterSilence(error: unknown): void {
  if (isExitDue) return;
  isExitDue = true;
  setInterval(() => {
    if (now() - lastRequestAt < silenceMillis) return;
    console.error(error);
    process.exit(1);
  }, silenceMillis).unref();
}

/** Keeps a race's uncaught errors from the process's listeners. Other errors go on as usual. */
function interceptUncaughtErrors(): void {
  patch(
    process,
    'emit',
    (emit) =>
      function (event, ...args) {
        if (!uncaughtErrorEvents.includes(event)) return emit.call(this, event, ...args);
        const thrower = current.getStore();
        if (isCausedByRace(thrower)) {
          for (const repetition of repetitionsToBlame(thrower)) recordCrash(repetition, args[0]);
          // This tells Node that a listener has handled the error.
          return true;
        }
        // The agent has caused this error, by a rollback or by refusing a call after the race.
        const isRefusal = String(args[0]?.message).includes(refusalText);
        if (isRefusal && isCutOff()) exitAfterSilence(args[0]);
        if (thrower?.isRepetition || isRefusal) return true;
        for (const original of undelivered.keys()) original.originalHadUncaughtError = true;
        return emit.call(this, event, ...args);
      },
  );
}

/** Makes `process.exit` and `process.abort` throw if a repetition calls them during a race. */
function interceptExits(): void {
  for (const name of ['exit', 'abort'])
    patch(process, name, (endProcess) => (...args) => {
      const work = current.getStore();
      if (!work?.isRepetition || !isRaceRunning()) return endProcess.apply(process, args);
      const error = new Error(`process.${name}(${args.join()}) was called`);
      recordCrash(work, error);
      throw error;
    });
}

export function catchCrashes(): void {
  interceptUncaughtErrors();
  interceptExits();
}
