/**
 * The guarantee to clients, for arbitrary clocks: each lock has fencing tokens, and protects a
 * value behind the fence.
 */
import {
  type FencingLockInput,
  type FencingLockOutput,
  type FencingLockState,
  fencingLock,
  type SequentialObject,
} from 'lockstep/model';
import type { Operation } from '../../impl/leader-lease/message.ts';

const lockWithStore = fencingLock();

/** The token says whose the lock was, so all clients can pass for one owner. */
const known = (input: Operation) => ({ ...input, owner: input.lock }) as FencingLockInput;

/** Each lock has its own value and tokens. A leader's read raises the fence, as a write does. */
export const fencedLocks: SequentialObject<FencingLockState, Operation, FencingLockOutput> = {
  name: 'fenced locks',
  initial: lockWithStore.initial,
  apply(state, input) {
    if (input.type === 'watch') return [{ state, output: false }];
    if (input.type === 'read' && input.token !== undefined) {
      const { token } = input;
      if (token < state.seen) return [{ state, output: false }];
      return [{ state: { ...state, seen: token }, output: state.value }];
    }
    const answers = lockWithStore.apply(state, known(input));
    // This protocol guarantees more than the object: a release or a write that can succeed does.
    if (input.type !== 'acquire') return answers.slice(0, 1);
    const waits = input.waits === true;
    return waits ? answers.filter(({ output }) => output !== null) : answers;
  },
  key: lockWithStore.key,
  partition: ({ lock }) => lock,
  isRead: (input, output) =>
    input.type === 'watch' ||
    ((input.type !== 'read' || input.token === undefined) &&
      (output === false || lockWithStore.isRead?.(known(input), output) === true)),
  describe: (input, output, outcome) =>
    input.type === 'watch'
      ? `watch ${input.token}`
      : lockWithStore.describe(known(input), output, outcome),
};
