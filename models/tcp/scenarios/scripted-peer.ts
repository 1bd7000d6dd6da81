/**
 * One host whose peer is played by the scenario, for windows that are larger than those of the fixed scopes. The host's handlers are
 * called directly. Its first byte has the sequence number 0.
 */
import type { Connection } from '../../../impl/tcp/connection.ts';
import type { HostStep } from '../../../impl/tcp/host.ts';
import type { Setting } from '../../../impl/tcp/options.ts';
import type { Segment } from '../../../impl/tcp/segment.ts';
import { tcp } from '../../../impl/tcp/tcp.ts';
import { setting } from '../scopes.ts';

/** Each step returns what the host sends: the bytes of a data segment, or the type of another. A failed call returns its reason. */
export interface ScriptedPeer {
  write(bytes: string): string;
  call(type: 'close' | 'abort'): string;
  /** The peer acknowledges the first `count` bytes. */
  ack(count: number): string;
  reset(): string;
  wait(ticks: number): void;
  connection(): Connection | undefined;
}

/** An established connection with NewReno and segments of one byte, unless the options say otherwise. `window` is the peer's. */
export function scriptedPeer(options: Partial<Setting>, window = 1_000): ScriptedPeer {
  const own = { segmentBytes: 1, firstIsn: -1, congestionControl: 'newReno' } as const;
  const program = tcp({ ...setting, ...own, ...options }).program('alice');
  const socket = { peer: 'bob', port: 1 };
  let { state } = program.start('alice', [], new Map());
  let now = 0;
  const take = (step: HostStep | undefined): string => {
    state = step?.state ?? state;
    const outputs = (step?.effects ?? []).flatMap((effect) => {
      if (effect.kind === 'send') return effect.message.bytes || effect.message.type;
      return effect.kind === 'complete' && effect.outcome.type === 'fail'
        ? effect.outcome.reason
        : [];
    });
    return outputs.join(' ') || '-';
  };
  const receive = (type: Segment['type'], seq: number, ack: number): string =>
    take(
      program.receive(state, {
        type,
        source: 'bob',
        dest: 'alice',
        port: 1,
        seq,
        ack,
        window,
        bytes: '',
      }),
    );
  const wait = (ticks: number): void => {
    now += ticks;
    take(program.input?.(state, { type: 'clock', now }));
  };
  wait(5_000);
  take(program.call?.(state, { type: 'connect', ...socket }));
  receive('SynAck', 0, 0);
  return {
    write: (bytes) => take(program.call?.(state, { type: 'write', ...socket, bytes })),
    call: (type) => take(program.call?.(state, { type, ...socket })),
    ack: (count) => receive('Ack', 1, count),
    reset: () => receive('Reset', 1, 0),
    wait,
    connection: () => [...state.connections.values()][0],
  };
}
