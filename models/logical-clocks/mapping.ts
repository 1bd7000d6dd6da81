/**
 * Maps worlds of impl/logical-clocks to states of specs/logical-clocks/LamportMutex.tla. Each event
 * that a process persists is one action. A message is in flight until its receiver has processed
 * it, however often the network loses or duplicates it.
 */
import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import { type LockNode, replay } from '../../impl/logical-clocks/lock-program.ts';
import type { LinkMessage, ProcessEvent } from '../../impl/logical-clocks/message.ts';
import { linkTo, newProcess, type Process } from '../../impl/logical-clocks/process.ts';
import { mapOf } from '../lib/collections.ts';

const spec = defineSignature({
  module: 'LamportMutex',
  variables: ['clock', 'queue', 'heard', 'net'],
  actions: {
    Request: ['p', 'lock'],
    Release: ['p', 'lock'],
    TakeRequest: ['p', 'q'],
    TakeReply: ['p', 'q'],
    TakeRelease: ['p', 'q'],
    Crash: ['p'],
  },
});
type Action = ActionOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const { nodes } = world.protocol;
    const known = mapOf(nodes, (name) => processIn(world, name));
    const forAll = <T>(value: (process: Process, name: string) => T) =>
      new Map([...known].map(([name, process]) => [name, value(process, name)]));
    return {
      clock: forAll(({ stamp }) => stamp.time),
      queue: forAll(requestsOf),
      heard: forAll(({ heard }) => mapOf(nodes, (name) => heard.get(name) ?? 0)),
      net: forAll((from) =>
        forAll((to, name) => {
          const { taken } = linkTo(to, from.self);
          const letters = linkTo(from, name).waiting.filter(({ number }) => number > taken);
          return letters.map(abstractMessage);
        }),
      ),
    };
  },

  actions: {
    deliver: written,
    call: written,
    input: written,
    // The process releases its locks.
    restart: written,
    timer: stutter,
    crash: ({ node }) => ['Crash', node],
  },
});

function written({ node, effects }: MappingContext): MappedOf<typeof spec> {
  return effects.flatMap((effect): readonly Action[] =>
    effect.kind === 'persist' ? [actionOf(node, effect.record as ProcessEvent)] : [],
  );
}

function actionOf(node: string, event: ProcessEvent): Action {
  if (event.type === 'request') return ['Request', node, event.lock];
  if (event.type === 'release') return ['Release', node, event.lock];
  return [`Take${event.letter.type}`, node, event.letter.source];
}

function abstractMessage(letter: LinkMessage) {
  const { type, stamp } = letter;
  return type === 'Reply'
    ? { type, time: stamp.time }
    : { type, time: stamp.time, lock: letter.lock };
}

function requestsOf({ queue }: Process) {
  const requests = [...queue].flatMap(([lock, times]) =>
    [...times].map(([process, time]) => ({ time, process, lock })),
  );
  return new Set(requests);
}

/** The state of a process. A process that is down has the state that it will recover. */
export function processIn({ protocol, nodes }: World, name: string): Process {
  const { state, records = [] } = nodes.get(name) ?? {};
  if (state !== undefined) return (state as LockNode).known;
  return replay(newProcess(name, protocol.nodes), records as readonly ProcessEvent[]);
}
