/**
 * Notes which kinds of event each inferred action has explained. No rule recognises every failure
 * action, but a reader who sees `Recover` beside `deliver Ack` knows that it may hide a bug.
 */
import type { Applied } from '../../simulation/apply.ts';
import { isOrdinary } from '../mapping/inferred-steps.ts';
import type { Run } from '../run/run.ts';

export class EventKinds {
  readonly #byAction = new Map<string, Set<string>>();

  add({ steps, explained }: Run): void {
    for (const [at, answer] of explained.entries()) {
      if (answer.kind !== 'actions') continue;
      const kind = kindOf(steps[at] as Applied);
      for (const { name } of answer.actions)
        this.#byAction.set(name, (this.#byAction.get(name) ?? new Set<string>()).add(kind));
    }
  }

  total(): Readonly<Record<string, readonly string[]>> {
    const actions = [...this.#byAction.keys()].sort();
    return Object.fromEntries(
      actions.map((name) => [name, [...(this.#byAction.get(name) ?? [])].sort()]),
    );
  }
}

function kindOf(step: Applied): string {
  const { event, before, node } = step;
  const hasCrashed = before.nodes.get(node)?.up === true && !isOrdinary(step);
  if (hasCrashed && event.type !== 'crash') return 'crash in the middle of a step';
  return event.type === 'deliver' ? `deliver ${event.message.type}` : event.type;
}
