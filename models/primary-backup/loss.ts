/** The guarantee of every mode: a failover loses no more than the replication lag that a reply reported. */
import type { Condition, World } from 'lockstep/model';
import type { Entry } from '../../impl/primary-backup/message.ts';
import { diskOf, epochsOf, replicasOf, sent } from './disk.ts';

export const lossWithinLag: Condition = {
  name: 'within the reported replication lag',
  // The condition reads the messages that were sent.
  needsSteps: true,
  judge({ world }) {
    const logs = epochsOf(world).map((epoch) => writtenIn(world, epoch));
    const newest = logs.findLast((log) => log.length > 0) ?? [];
    for (const { epoch, position, dest, answer } of sent(world, 'Reply')) {
      const left = inCommon(logs[epoch - 1] ?? [], newest);
      if (left >= position - answer.lag) continue;
      const words = `${dest} was answered at position ${position} with a lag of ${answer.lag}, and ${left} entries are left`;
      return { verdict: 'violation', broken: 'within the reported replication lag', words };
    }
    return { verdict: 'ok' };
  },
};

function writtenIn(world: World, epoch: number): readonly Entry[] {
  return replicasOf(world).flatMap((name) => diskOf(world, name).written.get(epoch) ?? []);
}

/** An entry is known by its position and its epoch. */
function inCommon(one: readonly Entry[], other: readonly Entry[]): number {
  const parted = one.findIndex(({ epoch }, index) => epoch !== other[index]?.epoch);
  return parted < 0 ? one.length : parted;
}
