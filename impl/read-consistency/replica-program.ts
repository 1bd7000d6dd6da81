/** A replica as its driver sees it. After every step it commits what it can, and answers the reads that it may answer. */

import { type BlockTaken, lastNumber } from '../lib/client/request-numbers.ts';
import { andThen } from '../lib/steps.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { NodeId, Program } from '../protocol.ts';
import { ask, askAgain, campaign, grant, hearGrant, repeatGrant } from './election.ts';
import { epochOf, snapshotOf } from './log.ts';
import type { LogRecord, Message, Operation, ReadEffect, Setting } from './message.ts';
import {
  answerReads,
  begin,
  confirm,
  hearBound,
  hearConfirmed,
  hearPromised,
  keepPromise,
  promise,
} from './reading.ts';
import { firstReplica, type Replica, type ReplicaStep, withRecord } from './replica.ts';
import { abandonTransfer, acknowledge, commit, hear, learn, tell, write } from './replication.ts';

/** An operator or a failure detector wants this replica to lead. */
export interface Elected {
  readonly type: 'elected';
}

export type ReplicaProgram = Program<Replica, Message, LogRecord, Operation, Elected, ReadEffect>;

export function replicaProgram(setting: Setting): ReplicaProgram {
  const recall = (self: NodeId, records: readonly LogRecord[]): Replica =>
    records.reduce(withRecord, firstReplica(setting, self, lastNumber(records.filter(isBlock))));
  return {
    start(self, records) {
      const state = recall(self, records);
      const kept = state.hasPromised ? [keepPromise(state)] : [];
      return { state, effects: [...kept, ...tell(state), ...askAgain(state)] };
    },
    /** The store, the entries after it, and the epoch: all that the records have said. */
    compacted(self, records) {
      const { epoch, log } = recall(self, records);
      const piece = snapshotOf(log);
      return [
        ...records.filter(isBlock),
        { type: 'taken', epoch: epochOf(log), piece, commit: log.commit },
        { type: 'joined', epoch },
      ];
    },
    receive: (state, message) => finished(received(state, message)),
    timeout: (state, timer) => finished(ended(state, timer)),
    input: (state) => finished(campaign(state)),
  };
}

const isBlock = (record: LogRecord): record is BlockTaken => typeof record === 'string';

function finished(step: ReplicaStep | undefined): ReplicaStep | undefined {
  return step && andThen(andThen(step, commit), answerReads);
}

function received(state: Replica, message: Message): ReplicaStep | undefined {
  switch (message.type) {
    case 'Put':
      return write(state, message.request);
    case 'Read': {
      const { source, number, level, keys, token } = message;
      return begin(state, { source, number, level, keys, token });
    }
    case 'Append': {
      const step = hear(state, message) ?? { state, effects: [] };
      return andThen(step, (next) => ({ state: next, effects: acknowledge(next, message) }));
    }
    case 'Appended':
      return learn(state, message);
    case 'Campaign':
      return grant(state, message) ?? { state, effects: repeatGrant(state, message) };
    case 'Granted':
      return hearGrant(state, message);
    case 'Confirm':
      return confirm(state, message);
    case 'Confirmed':
      return hearConfirmed(state, message);
    case 'AskLease':
      return promise(state, message);
    case 'Promised':
      return hearPromised(state, message);
    case 'Value':
      return hearBound(state, message);
    default:
      return undefined;
  }
}

/** A read that still waits for a lease or a bound is asked again by its client, and begins another one. */
function ended(state: Replica, timer: string): ReplicaStep | undefined {
  const [kind, follower] = timerParts(timer);
  switch (kind) {
    case 'transfer':
      return abandonTransfer(state, follower);
    case 'resend':
      return { state, effects: tell(state) };
    case 'campaign':
      return ask(state);
    case 'promise':
      return { state: { ...state, hasPromised: false }, effects: [] };
    case 'lease':
      return { state: { ...state, lease: undefined }, effects: [] };
    case 'bound':
      return { state: { ...state, bound: undefined }, effects: [] };
    default:
      return undefined;
  }
}
