/**
 * The environment variables, the working directory and the umask of a host, which Node keeps once
 * for the whole process.
 */
import fs from 'node:fs';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { around } from '../control/globals.ts';
import { realProcess } from '../control/real-process.ts';
import type { HostOptions } from '../options.ts';
import { addKnownSecrets } from '../redaction.ts';
import { modeOf } from './file-errors.ts';
import { systemError } from './system-error.ts';
import type { World } from './world.ts';

export function environment(world: World, given: HostOptions['env']): NodeJS.ProcessEnv {
  const { TZ } = process.env;
  const checkZone = (zone: unknown): void => {
    if (zone && zone !== TZ && zone !== Intl.DateTimeFormat().resolvedOptions().timeZone)
      world.refuse("A host's own time zone", `Run the test with TZ=${zone}.`);
  };
  checkZone(given?.TZ);
  const entries = Object.entries({ ...process.env, ...given }).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)]],
  );
  const variables: NodeJS.ProcessEnv = Object.fromEntries(entries);
  addKnownSecrets(variables);
  return new Proxy(variables, {
    set(env, name, value) {
      if (name === 'TZ') checkZone(value);
      addKnownSecrets({ [name]: String(value) });
      return Reflect.set(env, name, String(value));
    },
  });
}

/** Returns the functions that undo it. */
export function divertSettings(current: () => World | undefined): readonly (() => void)[] {
  const isInHost = (): boolean => current()?.process.machine.disk !== undefined;
  const inherited = process.umask();
  return [
    // `path.resolve` asks the real one.
    ...[...new Set([process, realProcess])].map((owner) =>
      around(owner, 'cwd', (original) => current()?.process.folder ?? original()),
    ),
    around(process, 'chdir', (original, _, [path]) => {
      if (!isInHost()) return original();
      const folder = resolve(path as string);
      if (!fs.statSync(folder).isDirectory()) throw systemError('chdir', 'ENOTDIR');
      current()!.process.folder = folder;
      return undefined;
    }),
    around(process, 'umask', (original, _, [mask]) => {
      if (!isInHost()) return original();
      const own = current()!.process;
      const before = own.umask ?? inherited;
      if (mask !== undefined) own.umask = modeOf(mask) & 0o777;
      return before;
    }),
    around(process, 'loadEnvFile', (original, _, [path]) => {
      if (!isInHost()) return original();
      const variables = parseEnv(fs.readFileSync((path ?? '.env') as string, 'utf8'));
      for (const [name, value] of Object.entries(variables)) process.env[name] ??= value;
      return undefined;
    }),
  ];
}
