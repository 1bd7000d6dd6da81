/**
 * Servers whose writes are durable at once, for the scopes of refine that have no crash. Each
 * pending sync would multiply the worlds. The main scope, replay and the soak have slow disks.
 */
import type { Effect, Program, Protocol, Step } from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import type { Input } from '../../impl/raft/node/node.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';

const storage: readonly string[] = ['write', 'truncate', 'rename', 'remove', 'sync'];

/**
 * Only a restart reads the ring, and only a clock reads a duration. Without both, more worlds are
 * equal.
 */
const emptyRing: Node['log'] = { start: 1, entries: [], durable: [], synced: 0, syncing: 0 };
const untimed = (effect: Effect): Effect =>
  effect.kind === 'setTimer' ? { ...effect, ticks: 1 } : effect;

/**
 * A server completes its syncs within the step. It also takes the input
 * `{ type: 'message', message }`, with which a workload delivers a message. `isDropped` selects
 * further effects that the scope leaves out, such as lost messages.
 */
export function withInstantDisk(
  protocol: Protocol,
  isDropped: (effect: Effect) => boolean = () => false,
): Protocol {
  const program = (name: string): Program<Node> => {
    const inner: Program<Node> = protocol.program(name);
    if (protocol.clients.includes(name)) return inner;
    const complete = (step: Step<Node>): Step<Node> => {
      let { state } = step;
      const effects = [...step.effects];
      for (const effect of effects) {
        const next = effect.kind === 'sync' ? inner.synced?.(state, effect.tag, 'ok') : undefined;
        state = next?.state ?? state;
        effects.push(...(next?.effects ?? []));
      }
      const isKept = (effect: Effect) => !storage.includes(effect.kind) && !isDropped(effect);
      return { state: { ...state, log: emptyRing }, effects: effects.filter(isKept).map(untimed) };
    };
    const completed = (step: Step<Node> | undefined) => step && complete(step);
    return {
      start: (...stored) => complete(inner.start(...stored)),
      receive: (node, message) => completed(inner.receive(node, message)),
      timeout: (node, timer) => completed(inner.timeout?.(node, timer)),
      input(node, given) {
        const input = given as Input;
        return completed(
          input.type === 'message'
            ? inner.receive(node, input.message)
            : inner.input?.(node, input),
        );
      },
    };
  };
  const validateInput: Protocol['validateInput'] = (input, node) =>
    (input as Input | null)?.type === 'message' ? undefined : protocol.validateInput?.(input, node);
  return { ...protocol, program, validateInput };
}

/** The event with which a workload gives a server a message. */
export function handTo(message: Message) {
  return { type: 'input', node: message.dest, input: { type: 'message', message } } as const;
}
