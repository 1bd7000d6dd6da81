/**
 * Finds the action whose function has handled an event: by convention, the function `prepare`
 * stands for the action `Prepare`. The code has no hooks for that. So the handler runs again on a
 * proxy of the node's state, and each read of a field looks at the call stack for such a function.
 *
 * The result only names a step, and never decides whether it is allowed, because a bundler may
 * rename functions.
 */
import { type Applied, trial } from '../../simulation/apply.ts';
import { ProgramError } from '../../simulation/program-error.ts';

/** The last of these actions whose function read the node's state, if any. */
export function runningAction(
  { before, event, node }: Applied,
  actions: readonly string[],
): string | undefined {
  const nodeWorld = before.nodes.get(node);
  if (typeof nodeWorld?.state !== 'object' || nodeWorld.state === null) return undefined;
  const actionsByFunction = new Map(actions.map((name) => [lowerFirst(name), name]));
  let lastAction: string | undefined;
  const state = new Proxy(nodeWorld.state, {
    get(target, field) {
      const caller = callersOf(new Error()).find((name) => actionsByFunction.has(name));
      if (caller !== undefined) lastAction = actionsByFunction.get(caller);
      return Reflect.get(target, field);
    },
  });
  const nodes = new Map(before.nodes).set(node, { ...nodeWorld, state });
  // The strict checks would examine the proxy, and a remembered answer would skip the handler.
  const options = { ...before.options, strict: false, remembers: false };
  try {
    trial({ ...before, nodes, options }, event);
  } catch (error) {
    // A handler that throws has still shown which function ran.
    if (!(error instanceof ProgramError)) throw error;
  }
  return lastAction;
}

function lowerFirst(name: string): string {
  return name.charAt(0).toLowerCase() + name.slice(1);
}

/** A frame is `at Object.name (place)` in V8, and `name@place` in other engines. */
const frame = /^(?:\s+at (?:[\w$]+\.)*([\w$]+) [([]|([\w$]+)@)/gm;

/**
 * The names of the functions on the stack, innermost first. The proxy's own trap is left out, and
 * so is everything from the simulator's function `run` outwards, which a bundler may call `run2`.
 */
function callersOf({ stack = '' }: Error): readonly string[] {
  const names = [...stack.matchAll(frame)].map(([, v8, other]) => v8 ?? other ?? '');
  const end = names.findIndex((name) => /^run\d*$/.test(name));
  return names.slice(1, end < 0 ? undefined : end);
}
