/**
 * Catches what would end the process during a race. The suite needs the process, and so does the
 * confirmation. Neither the application's handlers nor those of a test runner see the error.
 */
import { inspect } from 'node:util';
import { placesOfError } from './source-lines.ts';
import { isRaceRunning, undelivered } from './strays.ts';
import { current, patch, type Work, works } from './work.ts';

const events = ['uncaughtException', 'unhandledRejection', 'uncaughtExceptionMonitor'];

function charge(work: Work, error: unknown): void {
  // The first request has done the same, and the process has survived it.
  if (work.originalHadUncaughtError) return;
  const { name, message } = Object(error);
  const text = typeof message === 'string' ? `${name}: ${message}` : inspect(error);
  work.crash ??= { message: text, places: placesOfError(error) };
  work.onCrash?.();
}

/** Returns whether the error belongs to a race. */
function takes(error: unknown): boolean {
  const work = current.getStore();
  if (!isRaceRunning() || (work && undelivered.has(work) && !work.isAnswered)) {
    for (const open of undelivered.keys()) open.originalHadUncaughtError = true;
    return false;
  }
  const isKnown = work?.isRepetition && works.has(work.id);
  for (const one of isKnown ? [work] : works.values()) if (one.onCrash) charge(one, error);
  return true;
}

export function catchCrashes(): void {
  patch(
    process,
    'emit',
    (emit) =>
      function (event, ...args) {
        return (events.includes(event) && takes(args[0])) || emit.call(this, event, ...args);
      },
  );
  for (const name of ['exit', 'abort'])
    patch(process, name, (end) => (...args) => {
      const work = current.getStore();
      if (!work?.isRepetition || !isRaceRunning()) return end.apply(process, args);
      const error = new Error(`process.${name}(${args.join()}) was called`);
      charge(work, error);
      throw error;
    });
}
