/** A server's program: recovery, compaction, and the dispatch of messages and timers. */

import { send, setTimer } from '../lib/effects.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { NodeId, Program } from '../protocol.ts';
import {
  type Message,
  type MessageOf,
  type ServerRecord,
  type Setting,
  type ShardEffect,
  ticks,
} from './message.ts';
import {
  acknowledgeCopy,
  fenceIfDue,
  hear,
  sendCopy,
  takeCopy,
  timerEffects,
  withBacklogs,
} from './move.ts';
import { readPage } from './scan.ts';
import { read, type Server, type ServerStep, withRecord, write } from './shards.ts';

/** The client asks for a new map, and so does the server if its own is the older one. */
function refuse(state: Server, request: MessageOf<'Request' | 'Scan'>): ServerStep {
  const { source: dest, dest: source, number, epoch } = request;
  const refused = send({ type: 'Refused', source, dest, number });
  return { state, effects: epoch > state.map.version ? [refused, requestMap(state)] : [refused] };
}

function requestMap({ self: source, setting, map: { version } }: Server): ShardEffect {
  return send({ type: 'Look', source, dest: setting.service, version });
}

/** A message of the move was lost, or the move is over and the server has not heard of it. */
function retransmit(state: Server, timer: string, epoch: number): ServerStep {
  const again: ShardEffect = setTimer(timer, ticks.copy);
  const copy = sendCopy(state, epoch)?.effects ?? [];
  return { state, effects: [again, ...copy, requestMap(state)] };
}

export type ServerProgram = Program<Server, Message, ServerRecord, never, never, ShardEffect>;

export function serverProgram(setting: Setting): ServerProgram {
  const recover = (self: NodeId, records: readonly ServerRecord[]): Server => {
    const { first: map } = setting;
    const none = {
      fenced: new Set<number>(),
      entries: new Map(),
      index: new Map(),
      backlogs: new Map(),
    };
    return records.reduce(withRecord, { setting, self, map, ...none });
  };
  return {
    start(self, records) {
      const state = withBacklogs(recover(self, records));
      return { state, effects: timerEffects(undefined, state) };
    },
    compacted(self, records) {
      const { map, fenced, entries } = recover(self, records);
      return [
        { type: 'map', map },
        ...[...fenced].map((epoch) => ({ type: 'fenced', epoch }) as const),
        { type: 'stored', entries: [...entries.values()].flatMap((piece) => [...piece]) },
      ];
    },
    receive(state, message) {
      switch (message.type) {
        case 'Request':
          return read(state, message) ?? write(state, message) ?? refuse(state, message);
        case 'Scan':
          return readPage(state, message) ?? refuse(state, message);
        case 'Map':
          return hear(state, message.map);
        case 'Copy':
          return takeCopy(state, message);
        case 'Copied':
          return acknowledgeCopy(state, message);
        default:
          return undefined;
      }
    },
    timeout(state, timer) {
      const [what, epoch] = timerParts(timer);
      const act = what === 'fence' ? fenceIfDue : retransmit;
      return act(state, timer, Number(epoch));
    },
  };
}
