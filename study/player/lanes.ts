/**
 * A node's phase at each step, in one word: `collecting`, `Leader`, `down`. It comes from a
 * variable of the specification that maps nodes to strings. Without such a variable, no phase is
 * shown.
 */
import type { Session } from '../../harness/conformance/mapping/session.ts';
import type { Run } from '../../harness/conformance/run/run.ts';
import type { State } from '../../harness/tla/spec.ts';
import { show } from '../../harness/tla/values/print.ts';
import { argumentAt, imagesOf, isFunction, type Value } from '../../harness/tla/values/value.ts';

interface PhaseInput {
  readonly session: Session;
  readonly run: Pick<Run, 'initial' | 'steps'>;
  /** Before the first step, and after each step. */
  readonly states: readonly (State | undefined)[];
}

export interface Phase {
  /** The step that enters the phase; -1 for the initial phase. */
  readonly from: number;
  /** The first step that is no longer in it, or the number of steps. */
  readonly to: number;
  readonly name: string;
}

export function phasesOf({ session, run, states }: PhaseInput, nodes: readonly string[]) {
  const variable = session.spec.variables.findIndex((_, index) => {
    const value = states[0]?.[index];
    return value !== undefined && nodes.some((node) => wordAt(value, node) !== undefined);
  });
  const phases = new Map<string, readonly Phase[]>();
  for (const node of nodes) {
    const found: Phase[] = [];
    for (const [index, world] of [run.initial, ...run.steps.map(({ after }) => after)].entries()) {
      const value = states[index]?.[variable];
      const isUp = world.nodes.get(node)?.up !== false;
      const name = isUp ? (value === undefined ? undefined : wordAt(value, node)) : 'down';
      const last = found.at(-1)?.to === run.steps.length ? found.at(-1) : undefined;
      // Without a word, a phase goes on, but a restart ends `down`.
      if (last?.name === name || (name === undefined && last?.name !== 'down')) continue;
      if (last !== undefined) found[found.length - 1] = { ...last, to: index - 1 };
      if (name !== undefined) found.push({ from: index - 1, to: run.steps.length, name });
    }
    phases.set(node, found);
  }
  return phases;
}

/** `phase[rm1]`, where that is a word. */
function wordAt(value: Value, node: string): string | undefined {
  if (!isFunction(value)) return undefined;
  const images = imagesOf(value);
  for (let i = 0; i < images.length; i++) {
    if (show(argumentAt(value, i)).replaceAll('"', '') !== node) continue;
    const text = show(images[i] as Value);
    return /^"[A-Za-z][\w ]*"$/.test(text) ? text.slice(1, -1) : undefined;
  }
  return undefined;
}
