/** The package undici has one pool and one coarse clock for the whole process, which would survive a crash and a run. */
import type { Control } from '../control/control.ts';
import { type AnyFunction, around, loadedModules } from '../control/globals.ts';
import type { World } from './world.ts';

const globalDispatcher = Symbol.for('undici.globalDispatcher.1');

/** Gives each simulated process its own global agent, and plain timers. Returns false if undici is not loaded. */
export function divertUndici(control: Control, current: () => World | undefined): boolean {
  const shared = Reflect.get(globalThis, globalDispatcher);
  const [Agent] = shared ? loadedModules(/\bundici.lib.(dispatcher.)?agent\.js$/) : [];
  if (Agent === undefined) return false;
  for (const timers of loadedModules(/\bundici.lib.(util.)?timers\.js$/))
    for (const key of Object.keys(timers).filter((name) =>
      /^(set|clear)(Fast)?Timeout$/.test(name),
    ))
      control.onRelease(
        around(timers, key, (original, _, args) => {
          if (key.startsWith('set'))
            return control.owner ? (setTimeout as AnyFunction)(...args) : original();
          return control.time.isVirtual(args[0]) ? clearTimeout(args[0] as number) : original();
        }),
      );
  if (shared.constructor.name !== 'Agent') return true;
  const optionsKey = Object.getOwnPropertySymbols(shared).find(
    ({ description }) => description === 'options',
  );
  const create = () => Reflect.construct(Agent as AnyFunction, [optionsKey && shared[optionsKey]]);
  control.onRelease(
    around(shared, 'dispatch', (original, _, args) => {
      const world = control.owner && current();
      return world ? world.process.own(shared, create).dispatch(...args) : original();
    }),
  );
  return true;
}
