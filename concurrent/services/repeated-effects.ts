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
import { sourceLine, stackFrames, withoutOwn } from '../control/source-line.ts';
import { fileOf, isDevice, isWrite } from './files.ts';

/** The native functions of `node:fs` that may change a file's content, or remove the file. */
const changing = /^(open$|writeFile|rename|unlink|rm|copyFile|cpSyncCopy|cpSyncOverride)/;

/** The file that a native function changes, unless that is a temporary one. */
function lastingFileOf(name: string, args: readonly unknown[]): string | undefined {
  const path = fileOf(args[/^(copyFile|cpSync)/.test(name) ? 1 : 0]);
  if (typeof path !== 'string' || (name === 'open' && !isWrite(name, args))) return undefined;
  return isDevice(path) || path.startsWith(tmpdir() + sep) ? undefined : path;
}

/** Returns the functions that undo it. */
export function stopRepeatedEffects(control: Control): readonly (() => void)[] {
  /** For each line that has had an effect: the first run in which it has. */
  const firstRuns = new Map<string, number>();
  const guard = (owner: object, key: string, describe: (args: unknown[]) => string | undefined) =>
    around(owner, key, (original, _, args) => {
      const effect = (control.owner ?? noCall) === noCall ? undefined : describe(args);
      if (effect === undefined || control.isLoaderRunning()) return original();
      const frames = control.outside(stackFrames);
      const line = withoutOwn(frames).find((frame) => !frame.includes('node:')) ?? effect;
      if (!firstRuns.has(line)) firstRuns.set(line, control.runCount);
      if (firstRuns.get(line) === control.runCount) return original();
      const text = `${effect} at ${sourceLine(frames, true) ?? 'an unknown line'} is real, so it was not repeated in a further run. Give the code a stand-in, keep its files in the temporary folder, or pass it through env.wrap with { real: true }.`;
      control.reportEscape({ type: key, text, reasonCode: 'real-io', isFatal: true });
      throw new Error(text);
    });
  const binding: (name: string) => object = Reflect.get(realProcess, 'binding');
  const files = binding('fs');
  return [
    guard(binding('spawn_sync'), 'spawn', () => 'The child process'),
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
