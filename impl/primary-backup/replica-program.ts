/** A replica as its driver sees it: which message is for which function. */
import type { Program } from '../protocol.ts';
import type { Message, PrimaryBackupEffect, ReplicaRecord } from './message.ts';
import { beat, begin, receiveHave, receiveParted, receiveRequest } from './primary.ts';
import { compact, type Kept } from './records.ts';
import { type Replica, receiveAppend, receiveFence, recover } from './replica.ts';
import type { Setting } from './setting.ts';

export function replicaProgram(
  setting: Setting,
): Program<Replica, Message, ReplicaRecord | Kept, never, never, PrimaryBackupEffect> {
  return {
    start(self, records) {
      const state = recover(self, setting, records);
      return state.serving === null ? { state, effects: [] } : beat(state);
    },
    receive(replica, message) {
      switch (message.type) {
        case 'Request':
          return receiveRequest(replica, message.request);
        case 'Append':
          return receiveAppend(replica, message);
        case 'Have':
          return receiveHave(replica, message);
        case 'Parted':
          return receiveParted(replica, message);
        case 'Fence':
          return receiveFence(replica, message);
        case 'Promote':
          return begin(replica, { message });
        default:
          return undefined;
      }
    },
    timeout: beat,
    compacted: (self, records) => [compact(self, setting, records)],
  };
}
