/**
 * Refuses the writes that make an outside call. A write may only seem to make none, if a queue with
 * a rate limit delays its call. So the calls of earlier writes of the same kind count too.
 */
import { Refusal } from '../services/databases/server.ts';
import { type Effects, ofUnknownCause } from './protocol.ts';
import { describeCalls } from './run.ts';
import type { Write } from './write.ts';

type Kind = Pick<Write, 'route' | 'status' | 'changes'>;

export class KnownCalls {
  /** The targets of the calls, by the route, the status and the changed tables. */
  readonly #targets = new Map<string, readonly string[]>();

  requireNone({ route, status, changes }: Kind, { outside }: Effects): void {
    const kind = JSON.stringify([route, status, ...changes.keys()]);
    const targets = outside.length > 0 ? outside : (this.#targets.get(kind) ?? []);
    const certain = targets.filter((target) => !target.endsWith(ofUnknownCause));
    if (certain.length > 0) this.#targets.set(kind, certain);
    if (targets.length > 0) throw new Refusal(`it calls ${describeCalls(targets)}`);
  }
}
