/** The guarantee to clients: a completed transfer returns the checksum of its bytes. */
import type { Condition, FinishedRun, RecordedOperation } from 'lockstep/model';
import type { Transfer } from '../../impl/congestion-control/client.ts';
import type { Transferred } from '../../impl/congestion-control/message.ts';

const emptyChecksum = 0x811c9dc5;

/**
 * FNV-1a by its definition, so that a bug in the code's version does not hide. The result is a
 * signed 32-bit integer.
 */
function checksumOf(bytes: string, before: number): number {
  let sum = before;
  for (const unit of bytes.split(''))
    sum = Number(BigInt.asIntN(32, (BigInt(sum) ^ BigInt(unit.charCodeAt(0))) * 16_777_619n));
  return sum;
}

export const intactTransfers: Condition = {
  name: 'intact transfers',
  judge({ world }: FinishedRun) {
    const words = wrongChecksum(world.history);
    if (words === undefined) return { verdict: 'ok' };
    return { verdict: 'violation', broken: words.split(':')[0] as string, words };
  },
};

/**
 * A checksum covers all transfers of a connection. A crash between two calls is not in the history,
 * so either start is accepted.
 */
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
