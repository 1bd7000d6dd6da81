/** The handlers of a replica. */

import { send } from '../lib/effects.ts';
import type { Program } from '../protocol.ts';
import { compare, learn, receiveLeaf, start, withFloor } from './anti-entropy.ts';
import { seenIn } from './entry.ts';
import type { Message, ReplicaRecord, Setting, StoreEffect } from './message.ts';
import { answerQuery } from './query.ts';
import { recover, snapshot } from './recovery.ts';
import { answer, changed, create, knownAt, type Replica, store, tell } from './replica.ts';

type Handlers = Program<Replica, Message, ReplicaRecord, never, never, StoreEffect>;
export type ReplicaProgram = Handlers & Required<Pick<Handlers, 'compacted' | 'timeout'>>;

export function replicaProgram(setting: Setting): ReplicaProgram {
  return {
    compacted: (self, records) =>
      records.length > 0 ? snapshot(recover(setting, self, records)) : [],
    start(self, records) {
      const state = recover(setting, self, records);
      return records.length > 0 ? changed(state) : { state, effects: [] };
    },
    receive(state, message) {
      switch (message.type) {
        case 'Read':
          return answer(state, message);
        case 'Query':
          return answerQuery(state, message, setting.pageBytes);
        case 'Write': {
          const made = create(state, message) ?? { state, effects: [] };
          // Its client has made a later version here, and no longer waits for this one.
          if (made.state.made.get(message.source) !== message.number) return undefined;
          return { state: made.state, effects: [...made.effects, tell(made.state, message)] };
        }
        case 'Store': {
          const { source: dest, dest: source, key, number, known } = message;
          const stored = store(state, key, known) ?? { state, effects: [] };
          const seen = seenIn(knownAt(stored.state, key));
          const answered = send({ type: 'Stored', source, dest, key, number, seen });
          return { state: stored.state, effects: [...stored.effects, answered] };
        }
        case 'Compare':
          return withFloor(state, message, compare);
        case 'Leaf':
          return withFloor(state, message, receiveLeaf);
        case 'Equal':
          return learn(state, message);
        default:
          return undefined;
      }
    },
    timeout: start,
  };
}
