/**
 * The entry `lockstep/concurrent/setup`. It intercepts timers, clocks, random numbers and addons
 * for the life of the process, so that a module which saves `setTimeout` when it is imported saves
 * the interceptor. Outside a check they act as before.
 */
import { interceptGlobals } from './control/globals.ts';
import { interceptAddons } from './services/addons.ts';

interceptGlobals();
interceptAddons();
