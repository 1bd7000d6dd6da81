/** The picture for the study site: every replica's log, coloured by epoch, and the membership. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Entry } from '../../impl/primary-backup/message.ts';
import type { Replica } from '../../impl/primary-backup/replica.ts';
import {
  ackedIn,
  diskOf,
  epochsOf,
  membershipOf,
  primariesOf,
  proposedIn,
  replicasOf,
} from './disk.ts';

function textOf({ request }: Entry): string {
  if (request === null) return 'no-op';
  const { operation } = request;
  return (operation.type === 'put' ? `put ${operation.value}` : operation.type).slice(0, 12);
}

function roleOf(world: World, server: string): string {
  const state = world.nodes.get(server)?.state as Replica | undefined;
  if (state === undefined) return 'down';
  if (state.recoveryId !== undefined) return 'recovering';
  if (state.serving === null) return `backup, epoch ${state.epoch}`;
  return `${state.epoch < primariesOf(world).length ? 'deposed ' : ''}primary, epoch ${state.epoch}`;
}

/** An entry is solid once a primary whose log has it has acknowledged its position. */
function logs(world: World): Widget {
  const acknowledged = epochsOf(world).map((epoch) => {
    const { written } = diskOf(world, primariesOf(world)[epoch - 1] ?? 'None');
    return (written.get(epoch) ?? []).slice(0, ackedIn(world, epoch));
  });
  const rows = replicasOf(world).map((label) => ({
    label,
    note: roleOf(world, label),
    cells: diskOf(world, label).log.map((entry, at): Cell => {
      const isAcknowledged = acknowledged.some((log) => log[at]?.epoch === entry.epoch);
      return {
        text: textOf(entry),
        group: entry.epoch,
        tone: isAcknowledged ? 'solid' : 'pending',
      };
    }),
  }));
  return { kind: 'log', title: 'Logs, coloured by epoch', rows };
}

function membership(world: World): Widget {
  const { assigned, inSync } = membershipOf(world);
  const columns = replicasOf(world);
  const proposed = proposedIn(world, primariesOf(world).length);
  const rows = Object.entries({ assigned, 'in sync': inSync, proposed }).map(([label, set]) => ({
    label,
    cells: columns.map(
      (server): Cell => (set.includes(server) ? { text: 'yes', tone: 'solid' } : { text: '' }),
    ),
  }));
  return { kind: 'table', title: 'Membership', columns, rows };
}

export const lesson: Lesson = {
  picture: (world) => (world.nodes.has('coordinator') ? [logs(world), membership(world)] : []),
};
