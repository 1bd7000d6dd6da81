/** Dispatches a replica's messages and timers to its actions. */
import type { Program } from '../protocol.ts';
import type { Message, PrimaryBackupEffect, ReplicaRecord } from './message.ts';
import {
  beat,
  begin,
  receiveHave,
  receiveMembership,
  receiveParted,
  receiveRequest,
} from './primary.ts';
import { type Compacted, compact } from './records.ts';
import { askCoordinator, nameDisk, receiveWhileEmpty, sendState } from './recovery.ts';
import { type Replica, receiveAppend, receiveFence, receivePing, recover } from './replica.ts';
import type { Setting } from './setting.ts';

export function replicaProgram(
  setting: Setting,
): Program<Replica, Message, ReplicaRecord | Compacted, never, never, PrimaryBackupEffect> {
  return {
    start(self, records) {
      const state = recover(self, setting, records);
      const { recoveryId } = state;
      if (typeof recoveryId === 'string' && records.length === 0)
        return nameDisk(state, recoveryId);
      if (recoveryId !== undefined) return askCoordinator(state);
      return state.serving === null ? { state, effects: [] } : beat(state);
    },
    receive(replica, message) {
      if (replica.recoveryId !== undefined) return receiveWhileEmpty(replica, message);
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
        case 'Membership':
          return receiveMembership(replica, message);
        case 'Ping':
          return receivePing(replica, message);
        case 'SendState':
          return sendState(replica, message);
        default:
          return undefined;
      }
    },
    timeout: (replica) =>
      replica.recoveryId === undefined ? beat(replica) : askCoordinator(replica),
    // A compacted record would end the recovery.
    compacted: (self, records) =>
      records.every(({ type }) => type === 'registering')
        ? records
        : [compact(self, setting, records)],
  };
}
