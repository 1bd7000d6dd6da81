/**
 * Keeps the work of a race from native addons, unless they are known to be harmless. Native code
 * may write a file or use the network without Node's modules, and no rollback reaches its memory.
 */
import { isHarmless, packageNameOf, watchAddons, watchCalls } from '../../control/native-calls.ts';
import { refuseWorkOfRace } from './threads.ts';

/** The addons that reach the database through the proxy. */
const drivers = /node_modules[\\/]libpq[\\/]|query.engine[^\\/]*$/;

export function guardAddons(): void {
  watchAddons(process, (file, module) => {
    if (isHarmless(file) || drivers.test(file)) return;
    const target = `the native addon ${packageNameOf(file)}`;
    module.exports = watchCalls(module.exports, () => void refuseWorkOfRace(target));
  });
}
