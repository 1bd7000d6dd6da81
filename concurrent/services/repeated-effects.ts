/**
 * Keeps code outside a host from repeating a synchronous effect in thousands of runs. Such an
 * effect leaves nothing for escapes.ts to see. Its first run is let through, because a library may
 * fill a cache or look for a program once.
 */
import { tmpdir } from 'node:os';
import { sep } from 'node:path';
import { type Control, noCall } from '../control/control.ts';
import { around, methodsOf } from '../control/globals.ts';
import { realProcess } from '../control/real-process.ts';
import { sourceLine, stackFrames } from '../control/source-line.ts';
import { fileOf, isDevice, isWrite } from './files.ts';

/** The native functions of `node:fs` that may create, change or remove a file. */
const changing = /^(open$|writeFile|mkd|rename|unlink|rm|(sym)?link|copyFile|cpSync(Copy|Over))/;
/** The number of different effects from which they are no longer taken for those of a cache. */
const effectsMax = 100;

// The test runner may mock the module.
const { existsSync, realpathSync } = realProcess.getBuiltinModule('node:fs');

/** Whether the file is a device, a temporary file, or in the cache of a tool. */
const isDisposable = (path: string): boolean =>
  isDevice(path) ||
  path.includes(`${sep}node_modules${sep}`) ||
  path.startsWith(tmpdir() + sep) ||
  (existsSync(tmpdir()) && path.startsWith(realpathSync(tmpdir()) + sep));

/** The file that a native function changes, unless that is a disposable one. */
function lastingFileOf(name: string, args: readonly unknown[]): string | undefined {
  if (name === 'open' && !isWrite(name, args)) return undefined;
  const [first, second] = args;
  const isCopy = /^(copyFile|cpSync|(sym)?link)/.test(name);
  return (name === 'rename' ? [first, second] : [isCopy ? second : first])
    .map(fileOf)
    .filter((path) => typeof path === 'string')
    .findLast((path) => !isDisposable(path) && !(name === 'mkdir' && existsSync(path)));
}

/** The program, without its arguments, which may be secret. */
const programOf = (options: unknown): string => Object(options).file;

/** Returns the functions that undo it. */
export function stopRepeatedEffects(control: Control): readonly (() => void)[] {
  /** For each effect: the first run that has had it. */
  const firstRuns = new Map<string, number>();
  const guard = (owner: object, key: string, describe: (args: unknown[]) => string | undefined) =>
    around(owner, key, (original, _, args) => {
      const isOfCode = (control.owner ?? noCall) !== noCall;
      const effect = isOfCode ? control.outside(() => describe(args)) : undefined;
      if (effect === undefined || control.isLoaderRunning()) return original();
      if (!firstRuns.has(effect) && firstRuns.size < effectsMax)
        firstRuns.set(effect, control.runCount);
      if (firstRuns.get(effect) === control.runCount) return original();
      const where = sourceLine(control.outside(stackFrames), true) ?? 'an unknown line';
      const text = `${effect} at ${where} is real, so it was stopped before more runs could repeat it. Give the code a stand-in, keep its files in the temporary folder, or pass it through env.wrap with { real: true }.`;
      control.reportEscape({ type: key, text, reasonCode: 'real-io', isFatal: true });
      throw new Error(text);
    });
  const binding: (name: string) => object = Reflect.get(realProcess, 'binding');
  const files = binding('fs');
  return [
    guard(binding('spawn_sync'), 'spawn', ([options]) => `The program ${programOf(options)}`),
    ...methodsOf(files)
      .filter((key) => changing.test(key))
      .map((key) =>
        guard(files, key, (args) => {
          const path = lastingFileOf(key, args);
          return path && `The change of ${path}`;
        }),
      ),
  ];
}
