/**
 * What clients rely on, and others on the network. A client that is told that all has arrived can compare the checksum. And
 * whatever controller it has, it keeps to the window, and reacts once to what was in flight together.
 */
import type { Applied, Condition, FinishedRun, RecordedOperation } from 'lockstep/model';
import type { Client, Transfer } from '../../impl/congestion-control/client.ts';
import { checksumOf, noBytes, type Transferred } from '../../impl/congestion-control/message.ts';
import { type Flow, inflight } from '../../impl/congestion-control/sender.ts';

export const carefulTransfers: Condition = {
  name: 'intact transfers within the congestion window',
  judge({ world, steps }: FinishedRun) {
    const words = wrongChecksum(world.history) ?? wrongWindow(steps);
    if (words === undefined) return { verdict: 'ok' };
    return { verdict: 'violation', broken: words.split(':')[0] as string, words };
  },
};

/** The part of `carefulTransfers` that needs no steps. */
export const rightChecksums: Condition = {
  name: 'right checksums',
  judge: ({ world }) => carefulTransfers.judge({ world, steps: [] }),
};

/** The server counts on from transfer to transfer, and begins anew with each connection. */
function wrongChecksum(history: readonly RecordedOperation[]): string | undefined {
  const last = new Map<string, number>();
  for (const { process, operation, outcome } of history) {
    if (outcome?.type !== 'ok') {
      last.delete(process);
      continue;
    }
    const { bytes } = operation as Transfer;
    const { checksum } = outcome.output as Transferred;
    const possible = [noBytes, last.get(process) ?? noBytes].map((sum) => checksumOf(bytes, sum));
    if (!possible.includes(checksum))
      return `something else has arrived: ${process} wrote ${JSON.stringify(bytes)}`;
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
    const broken = from.connection === to.connection && promiseBroken(from.flow, to.flow);
    if (broken) return `${broken}: the window of ${node} was ${from.flow.window.cwnd}`;
  }
  return undefined;
}

const isReacting = ({ phase }: Flow) => phase === 'reduced' || phase === 'recovery';

/** By the names that the specification has for them. */
export function promiseBroken(from: Flow, to: Flow): string | undefined {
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
