/**
 * What the applications can check: in each connection, a stream's reads are a prefix of its writes,
 * and snapshots never go back.
 */
import type { Condition, RecordedOperation } from 'lockstep/model';
import type { Operation, Output } from '../../impl/datagram-transport/endpoint.ts';
import { peerOf } from '../../impl/datagram-transport/packet.ts';

/** One stream, or the snapshots, in one direction of one connection. */
interface Channel {
  readonly given: string[];
  readonly got: string[];
  /** What calls of unknown outcome gave, in any connection. */
  readonly unknown: string[];
}

function channelsOf(history: readonly RecordedOperation[]): ReadonlyMap<string, Channel> {
  const channels = new Map<string, Channel>();
  const unknown = new Map<string, string[]>();
  for (const { process, operation, outcome } of history) {
    const one = operation as Operation;
    const value = one.type === 'write' ? one.data : one.type === 'publish' ? one.value : undefined;
    const name = `${'stream' in one ? `stream ${one.stream}` : 'snapshots'} of ${value === undefined ? peerOf(process) : process}`;
    const doubts = unknown.get(name) ?? [];
    unknown.set(name, doubts);
    if (outcome?.type !== 'ok') {
      if (outcome?.type !== 'fail' && value !== undefined) doubts.push(value);
      continue;
    }
    const { connection, data } = outcome.output as Output;
    const key = `${name} in connection ${connection}`;
    const channel = channels.get(key) ?? { given: [], got: [], unknown: doubts };
    channels.set(key, channel);
    if (value !== undefined) channel.given.push(value);
    else if (data !== null || channel.got.length > 0) channel.got.push(String(data));
  }
  return channels;
}

/** A call of unknown outcome is the last of its connection, because its node crashed. */
function isPrefix({ given, got, unknown }: Channel): boolean {
  const written = given.join('');
  const read = got.join('');
  return ['', ...unknown].some((last) => (written + last).startsWith(read));
}

function isMonotone({ given, got, unknown }: Channel): boolean {
  const values = [...given, ...unknown];
  let position = 0;
  return got.every((value) => {
    position = values.indexOf(value, position);
    return position >= 0;
  });
}

export const inOrder: Condition = {
  name: 'FIFO per stream, with monotonic snapshots',
  judge({ world }) {
    for (const [name, channel] of channelsOf(world.history)) {
      const isStream = name.startsWith('stream');
      if ((isStream ? isPrefix : isMonotone)(channel)) continue;
      const words = `${name}: sent ${JSON.stringify(channel.given)}, got ${JSON.stringify(channel.got)}`;
      return {
        verdict: 'violation',
        broken: isStream ? 'PerStreamOrder' : 'SnapshotMonotone',
        words,
      };
    }
    return { verdict: 'ok' };
  },
};
