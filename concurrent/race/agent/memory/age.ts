/**
 * Tells the objects that a run of repetitions has made from those that were there before it. V8
 * makes each object in its young generation, and moves it out after two minor collections. So two
 * collections before the run leave no older object there. A new object may be moved out too, but
 * seldom before its first use.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const collectionsMax = 8;

let collect: ((options: { type: 'minor' }) => void) | undefined;
let isYoung: (object: object) => boolean;

/** Evaluates code that needs a flag of V8. The suite's own code does not get that flag. */
function evaluateWith<T>(flag: string, code: string): T {
  setFlagsFromString(`--${flag}`);
  try {
    return runInNewContext(code);
  } finally {
    setFlagsFromString(`--no-${flag}`);
  }
}

/** Must be called before each race, because V8 may discard the code of an unused function. */
export function prepareAging(): void {
  collect ??= globalThis.gc ?? evaluateWith('expose-gc', 'gc');
  // The call makes V8 compile the function while the flag is set.
  const code = 'const isYoung = (object) => %InYoungGeneration(object); isYoung({}); isYoung';
  isYoung = evaluateWith('allow-natives-syntax', code);
}

/** Must be called before each run. */
export function ageObjects(): void {
  const newest = {};
  for (let count = 0; count < collectionsMax && isYoung(newest); count++)
    collect!({ type: 'minor' });
}

export const isOld = (object: object): boolean => !isYoung(object);
