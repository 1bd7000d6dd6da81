/**
 * Lets the loads of a specification share their JavaScript functions, so that V8 optimizes them
 * once. Each part of a verification loads the specification again. Replay also loads a variant for
 * nearly every drawn setting, and uses it for one history: too short for V8 to repay the
 * compilation. The search of `check` does not share, because V8 treats the captured values of a
 * function as constants only while it has a single closure.
 */
import { type Vocabulary, vocabularyInUse } from '../values/intern.ts';

const sharing = new WeakSet<Vocabulary>();

/** The programs that are compiled in this vocabulary from now on share their code. */
export function shareCodeIn(vocabulary: Vocabulary): void {
  sharing.add(vocabulary);
}

/** The programs that `use` compiles in this vocabulary get code of their own. */
export function withOwnCode<T>(vocabulary: Vocabulary, use: () => T): T {
  const wasSharing = sharing.delete(vocabulary);
  try {
    return use();
  } finally {
    if (wasSharing) sharing.add(vocabulary);
  }
}

export function sharesCode(): boolean {
  return sharing.has(vocabularyInUse());
}

const functions = new Map<string, ReturnType<FunctionConstructor>>();
/** The cache is cleared when its sources have this many characters. */
const sizeMax = 1 << 24;
let size = 0;

/** `new Function`. The function must keep no state between its calls. */
export function functionOf(parameters: string, body: string): ReturnType<FunctionConstructor> {
  if (!sharesCode()) return new Function(parameters, body);
  const renamed = withLocalsInOrder(body);
  const key = `${parameters}\n${renamed}`;
  let made = functions.get(key);
  if (made !== undefined) return made;
  made = new Function(parameters, renamed);
  size += key.length;
  if (size > sizeMax) {
    functions.clear();
    size = key.length;
  }
  functions.set(key, made);
  return made;
}

/** Locals are named by a counter of the process, so each load of a module has other names. */
function withLocalsInOrder(body: string): string {
  const names = new Map<string, string>();
  return body.replace(/\bv\d+\b/g, (name) => {
    if (!names.has(name)) names.set(name, `v${names.size}`);
    return names.get(name) as string;
  });
}
