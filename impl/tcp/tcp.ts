/**
 * TCP hosts. A crash ends all connections of a host, and its peers get a reset when they next send.
 * Only the count of initial sequence numbers is durable, so that no later connection starts with an
 * old one.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { withOptions } from '../lib/option-classes.ts';
import { andThen } from '../lib/steps.ts';
import { timerParts } from '../lib/timer-name.ts';
import { validated } from '../lib/validation/validated.ts';
import type { GiveUp, Program, Protocol } from '../protocol.ts';
import { arrive } from './arrival.ts';
import { call, giveUp, takeIsn } from './calls.ts';
import { newConnection, type TcpEffect, withIsn } from './connection.ts';
import { receiveSyn } from './handshake.ts';
import { finishStep, type Host, type HostStep, keyOf } from './host.ts';
import { checkSetting, defaultFirstIsn, defaults, type Setting } from './options.ts';
import { endTimeWait } from './reset.ts';
import type { Segment } from './segment.ts';
import { expire } from './sender.ts';
import { tcpShapes } from './shapes.ts';
import type { Operation } from './user.ts';

/**
 * The host's time in ticks, for RTT samples and congestion control. Safety does not depend on it.
 */
export interface Clock {
  readonly type: 'clock';
  readonly now: number;
}

/** The compacted form of `count` records that each reserve a block of ISNs. */
interface Blocks {
  readonly type: 'blocks';
  readonly count: number;
}

type HostRecord = BlockTaken | Blocks;

const blocksIn = (records: readonly HostRecord[]): number =>
  records.reduce((sum, record) => sum + (typeof record === 'string' ? 1 : record.count), 0);

export type HostProgram = Program<Host, Segment, HostRecord, Operation, Clock | GiveUp, TcpEffect>;

/** Throws RangeError if an option is out of range. */
export function tcp(setting: Setting): Protocol<HostProgram> {
  checkSetting(setting);
  const program: HostProgram = {
    start: (self, records) => ({
      state: {
        context: { self, setting, now: undefined },
        connections: new Map(),
        isnCount: blocksIn(records) * setting.isnBlock,
        openCall: undefined,
      },
      effects: [],
    }),
    compacted: (_self, records) => [{ type: 'blocks', count: blocksIn(records) }],
    call,
    input(state, given) {
      if (given.type !== 'clock') return giveUp(state);
      return { state: { ...state, context: { ...state.context, now: given.now } }, effects: [] };
    },
    receive,
    timeout(state, timer) {
      const [kind, key] = timerParts(timer);
      const known = state.connections.get(key);
      if (known === undefined) return undefined;
      if (kind === 'wait') return finishStep(state, { connection: endTimeWait(known) });
      return finishStep(state, expire(known, state.context));
    },
  };
  const { hosts } = setting;
  const checked = validated(
    { name: 'tcp', nodes: hosts, clients: hosts, program: () => program },
    tcpShapes,
  );
  return withOptions(
    checked,
    {
      ...defaults,
      ...setting,
      firstIsn: setting.firstIsn ?? defaultFirstIsn,
    },
    {
      fixed: ['hosts', 'isnStep', 'isnBlock', 'firstIsn'],
      changeable: [
        'bufferBytes',
        'segmentBytes',
        'queueBytes',
        'connectionsMax',
        'timeout',
        'timeWait',
        'congestionControl',
        'initialWindow',
        'duplicateThreshold',
        'tickMillis',
      ],
    },
  );
}

function receive(state: Host, arrived: Segment): HostStep | undefined {
  const { context, connections } = state;
  const id = { peer: arrived.source, port: arrived.port };
  const known = connections.get(keyOf(id)) ?? newConnection(id, 'CLOSED', context.setting);
  if (known.state === 'LISTEN' && arrived.type === 'Syn') {
    const [isn, reserved] = takeIsn(state);
    const answered = receiveSyn(withIsn(known, isn), arrived, context);
    return andThen(reserved, (host) => finishStep(host, answered, known));
  }
  const transition = arrive(known, arrived, context);
  return transition && finishStep(state, transition, known);
}
