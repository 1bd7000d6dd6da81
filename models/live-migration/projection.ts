/** Views of a world, for the mapping, the workload and the properties. */

import type { Protocol, World } from 'lockstep/model';
import type { Message, MessageOf, Row } from '../../impl/live-migration/message.ts';
import type { Migrator } from '../../impl/live-migration/migrator.ts';
import type { Phase } from '../../impl/live-migration/phase.ts';
import type { Store } from '../../impl/live-migration/store.ts';
import { cached } from '../lib/cached.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { recordsOf } from '../lib/world.ts';

export const servers = { x: 'x', y: 'y', migrator: 'migrator' };

export const isStore = (node: string): boolean => node === 'x' || node === 'y';

export const storeOf = (world: World, name: string): Store => recoveredState(world, name);

export const rowsOf = ({ rows }: Store): readonly Row[] =>
  [...rows.values()].flatMap((piece) => [...piece]);

export function migratorOf({ nodes }: World): Migrator | undefined {
  return nodes.get('migrator')?.state as Migrator | undefined;
}

/** The phase in which all nodes start. */
export const firstOf = cached(
  (protocol: Protocol): Phase =>
    (protocol.program('migrator').start('migrator', [], new Map()).state as Migrator).phase,
);

/** All phases so far. */
export function planOf(world: World): readonly Phase[] {
  return [firstOf(world.protocol), ...recordsOf<Phase>(world, 'migrator')];
}

export function sent<Type extends Message['type']>(
  { network }: World,
  ...types: Type[]
): readonly MessageOf<Type>[] {
  return (network.everSent as readonly Message[]).filter((message): message is MessageOf<Type> =>
    types.includes(message.type as Type),
  );
}
