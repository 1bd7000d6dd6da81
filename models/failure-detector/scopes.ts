/** Small groups, for `refine`. */

import type { Effect, Protocol } from 'lockstep/model';
import { failureDetector } from '../../impl/failure-detector/failure-detector.ts';
import { mapPrograms } from '../lib/programs.ts';

const group = (nodes: readonly string[], incarnationMax: number, limits = {}) =>
  failureDetector({
    nodes,
    seeds: ['a'],
    windowBeats: 1,
    doubtMax: 0,
    numbers: 1,
    copies: 0,
    incarnationMax,
    ...limits,
  });

/** One node probes, and the others only answer. */
function watchedBy(watcher: string, protocol: Protocol): Protocol {
  return mapPrograms(protocol, (whole, node) =>
    node === watcher ? whole : { ...whole, timeout: () => undefined },
  );
}

const isNews = (effect: Effect): boolean =>
  effect.kind === 'send' && effect.message.type === 'News';

/**
 * Nothing from a reaches b. The replies to `Join` are lost too: they multiply the worlds, and
 * probes carry the same claims.
 */
function withCutLink(protocol: Protocol): Protocol {
  return mapPrograms(protocol, (whole, node) => ({
    ...whole,
    receive(state, message) {
      if (message.source === 'a' && node === 'b') return undefined;
      const step = whole.receive(state, message);
      return step && { ...step, effects: step.effects.filter((effect) => !isNews(effect)) };
    },
  }));
}

export const watching = watchedBy('a', group(['a', 'b'], 2));
export const leaving = watchedBy(
  'a',
  group(['a', 'b'], 1, { windowBeats: 2, doubtMax: 2, numbers: 2, copies: 2 }),
);
export const returning = watchedBy('a', group(['a', 'b'], 1));
export const probingIndirectly = withCutLink(watchedBy('a', group(['a', 'b', 'c'], 2)));
