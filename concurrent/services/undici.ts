/**
 * The package undici has one pool and one coarse clock for the whole process, which would survive a
 * crash and a run.
 */
import type { Control } from '../control/control.ts';
import { type AnyFunction, around, loadedModules } from '../control/globals.ts';
import { hiddenMember } from './http-server.ts';
import type { World } from './world.ts';

/**
 * Version 8, which Node 26 includes, has the second key. It leaves a wrapper of its agent under the
 * first.
 */
const globalDispatchers = [1, 2].map((version) => Symbol.for(`undici.globalDispatcher.${version}`));

/**
 * Gives each simulated process its own global agent, and plain timers. Returns false if undici is
 * not loaded.
 */
export function divertUndici(control: Control, current: () => World | undefined): boolean {
  const dispatchers = globalDispatchers.flatMap((key) => Reflect.get(globalThis, key) ?? []);
  const [Agent] =
    dispatchers.length > 0 ? loadedModules(/\bundici.lib.(dispatcher.)?agent\.js$/) : [];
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
  for (const shared of new Set(dispatchers)) {
    const agent = shared.constructor.name === 'Dispatcher1Wrapper' ? dispatchers.at(-1) : shared;
    if (agent.constructor.name !== 'Agent') continue;
    const create = () =>
      Reflect.construct(Agent as AnyFunction, [hiddenMember(agent, /^options$/)]);
    control.onRelease(
      around(shared, 'dispatch', (original, _, args) => {
        const world = control.owner && current();
        return world ? world.process.own(shared, create).dispatch(...args) : original();
      }),
    );
  }
  return true;
}
