/**
 * The guarantees to clients and to other flows. A completed transfer returns the checksum of its bytes. With any controller, a sender
 * stays within its window, and reduces it at most once for each window of packets.
 */
import type { Applied, Condition, FinishedRun, RecordedOperation } from 'lockstep/model';
import type { Client, Transfer } from '../../impl/congestion-control/client.ts';
import type { Transferred } from '../../impl/congestion-control/message.ts';
import { type Flow, inflight } from '../../impl/congestion-control/sender.ts';

const emptyChecksum = 0x811c9dc5;

/** FNV-1a by its definition, so that a bug in the code's version does not hide. The result is a signed 32-bit integer. */
function checksumOf(bytes: string, before: number): number {
  let sum = before;
  for (const unit of bytes.split(''))
    sum = Number(BigInt.asIntN(32, (BigInt(sum) ^ BigInt(unit.charCodeAt(0))) * 16_777_619n));
  return sum;
}

export const intactTransfers: Condition = {
  name: 'intact transfers within the congestion window',
  judge({ world, steps }: FinishedRun) {
    const words = wrongChecksum(world.history) ?? wrongWindow(steps);
    if (words === undefined) return { verdict: 'ok' };
    return { verdict: 'violation', broken: words.split(':')[0] as string, words };
  },
};

/** The part of `intactTransfers` that needs no steps. */
export const rightChecksums: Condition = {
  name: 'right checksums',
  judge: ({ world }) => intactTransfers.judge({ world, steps: [] }),
};

/** A checksum covers all transfers of a connection. A crash between two calls is not in the history, so either start is accepted. */
function wrongChecksum(history: readonly RecordedOperation[]): string | undefined {
  const last = new Map<string, number>();
  for (const { process, operation, outcome } of history) {
    if (outcome?.type !== 'ok') {
      last.delete(process);
      continue;
    }
    const { bytes } = operation as Transfer;
    const { checksum } = outcome.output as Transferred;
    const possible = [emptyChecksum, last.get(process) ?? emptyChecksum].map((sum) =>
      checksumOf(bytes, sum),
    );
    if (!possible.includes(checksum))
      return `wrong checksum: ${process} wrote ${JSON.stringify(bytes)}`;
    last.set(process, checksum);
  }
  return undefined;
}

function wrongWindow(steps: readonly Applied[]): string | undefined {
  for (const { node, before, after } of steps) {
    if (!before.protocol.clients.includes(node)) continue;
    const [from, to] = [before, after].map(
      ({ nodes }) => nodes.get(node)?.state as Client | undefined,
    );
    if (from === undefined || to === undefined || to.flow.written === 0) continue;
    const broken = from.connection === to.connection && violatedProperty(from.flow, to.flow);
    if (broken) return `${broken}: the window of ${node} was ${from.flow.window.cwnd}`;
  }
  return undefined;
}

const isReacting = ({ phase }: Flow) => phase === 'reduced' || phase === 'recovery';

/** The name of the specification's property that this change of a flow violates. */
export function violatedProperty(from: Flow, to: Flow): string | undefined {
  const [before, after] = [from.window, to.window];
  const isSending = to.sent > Math.max(from.sent, to.acked);
  if (after.cwnd < 1) return 'CwndAtLeastOneInv';
  if (isSending && inflight(to) > after.cwnd) return 'InflightLeCwndProp';
  if (after.ssthresh < before.ssthresh && to.acked < from.recover) return 'HalveOncePerWindowProp';
  if (after.cwnd <= before.cwnd) return undefined;
  if (isReacting(from)) return 'NoGrowthInRecoveryProp';
  const isEarned = to.acked > from.acked && inflight(from) + 1 > before.cwnd;
  return isEarned ? undefined : 'GrowthIsEarnedProp';
}
