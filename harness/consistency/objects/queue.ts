/**
 * A first-in first-out queue. Values need not be distinct; where they are, a duplicate dequeue
 * shows at once.
 */
import type { SequentialObject } from '../history.ts';
import { invalidRemoval } from '../impossible/removals.ts';
import { skippedElement } from '../impossible/skipped.ts';
import { contentKey } from '../plain.ts';
import { phrase, type Value } from './value.ts';

export type QueueInput =
  /** `null` cannot be enqueued: it is the output for an empty queue. */
  { readonly type: 'enqueue'; readonly value: NonNullable<Value> } | { readonly type: 'dequeue' };

/** dequeue: the oldest value, `null` when the queue is empty; enqueue: `null`. */
export type QueueOutput = Value;

/**
 * The sequential specification of a FIFO queue. Its inputs are `{ type: 'enqueue', value }`, which
 * returns `null`, and `{ type: 'dequeue' }`, which returns the oldest value, or `null` if the queue
 * is empty.
 */
export const queue: SequentialObject<readonly Value[], QueueInput, QueueOutput> = {
  name: 'queue',
  initial: [],
  apply(state, input) {
    if (input.type === 'enqueue') return [{ state: [...state, input.value], output: null }];
    if (state.length === 0) return [{ state, output: null }];
    return [{ state: state.slice(1), output: state[0]! }];
  },
  key: contentKey,
  isRead: (input, output) => input.type === 'dequeue' && output === null,
  impossible: (history, initial) =>
    invalidRemoval(history, { object: queue, initial, verb: 'enqueued', noun: 'queue' }),
  diagnose: (history, initial) =>
    skippedElement(history, { object: queue, initial, verb: 'enqueued', noun: 'queue' }),
  collection: {
    kind: 'queue',
    isEmpty: (state) => state.length === 0,
    access(input, output) {
      if (input.type === 'dequeue')
        return output === null ? { type: 'empty' } : { type: 'remove', value: output };
      return (output ?? null) === null ? { type: 'insert', value: input.value } : undefined;
    },
  },
  describe(input, output, outcome) {
    const words = input.type === 'enqueue' ? ['enqueue', input.value] : ['dequeue'];
    return phrase(words, { output, outcome, tells: input.type === 'dequeue' });
  },
};
