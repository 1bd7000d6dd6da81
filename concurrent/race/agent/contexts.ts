/** Jest runs the service in a context that has its own `Promise`, `WebAssembly` and so on. */
import vm from 'node:vm';
import { patch } from './work.ts';

/** Calls the action with the globals of this context, and of each one that is made later. */
export function inEachContext(action: (globals: typeof globalThis) => void): void {
  action(globalThis);
  patch(vm, 'createContext', (createContext) => (...args) => {
    const context = createContext(...args);
    action(vm.runInContext('this', context));
    return context;
  });
}
