/** Checks of mechanisms below the specifications: the window, anti-entropy and its timer. */
import { nodeInvariant, stepProperty, within } from 'lockstep/model';
import { isRemoved, keptOf, knownOf, type Member } from '../../impl/broadcast/member.ts';
import type { Message } from '../../impl/broadcast/message.ts';
import { gossipTicks } from '../../impl/broadcast/spread.ts';

export const invariants = [
  nodeInvariant<Member>(
    'a node keeps at most a window of its own messages',
    () => true,
    (state) => keptOf(state, state.self).length <= state.setting.window,
  ),
];

export const stepProperties = [
  stepProperty<Member>(
    'a comparison sends all that the other node lacks, up to the window',
    ({ event, before }) =>
      event.type === 'deliver' &&
      ['Compare', 'Compared'].includes(event.message.type) &&
      before.setting.kind !== 'best effort' &&
      !isRemoved(before),
    ({ event, before, after, effects }) => {
      const { source } = (event as { readonly message: unknown }).message as Message;
      const has = knownOf(after, source);
      const lacking = before.kept.flatMap((posts, index) =>
        posts.filter(({ number }) => number > (has[index] ?? 0)),
      );
      const copies = effects.filter((one) => one.kind === 'send' && one.message.type === 'Copy');
      return (
        copies.length === Math.min(lacking.length, before.setting.window) ||
        `${source} lacks ${lacking.length} messages, and is sent ${copies.length}`
      );
    },
  ),
];

export const timed = [
  within<Member>('a node that keeps messages runs anti-entropy periodically', {
    pending: (state) => !isRemoved(state) && state.kept.some((posts) => posts.length > 0),
    closes: ({ event }) => event.type === 'timer',
    ticks: gossipTicks,
  }),
];
