/**
 * The mapping to DaemonTimer.tla. It checks when the timer starts and stops; properties.ts checks
 * its length.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { LogRecord } from '../../impl/lease-cache/message.ts';
import { databaseOf } from './daemon-mapping.ts';
import { database } from './nodes.ts';
import { keysOf } from './settings.ts';

const spec = defineSignature({
  module: 'DaemonTimer',
  variables: ['due', 'left', 'waited'],
  actions: { Write: ['k'], StartTimer: [], Tick: [], Fire: [], Confirm: ['k'], Crash: [] },
});
type Actions = readonly ActionOf<typeof spec>[];

/** The timer need not be cancelled when no key is due. */
const isRunning = (world: World): boolean =>
  databaseOf(world).due.size > 0 && world.nodes.get(database)?.timers.has('daemon') === true;

function steps({ node, event, effects, before, after }: MappingContext): Actions {
  if (node !== database) return [];
  const fired: Actions = event.type === 'timer' && isRunning(before) ? [['Tick'], ['Fire']] : [];
  const caused = effects.flatMap((effect): Actions => {
    if (effect.kind === 'setTimer') return [['StartTimer']];
    if (effect.kind !== 'persist') return [];
    const { type, key } = effect.record as Exclude<LogRecord, { type: 'snapshot' }>;
    return [[type === 'committed' ? 'Write' : 'Confirm', keysOf(after).indexOf(key) + 1]];
  });
  return [...fired, ...caused];
}

export const timerMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const keys = keysOf(world);
    return {
      due: new Set([...databaseOf(world).due.keys()].map((key) => keys.indexOf(key) + 1)),
      left: isRunning(world) ? 1 : -1,
      // The only tick of a period passes in the step in which the timer fires.
      waited: keys.map(() => 0),
    };
  },
  actions: {
    deliver: steps,
    timer: steps,
    restart: steps,
    crash: ({ node }) => (node === database ? ['Crash'] : stutter),
  },
});
