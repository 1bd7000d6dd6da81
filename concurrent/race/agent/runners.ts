/** Gives a test runner one worker, and hides the races from its timeouts and its mocks. */
import { Console } from 'node:console';
import { realpathSync } from 'node:fs';
import Module, { createRequire } from 'node:module';
import { isMainThread } from 'node:worker_threads';
import { heldMillis } from './pause.ts';
import { isRepeating, type Method, patch } from './work.ts';

/**
 * The flags that are added for each runner's script, unless an argument already matches `given`.
 */
const flags: readonly (readonly [script: RegExp, given: RegExp, flag: string])[] = [
  [/\/jest(-cli)?\/bin\/jest\.js$/, /^(-i|-w|--run-?in-?band|--max-?workers)/i, '--runInBand'],
  [/\/vitest\/vitest\.mjs$/, /file-?parallelism/i, '--no-file-parallelism'],
  [/\/vitest\/vitest\.mjs$/, /^--test-?timeout/i, '--testTimeout=300000'],
  [/\/vitest\/vitest\.mjs$/, /^--hook-?timeout/i, '--hookTimeout=300000'],
];

/**
 * Adds the held time to Mocha's timeouts. Stopping its timer is not enough, because Mocha also
 * compares a test's duration with the timeout after the test has ended.
 */
function extendMocha(script: string): void {
  const root = /^.*\/node_modules\/mocha\//.exec(script)?.[0];
  if (root === undefined) return;
  const { prototype } = createRequire(script)(`${root}lib/runnable`);
  /** For each test or hook: the value of `heldMillis` when it began. */
  const heldAtStart = new WeakMap<object, number>();
  patch(
    prototype,
    'run',
    (run) =>
      function (...args) {
        heldAtStart.set(this, heldMillis());
        return run.apply(this, args);
      },
  );
  patch(
    prototype,
    'timeout',
    (timeout) =>
      function (...args) {
        const value = timeout.apply(this, args);
        // Without an argument, the method is a getter. A timeout of 0 is switched off.
        const readsActiveTimeout = args.length === 0 && value > 0 && heldAtStart.has(this);
        return readsActiveTimeout
          ? value + Math.ceil(heldMillis() - heldAtStart.get(this)!)
          : value;
      },
  );
}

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

/** Makes a property give `standIn` of its value to repetitions, and the value to all others. */
function replaceInRepetitions(
  object: object,
  name: string,
  standIn: (list: readonly unknown[]) => unknown[],
): void {
  let list = Reflect.get(object, name);
  Object.defineProperty(object, name, {
    get: () => (isRepeating() ? standIn(list) : list),
    set(value) {
      list = value;
    },
  });
}

/** The mocks of Vitest that are not yet hidden, each with its configuration. */
const newVitestMocks: (readonly [mock: { readonly mock?: object }, config: object])[] = [];

/**
 * Collects the mocks of Vitest 4 and later. Their module cannot be patched, because it is an ES
 * module. But it puts each mock into a WeakMap, with the mock's configuration.
 */
function watchVitestMocks(): void {
  patch(
    WeakMap.prototype,
    'set',
    (set) =>
      function (key, value) {
        const isMock =
          typeof key === 'function' && Object.hasOwn(Object(value), 'onceMockImplementations');
        if (isMock) newVitestMocks.push([key, value]);
        return set.call(this, key, value);
      },
  );
}

/** Does for Vitest what `hideCallsFromJest` does. It must be called before each repetition. */
export function hideCallsFromVitest(): void {
  for (const [{ mock: state = {} }, config] of newVitestMocks.splice(0)) {
    replaceInRepetitions(config, 'onceMockImplementations', (list) => [...list]);
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(state)))
      if (Array.isArray(value)) replaceInRepetitions(state, name, () => []);
  }
}

/** Wraps the function in which Sinon's spies and stubs count calls, so that repetitions skip it. */
const hiddenFromSinon = (invoke: Method): Method =>
  function (behaviour, self, args) {
    return isRepeating() ? behaviour.apply(self, args) : invoke.call(this, behaviour, self, args);
  };

/**
 * Makes a console's method do nothing in a repetition. Jest's consoles count stack frames to find
 * their caller, so a wrapper would shift the line that they print. A getter adds no frame. The
 * setter is needed because Jest assigns another method to each console when its test file has
 * ended.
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

/** Silences Jest's consoles, which collect their lines and print them outside the repetition. */
function hideLogsFromJest(consoles: Record<string, { prototype: object } | undefined>): void {
  for (const kind of ['BufferedConsole', 'CustomConsole'])
    for (const name of ['_log', '_logError']) {
      const { prototype = {} } = consoles[kind] ?? {};
      if (name in prototype) silenceInRepetitions(prototype, name);
    }
}

/** Silences Node's console class, since Vitest's console sends each line to another process. */
function hideLogsFromVitest(): void {
  const write = Object.getOwnPropertySymbols(Console.prototype).find(
    ({ description }) => description === 'kWriteToConsole',
  );
  if (write !== undefined) silenceInRepetitions(Console.prototype, write);
}

function patchMocksAndConsolesOnLoad(): void {
  const patched = new WeakSet<object>();
  patch(Module, '_load', (load) => (name, parent, ...rest) => {
    const loaded = load.call(Module, name, parent, ...rest);
    const isOfSinon = /^\.\/proxy-invoke(\.js)?$/.test(name) && /\bsinon\b/.test(parent?.filename);
    if (isOfSinon && typeof loaded === 'function') return hiddenFromSinon(loaded);
    if (name === '@jest/console' && !patched.has(loaded)) {
      patched.add(loaded);
      hideLogsFromJest(loaded);
    }
    const prototype = name === 'jest-mock' ? loaded.ModuleMocker?.prototype : undefined;
    const hasExpectedMethods = prototype?._ensureMockConfig && prototype._defaultMockState;
    if (hasExpectedMethods && !patched.has(prototype)) {
      patched.add(prototype);
      hideCallsFromJest(prototype);
    }
    return loaded;
  });
}

export function adjustRunner(): void {
  patchMocksAndConsolesOnLoad();
  hideLogsFromVitest();
  if (process.env.VITEST) watchVitestMocks();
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
