/**
 * The mapping to specs/lease-cache/InvalidationDaemon.tla. It covers all keys, each named by its
 * position in `keysOf`.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { Database } from '../../impl/lease-cache/database.ts';
import type { LogRecord, Message, MessageOf } from '../../impl/lease-cache/message.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { positionOf, writesOf } from './mapping.ts';
import { database } from './nodes.ts';

const spec = defineSignature({
  module: 'InvalidationDaemon',
  variables: ['written', 'due', 'requested', 'confirmed'],
  actions: {
    Write: ['k'],
    InvalidateDue: ['k'],
    Invalidate: ['k', 'write'],
    NoteInvalidated: ['k'],
  },
});

type KeysOf = (world: World) => readonly string[];

export const daemonMapping = (keysOf: KeysOf) =>
  spec.mapping({
    strict: true,
    abstraction(world) {
      const keys = keysOf(world);
      const messages = (world.network.everSent as readonly Message[]).filter(isOfDaemon);
      const newest = (type: Message['type']): readonly number[] =>
        keys.map((key) => {
          const about = messages.filter((message) => message.type === type && message.key === key);
          return Math.max(0, ...about.map((message) => positionOf(world, message)));
        });
      return {
        written: keys.map((key) => writesOf(world, key).length),
        due: new Set([...databaseOf(world).due.keys()].map((key) => keys.indexOf(key) + 1)),
        requested: newest('Invalidate'),
        confirmed: newest('Invalidated'),
      };
    },
    actions: {
      deliver: (context) => actionsOf(context, keysOf),
      timer: (context) => actionsOf(context, keysOf),
      crash: stutter,
      restart: stutter,
    },
  });

function isOfDaemon(message: Message): message is MessageOf<'Invalidate' | 'Invalidated'> {
  if (message.type === 'Invalidate') return message.source === database;
  return message.type === 'Invalidated' && message.dest === database;
}

/** While the database is down: its state after a restart. */
export const databaseOf = (world: World): Database => recoveredState(world, database);

function actionsOf(
  { node, after, effects }: MappingContext,
  keysOf: KeysOf,
): readonly ActionOf<typeof spec>[] {
  const numberOf = (key: string): number => keysOf(after).indexOf(key) + 1;
  return effects.flatMap((effect): readonly ActionOf<typeof spec>[] => {
    if (effect.kind === 'persist' && node === database) {
      const { type, key } = effect.record as Exclude<LogRecord, { type: 'snapshot' }>;
      return [[type === 'committed' ? 'Write' : 'NoteInvalidated', numberOf(key)]];
    }
    const message = effect.kind === 'send' ? (effect.message as Message) : undefined;
    if (message === undefined || !isOfDaemon(message)) return [];
    if (message.type === 'Invalidate') return [['InvalidateDue', numberOf(message.key)]];
    return [['Invalidate', numberOf(message.key), positionOf(after, message)]];
  });
}
