/** Gives a test runner one worker, and hides the races from its timeouts and its mocks. */
import { Console } from 'node:console';
import { realpathSync } from 'node:fs';
import Module, { createRequire } from 'node:module';
import { isMainThread } from 'node:worker_threads';
import { heldMillis } from './pause.ts';
import { current, type Method, patch } from './work.ts';

/** Each flag is added unless the command line matches its pattern. */
const flags: readonly (readonly [script: RegExp, given: RegExp, flag: string])[] = [
  [/\/jest(-cli)?\/bin\/jest\.js$/, /^(-i|-w|--run-?in-?band|--max-?workers)/i, '--runInBand'],
  [/\/vitest\/vitest\.mjs$/, /file-?parallelism/i, '--no-file-parallelism'],
  [/\/vitest\/vitest\.mjs$/, /^--test-?timeout/i, '--testTimeout=300000'],
  [/\/vitest\/vitest\.mjs$/, /^--hook-?timeout/i, '--hookTimeout=300000'],
];

/** Mocha also compares the duration of a test with its timeout after the test has ended. */
function extendMocha(script: string): void {
  const root = /^.*\/node_modules\/mocha\//.exec(script)?.[0];
  if (root === undefined) return;
  patch(
    createRequire(script)(`${root}lib/runnable`).prototype,
    'timeout',
    (timeout) =>
      function (...args) {
        const value = timeout.apply(this, args);
        return args.length === 0 && value > 0 ? value + Math.ceil(heldMillis()) : value;
      },
  );
}

const isRepeating = (): boolean => current.getStore()?.isRepetition === true;

/**
 * A repetition's calls go into a record that no test can see, and use up no `mockReturnValueOnce`.
 */
function hideCallsFromJest(prototype: object): void {
  patch(
    prototype,
    '_ensureMockState',
    (ensure) =>
      function (mock) {
        return isRepeating() ? this._defaultMockState() : ensure.call(this, mock);
      },
  );
  patch(
    prototype,
    '_ensureMockConfig',
    (ensure) =>
      function (mock) {
        const config = ensure.call(this, mock);
        return isRepeating()
          ? { ...config, specificMockImpls: [...config.specificMockImpls] }
          : config;
      },
  );
}

/** Every spy and stub of Sinon counts its calls in this function. */
const hiddenFromSinon = (invoke: Method): Method =>
  function (behaviour, self, args) {
    return isRepeating() ? behaviour.apply(self, args) : invoke.call(this, behaviour, self, args);
  };

/**
 * Jest's consoles count stack frames to find their caller, so a wrapper would shift the line that
 * they print. A getter adds no frame. The setter is needed because Jest assigns another method to
 * each console when its test file has ended.
 */
function silenceInRepetitions(prototype: object, name: string | symbol): void {
  const log: Method = Reflect.get(prototype, name);
  Object.defineProperty(prototype, name, {
    configurable: true,
    get: (): Method => (isRepeating() ? () => {} : log),
    set(value) {
      Object.defineProperty(this, name, { value, writable: true, configurable: true });
    },
  });
}

/** Jest's consoles collect their lines, and print them when no repetition is running. */
function hideLogsFromJest(consoles: Record<string, { prototype: object } | undefined>): void {
  for (const kind of ['BufferedConsole', 'CustomConsole'])
    for (const name of ['_log', '_logError']) {
      const { prototype = {} } = consoles[kind] ?? {};
      if (name in prototype) silenceInRepetitions(prototype, name);
    }
}

/** Vitest has a console of Node's own class, whose streams send each line to another process. */
function hideLogsFromVitest(): void {
  const write = Object.getOwnPropertySymbols(Console.prototype).find(
    ({ description }) => description === 'kWriteToConsole',
  );
  if (write !== undefined) silenceInRepetitions(Console.prototype, write);
}

function hideCallsFromMocks(): void {
  const known = new WeakSet<object>();
  patch(Module, '_load', (load) => (name, parent, ...rest) => {
    const loaded = load.call(Module, name, parent, ...rest);
    const isOfSinon = /^\.\/proxy-invoke(\.js)?$/.test(name) && /\bsinon\b/.test(parent?.filename);
    if (isOfSinon && typeof loaded === 'function') return hiddenFromSinon(loaded);
    if (name === '@jest/console' && !known.has(loaded)) {
      known.add(loaded);
      hideLogsFromJest(loaded);
    }
    const prototype = name === 'jest-mock' ? loaded.ModuleMocker?.prototype : undefined;
    if (!prototype?._ensureMockConfig || !prototype._defaultMockState || known.has(prototype))
      return loaded;
    known.add(prototype);
    hideCallsFromJest(prototype);
    return loaded;
  });
}

export function adjustRunner(): void {
  hideCallsFromMocks();
  hideLogsFromVitest();
  // nyc moves the lines of the code that it measures.
  if (process.env.NYC_CONFIG) process.setSourceMapsEnabled(true);
  if (!isMainThread) return;
  try {
    const script = realpathSync(process.argv[1]!).replaceAll('\\', '/');
    for (const [runner, given, flag] of flags)
      if (runner.test(script) && !process.argv.some((word) => given.test(word)))
        process.argv.push(flag);
    if (script.endsWith('/nyc/bin/nyc.js')) process.argv.splice(2, 0, '--produce-source-map=true');
    extendMocha(script);
  } catch {
    // There is no script, or Mocha has another layout. Its timers are still paused.
  }
}
