/** Checks of mechanisms below the specifications: the progress of anti-entropy, the durability of the floor, and the timers. */
import { type Effect, stepProperty, within } from 'lockstep/model';
import { type Message, type MessageOf, ticks } from '../../impl/dynamo-store/message.ts';
import type { Replica } from '../../impl/dynamo-store/replica.ts';
import { keepsAny, type Spare } from '../../impl/dynamo-store/spare.ts';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import { isWithin } from '../../impl/lib/version-vector.ts';

export const stepProperties = [
  stepProperty<Replica>(
    'after a leaf has arrived, sending it again would change no hash',
    ({ event }) => event.type === 'deliver' && event.message.type === 'Leaf',
    ({ after, event }) => {
      const { entries } = (event as { readonly message: unknown }).message as MessageOf<'Leaf'>;
      const missed = entries.find(
        ([key, { context }]) =>
          !isWithin(context, valueAt(after.tree.entries, key)?.context ?? after.floor),
      );
      return missed === undefined || `the context of ${missed[0]} was not merged`;
    },
  ),
];

function sends(effects: readonly Effect[], type: Message['type']): boolean {
  return effects.some((effect) => effect.kind === 'send' && effect.message.type === type);
}

export const timed = [
  within<Spare>('a spare node hands off its hints periodically, also while more arrive', {
    appliesTo: (state) => 'kept' in state,
    pending: keepsAny,
    closes: ({ effects }) => sends(effects, 'Store'),
    ticks: ticks.handOff,
  }),
  within<Replica>('a replica that may differ from another starts a comparison periodically', {
    appliesTo: (state) => 'behind' in state,
    pending: ({ behind }) => behind.length > 0,
    // When the last replica confirms, the floor rises, and a new period begins to spread it.
    closes: ({ node, event, effects, before, after }) =>
      (event.type === 'timer' && sends(effects, 'Compare')) ||
      before?.floor[node] !== after?.floor[node],
    ticks: ticks.compare,
  }),
];
