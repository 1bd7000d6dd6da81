/**
 * A server's program. A server answers only in its own view: it adopts a newer one, and replies to
 * an older one with its own. So an operation ends only if a quorum has answered in one view.
 */
import { send } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import type { Program } from '../protocol.ts';
import { fetchAll, hasCopies, hear, ready, sendCopy, takeCopy } from './copy.ts';
import type { Message, MessageOf, RingEffect, ServerRecord } from './message.ts';
import { recordsOf, type Server, type ServerStep, store, tell, withRecord } from './store.ts';
import type { Setting, View } from './view.ts';

type Request = MessageOf<'Read' | 'Write' | 'Fetch'>;

function receiveRequest(before: Server, request: Request): ServerStep {
  const { source: dest, dest: source } = request;
  if (request.view.version < before.view.version)
    return { state: before, effects: [send({ type: 'View', source, dest, view: before.view })] };
  const updated = hear(before, request.view) ?? { state: before, effects: [] };
  return andThen(updated, (state) => answer(state, request));
}

function answer(state: Server, request: Request): ServerStep {
  if (request.type === 'Fetch') return { state, effects: [sendCopy(state, request)] };
  if (request.type === 'Read') return { state, effects: [tell(state, request)] };
  const stored = store(state, request) ?? { state, effects: [] };
  return { state: stored.state, effects: [...stored.effects, tell(stored.state, request)] };
}

/** The ring service repeats the view until the server reports ready. */
function receiveView(before: Server, view: View): ServerStep {
  const { state, effects } = hear(before, view) ?? { state: before, effects: [] };
  return { state, effects: hasCopies(state) ? [...effects, ready(state)] : effects };
}

export type ServerProgram = Program<Server, Message, ServerRecord, never, never, RingEffect>;

export function serverProgram(setting: Setting): ServerProgram {
  const { first: view } = setting;
  const restored = (self: string, records: readonly ServerRecord[]): Server =>
    records.reduce(withRecord, { setting, self, view, entries: new Map(), copied: new Map() });
  return {
    start(self, records) {
      const state = restored(self, records);
      return { state, effects: fetchAll(state) };
    },
    compacted: (self, records) => recordsOf(restored(self, records)),
    receive(state, message) {
      switch (message.type) {
        case 'Read':
        case 'Write':
        case 'Fetch':
          return receiveRequest(state, message);
        case 'View':
          return receiveView(state, message.view);
        case 'Copy':
          return takeCopy(state, message);
        default:
          return undefined;
      }
    },
    timeout: (state) => ({ state, effects: fetchAll(state) }),
  };
}
