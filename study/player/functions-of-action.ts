/**
 * Finds the code of an action. Two modules of one protocol may each have an action of that name.
 */
import type { TaggedFunction } from './data.ts';

/** The functions that are tagged with it. Those that name one of `modules` take precedence. */
export function functionsOfAction(
  functions: readonly TaggedFunction[],
  action: string,
  modules: readonly string[],
): readonly TaggedFunction[] {
  const all = functions.filter((each) => each.action === action);
  const own = all.filter(({ tag }) => modules.some((module) => tag === `${module}!${action}`));
  return own.length > 0 ? own : all;
}
