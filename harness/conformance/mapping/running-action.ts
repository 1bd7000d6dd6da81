/**
 * Finds the action whose function handled an event: `prepare` stands for `Prepare`. The handler
 * runs again on a state that notes who reads it. The result only names a step, and never decides
 * whether it is allowed, because a bundler may rename functions.
 */
import { type Applied, trial } from '../../simulation/apply.ts';
import { ProgramError } from '../../simulation/program-error.ts';

/** The last of these actions whose function read the node's state, if any. */
export function runningAction(
  { before, event, node }: Applied,
  actions: readonly string[],
): string | undefined {
  const own = before.nodes.get(node);
  if (typeof own?.state !== 'object' || own.state === null) return undefined;
  const byFunction = new Map(actions.map((name) => [lowerFirst(name), name]));
  let last: string | undefined;
  const state = new Proxy(own.state, {
    get(target, field) {
      const caller = callersOf(new Error()).find((name) => byFunction.has(name));
      if (caller !== undefined) last = byFunction.get(caller);
      return Reflect.get(target, field);
    },
  });
  const nodes = new Map(before.nodes).set(node, { ...own, state });
  const options = { ...before.options, strict: false, remembers: false };
  try {
    trial({ ...before, nodes, options }, event);
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
  }
  return last;
}

function lowerFirst(name: string): string {
  return name.charAt(0).toLowerCase() + name.slice(1);
}

/** A frame is `at Object.name (place)` in V8, and `name@place` in other engines. */
const frame = /^(?:\s+at (?:[\w$]+\.)*([\w$]+) [([]|([\w$]+)@)/gm;

/** The functions that the simulator's `run` has called, innermost first, without the trap. */
function callersOf({ stack = '' }: Error): readonly string[] {
  const names = [...stack.matchAll(frame)].map(([, v8, other]) => v8 ?? other ?? '');
  const end = names.findIndex((name) => /^run\d*$/.test(name));
  return names.slice(1, end < 0 ? undefined : end);
}
