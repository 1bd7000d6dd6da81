/** Which step a replica takes for each message. */

import { send } from '../lib/effects.ts';
import type { Program } from '../protocol.ts';
import { compare, hearing, learn, receiveLeaf, start } from './anti-entropy.ts';
import { seenIn } from './entry.ts';
import type { Message, ReplicaRecord, Setting, StoreEffect } from './message.ts';
import { recover, snapshot } from './recovery.ts';
import { answer, changed, create, knownAt, type Replica, store, tell } from './replica.ts';

export type ReplicaProgram = Program<Replica, Message, ReplicaRecord, never, never, StoreEffect>;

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
          return hearing(state, message, compare);
        case 'Leaf':
          return hearing(state, message, receiveLeaf);
        case 'Equal':
          return learn(state, message);
        default:
          return undefined;
      }
    },
    timeout: start,
  };
}
