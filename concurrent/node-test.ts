/**
 * Finds the running test of node:test, and selects it in a new process. Node has no API for the
 * first. Its option `--test-name-pattern` is not enough for the second, because Node 20 then also
 * runs the tests of that name in other suites, and the hooks of all suites. So this file uses the
 * runner's own objects, which `async_hooks` shows as resources of the type `Test`.
 */
import { realProcess } from './control/real-process.ts';

/** A server that no hook has closed must not keep the new process alive. */
const teardownMillisMax = 5000;

/** A test, a suite, or the root of the file. */
interface Task {
  readonly name: string;
  readonly parent: Task | null;
  readonly root: Task;
  readonly subtests: readonly Task[];
  readonly startTime: bigint | null;
  readonly endTime: bigint | null;
}

/** The name of a test, and the number of earlier tests that have that name in its suite. */
type Place = readonly [name: string, twins: number];

/** The test to which Node attributes the running code. After an `await`, that may be another. */
function attributedTask(): Task | undefined {
  const isLoaded = Reflect.get(realProcess, 'moduleLoadList').some((name: string) =>
    name.endsWith('test_runner/harness'),
  );
  // A hook would start the runner in a script that has only imported it.
  if (!isLoaded || !realProcess.listeners('beforeExit').some(({ name }) => name === 'exitHandler'))
    return undefined;
  let hook: { parentTest?: Task } | undefined;
  const watcher = realProcess.getBuiltinModule('node:async_hooks').createHook({
    init(_id, type, _trigger, resource) {
      if (type === 'Test') hook = resource;
    },
  });
  watcher.enable();
  try {
    realProcess.getBuiltinModule('node:test').afterEach(() => {});
  } finally {
    watcher.disable();
  }
  return hook?.parentTest;
}

const isRunning = ({ startTime, endTime }: Task): boolean => !!startTime && !endTime;

function pathOf(task: Task): readonly Place[] {
  const { name, parent } = task;
  if (parent === null) return [];
  const twins = parent.subtests.filter((other) => other.name === name).indexOf(task);
  return [...pathOf(parent), [name, twins]];
}

/** The running test with the suites around it. It is empty outside a test. */
export function runningPath(): readonly Place[] | undefined {
  const attributed = attributedTask();
  if (attributed === undefined) return undefined;
  let task = isRunning(attributed) ? attributed : attributed.root;
  for (;;) {
    const [running, other] = task.subtests.filter(isRunning);
    if (running === undefined || other !== undefined) return pathOf(task);
    task = running;
  }
}

/**
 * Node's options that skip all tests but this one. The `after` hooks of the file and of a suite are
 * dropped if a later test follows there, since the first process still needs what they remove.
 */
export function selecting(path: readonly Place[]): readonly string[] {
  const program = `
    import { createHook } from 'node:async_hooks';
    const path = ${JSON.stringify(path)};
    const others = new Set();
    const endsWithOther = ({ subtests }) =>
      subtests.length > 0 && (others.has(subtests.at(-1)) || endsWithOther(subtests.at(-1)));
    let selected;
    function start() {
      // The file has awaited the test, and the code after its later tests may be a teardown.
      if (selected?.endTime) process.exit();
      const { name, parent, nesting } = this;
      const twins = parent.subtests.filter((other) => other.name === name).indexOf(this);
      if (others.has(parent) || String([name, twins]) !== String(path[nesting]))
        others.add(Object.assign(this, { skipped: true, fn() {} }));
      else if (nesting === path.length - 1) selected = this;
      const ended = Object.getPrototypeOf(this).start.call(this);
      if (this === selected) ended.then(() => setTimeout(process.exit, ${teardownMillisMax}).unref());
      return ended;
    }
    async function runHook(kind, ...rest) {
      if (others.has(this) || (kind === 'after' && endsWithOther(this))) return;
      return Object.getPrototypeOf(this).runHook.call(this, kind, ...rest);
    }
    createHook({
      init: (_id, type, _trigger, task) => type === 'Test' && Object.assign(task, { start, runHook }),
    }).enable();`;
  return [`--import=data:text/javascript,${encodeURIComponent(program)}`];
}
