/**
 * The picture of the chain: the committed values of each server, and the updates that it still
 * holds.
 */
import type { Lesson, Widget, World } from 'lockstep/model';
import type { Master } from '../../impl/chain-replication/master.ts';
import type { Server } from '../../impl/chain-replication/server.ts';
import { nodesWith, operationText, rowOf, valueText } from '../lib/picture.ts';

function roleOf({ role, view, self }: Server): string {
  if (role !== 'Member') return role.toLowerCase();
  return view.chain[0] === self ? 'head' : 'middle';
}

function picture(world: World): readonly Widget[] {
  const chain = nodesWith<Master>(world, 'chainLength')[0]?.state.config.chain ?? [];
  const place = (name: string) => (chain.includes(name) ? chain.indexOf(name) : chain.length);
  const servers = [...nodesWith<Server>(world, 'hist')].sort(
    (one, other) => place(one.name) - place(other.name),
  );
  const rows = servers.map((node) => {
    const { store, hist, committed } = node.state;
    const clean = [...store.versions].map(([key, { value, position }]) => ({
      text: `${key}=${valueText(value)}`,
      group: position,
      tone: 'solid' as const,
    }));
    const dirty = [...hist]
      .filter(([position]) => position > committed)
      .map(([position, { operation }]) => ({
        text: operationText(operation),
        group: position,
        tone: 'pending' as const,
      }));
    return rowOf(node, roleOf(node.state), [...clean, ...dirty]);
  });
  return [{ kind: 'queue', title: `Chain ${chain.join(' → ')} (solid: committed)`, rows }];
}

export const lesson: Lesson = { picture };
