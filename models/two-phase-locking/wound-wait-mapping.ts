/**
 * Maps the store under wound-wait to WoundWait.tla. A transaction of the specification is a session
 * of the code, since a retry has a new number. With deadlock detection this mapping stays in its
 * initial state.
 */
import {
  defineMapping,
  type Mapped,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import { type Message, storeName } from '../../impl/lib/transactions/message.ts';
import { sessionOf, txOf } from '../../impl/lib/transactions/names.ts';
import { type Lock, noLocks } from '../../impl/two-phase-locking/locks.ts';
import type { Store } from '../../impl/two-phase-locking/store.ts';
import { mapOf } from '../lib/collections.ts';
import { keysIn, lockOn, missingLocks, storeNode } from './mapping.ts';
import { settingOf } from './scopes.ts';

export const woundWaitMapping = defineMapping({
  module: 'WoundWait',
  strict: true,

  abstraction: (world) => {
    const { sessions, keys } = settingOf(world);
    const store = storeOf(world);
    const locks = store?.locks ?? noLocks;
    const txIn = (session: string) => txOf(session, store?.sessions.get(session)?.number ?? 0);
    const perSession = <T>(value: (session: string) => T) => mapOf(sessions, value);
    const locked = (mode: Lock['mode']) =>
      perSession(
        (session) => new Set(keys.filter((key) => lockOn(locks, txIn(session), key) === mode)),
      );
    const running = [...locks.timestamps].map(([tx, age]) => [sessionOf(tx), age] as const);
    return {
      status: perSession((session) => {
        if (store?.transactions.has(txIn(session))) return 'running';
        return store?.wounded.has(session) ? 'wounded' : 'idle';
      }),
      ages: [...running, ...(store?.wounded ?? [])]
        .sort(([, one], [, other]) => one - other)
        .map(([session]) => session),
      shared: locked('read'),
      exclusive: locked('write'),
      waiting: new Set(
        locks.queue.map((request) => ({
          ...missingLocks(locks, request, keys),
          tx: sessionOf(request.tx),
        })),
      ),
    };
  },

  actions: {
    // A request may be late or repeated, or ask for locks that its transaction holds.
    deliver: (context) => orStutter(served(context, context.event.message as Message)),
    input: (context) => orStutter(served(context, context.event.input as Message)),
    timer: (context) =>
      isStep(context) ? ['Expire', sessionOf(timerParts(context.event.timer)[1])] : stutter,
    // A store without transactions loses nothing.
    crash: ({ node }) => (node === storeName ? orStutter(['Crash']) : stutter),
    call: stutter,
  },
});

function storeOf(world: World): Store | undefined {
  const { deadlocks, isolation } = settingOf(world);
  const isCompared = deadlocks === 'wound-wait' && isolation === 'serializable';
  return isCompared ? (storeNode(world).state as Store | undefined) : undefined;
}

/** A crash in the middle of a step resets all variables, whatever the step did. */
const isStep = ({ node, after }: MappingContext): boolean =>
  node === storeName && storeOf(after) !== undefined;

function served(context: MappingContext, message: Message): Mapped {
  if (!isStep(context) || message.type === 'Reply') return stutter;
  const { source } = message;
  if (message.type === 'Begin')
    return [
      storeOf(context.before)?.sessions.get(source)?.end === 'open' ? 'Abort' : 'Begin',
      source,
    ];
  if (message.type !== 'Access') return [message.type, source];
  const { access } = message;
  const keys =
    access.type === 'scan' ? keysIn(settingOf(context.before).keys, access) : [access.key];
  const mode = access.type === 'read' || access.type === 'scan' ? 'read' : 'write';
  return ['Acquire', source, mode, new Set(keys)];
}
