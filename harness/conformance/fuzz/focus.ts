/**
 * The kind of requirement that a guided search aims at. `clients`: the history of calls. `nodes`:
 * the states of the nodes, such as a ring that must heal. What helps one of them dilutes the corpus
 * of the other, so a model with a client history gets a search for each.
 */
import type { Model } from '../model/model.ts';

export type Focus = 'clients' | 'nodes';

/** The focus of the model's main search. */
export function focusOf({ object, condition, replay }: Model): Focus {
  const hasHistory = (object ?? condition) !== undefined && replay.protocol.clients.length > 0;
  return hasHistory ? 'clients' : 'nodes';
}
