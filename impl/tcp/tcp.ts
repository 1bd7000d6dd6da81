/**
 * TCP: hosts that connect with each other. A crash ends all connections of a host, and its peers learn of it when they next
 * send something. The host remembers how many first numbers it has used, so no later connection begins with one of these.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { timerParts } from '../lib/timer-name.ts';
import { validated } from '../lib/validation/validated.ts';
import type { GiveUp, Program, Protocol } from '../protocol.ts';
import { arrive } from './arrival.ts';
import { call, giveUp, takeFirst } from './calls.ts';
import { newConnection, type Setting, type TcpEffect, withFirst } from './connection.ts';
import { follow, type Host, type HostStep, keyOf } from './host.ts';
import { endTimeWait } from './reset.ts';
import type { Segment } from './segment.ts';
import { resend } from './sender.ts';
import { tcpShapes } from './shapes.ts';
import type { Operation } from './user.ts';

/** The clock of the host, in milliseconds. Nobody's safety rests on it. */
export interface Clock {
  readonly type: 'clock';
  readonly now: number;
}

/** The compacted form of so many records of blocks. */
interface Blocks {
  readonly type: 'blocks';
  readonly count: number;
}

type HostRecord = BlockTaken | Blocks;

const blocksIn = (records: readonly HostRecord[]): number =>
  records.reduce((sum, record) => sum + (typeof record === 'string' ? 1 : record.count), 0);

export type HostProgram = Program<Host, Segment, HostRecord, Operation, Clock | GiveUp, TcpEffect>;

export function tcp(setting: Setting): Protocol<HostProgram> {
  const program: HostProgram = {
    start: (self, records) => ({
      state: {
        place: { self, setting, now: undefined },
        connections: new Map(),
        count: blocksIn(records) * setting.firstNumbersAtOnce,
        asked: undefined,
      },
      effects: [],
    }),
    compacted: (_self, records) => [{ type: 'blocks', count: blocksIn(records) }],
    call,
    input(state, given) {
      if (given.type !== 'clock') return giveUp(state);
      return { state: { ...state, place: { ...state.place, now: given.now } }, effects: [] };
    },
    receive,
    timeout(state, timer) {
      const [what, key] = timerParts(timer);
      const known = state.connections.get(key);
      if (known === undefined) return undefined;
      if (what === 'wait') return follow(state, { connection: endTimeWait(known) });
      return follow(state, resend(known, state.place));
    },
  };
  const { hosts } = setting;
  return validated(
    { name: 'tcp', nodes: hosts, clients: hosts, program: () => program },
    tcpShapes,
  );
}

function receive(state: Host, arrived: Segment): HostStep | undefined {
  const { place, connections } = state;
  const name = { peer: arrived.source, port: arrived.port };
  const known = connections.get(keyOf(name)) ?? newConnection(name, 'CLOSED', place.setting);
  if (known.state !== 'LISTEN' || arrived.type !== 'Syn') {
    const turn = arrive(known, arrived, place);
    return turn && follow(state, turn, known);
  }
  const { first, ...taken } = takeFirst(state);
  const turn = arrive(withFirst(known, first), arrived, place);
  const step = turn && follow(taken.state, turn, known);
  return step && { ...step, effects: [...taken.effects, ...step.effects] };
}
