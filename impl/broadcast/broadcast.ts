/** A group of nodes that broadcast to each other: its options and their defaults. */

import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkChoice, checkNonNegative, checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type MemberProgram, memberProgram } from './member-program.ts';
import type { Setting } from './message.ts';
import { broadcastShapes } from './shapes.ts';

const defaults = {
  kind: 'uniform',
  order: 'causal',
  seed: 0,
  inboxMax: 256,
  gossipTicks: 10,
} satisfies Partial<Setting>;

/**
 * By default the broadcast is uniform and causal, and every node relays to all others. The clients
 * are the nodes themselves. Throws RangeError if a limit is too small for the group to make
 * progress.
 */
export function broadcastGroup(
  group: Pick<Setting, 'nodes' | 'window'> & Partial<Setting>,
): Protocol<MemberProgram> {
  const { nodes, window } = group;
  const setting: Setting = { ...defaults, fanout: nodes.length, reorderMax: window, ...group };
  const { fanout, inboxMax, gossipTicks, reorderMax } = setting;
  checkPositive({ window });
  if (!(Math.min(fanout, inboxMax, gossipTicks) >= 1))
    throw new RangeError('fanout, inboxMax and gossipTicks must be at least 1');
  checkNonNegative({ reorderMax });
  checkChoice('kind', setting.kind, ['best effort', 'reliable', 'uniform']);
  checkChoice('order', setting.order, ['fifo', 'causal']);
  if (Number.isNaN(setting.seed)) throw new RangeError('seed must be a number');
  if (new Set(nodes).size < nodes.length) throw new RangeError('two nodes have one name');
  const program = memberProgram(setting);
  const checked = inPieces(
    validated(
      { name: 'broadcast', nodes, clients: nodes, program: () => program },
      broadcastShapes(nodes),
    ),
  );
  return withOptions(checked, setting, {
    fixed: ['kind', 'order', 'inboxMax', 'nodes'],
    changeable: ['window', 'fanout', 'seed', 'reorderMax', 'gossipTicks'],
  });
}
