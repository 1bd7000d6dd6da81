/**
 * Protects a transactional store from delayed copies of requests. A store forgets its open
 * transactions in a crash, so a late `Begin` would open one again, and its client would commit what
 * is left of it. Each start of the store is therefore a new incarnation. Replies name it, and a
 * client's requests name the one in which their transaction began.
 */
import type { Effect, Program, Step } from '../../protocol.ts';
import { persist } from '../effects.ts';
import { type Message, replyTo } from './message.ts';
import { type Tx, txOf } from './names.ts';

interface Started {
  readonly incarnation: number;
}

interface Store extends Partial<Started> {
  readonly transactions: ReadonlyMap<Tx, unknown>;
}

const isStarted = (record: object): record is Started => 'incarnation' in record;

/**
 * If not `isOn`, the store works as before, and its records of earlier incarnations are only kept.
 */
export function withIncarnations<State extends Store, Durable extends object, Input>(
  store: Program<State, Message, Durable, never, Input, Effect<Message, Durable>>,
  isOn: boolean,
): Program<State, Message, Durable | Started, never, Input> {
  type Records = readonly (Durable | Started)[];
  const own = (records: Records) =>
    records.filter((record): record is Durable => !isStarted(record));
  return {
    start(self, records, files) {
      const step = store.start(self, own(records), files);
      if (!isOn) return step;
      const started = { incarnation: (records.findLast(isStarted)?.incarnation ?? 0) + 1 };
      return { state: { ...step.state, ...started }, effects: [persist(started), ...step.effects] };
    },
    compacted: (self, records) => [
      ...records.filter(isStarted).slice(-1),
      ...(store.compacted?.(self, own(records)) ?? own(records)),
    ],
    receive(state, message) {
      if (!isReopened(state, message)) return stamped(store.receive(state, message));
      return stamped({
        state,
        effects: [replyTo(message.source, message.number, 'end', { type: 'gone' })],
      });
    },
    timeout: (state, timer) => stamped(store.timeout?.(state, timer)),
    input: (state, input) => stamped(store.input?.(state, input)),
  };
}

/**
 * The request is for a transaction of an earlier incarnation, and a late `Begin` has opened another
 * one under its number.
 */
function isReopened({ incarnation, transactions }: Store, message: Message): boolean {
  if (incarnation === undefined || message.incarnation === undefined) return false;
  return (
    message.incarnation !== incarnation && transactions.has(txOf(message.source, message.number))
  );
}

function stamped<State extends Store, Durable>(
  step: Step<State, Effect<Message, Durable>> | undefined,
): Step<State, Effect<Message, Durable>> | undefined {
  const incarnation = step?.state.incarnation;
  if (step === undefined || incarnation === undefined) return step;
  const effects = step.effects.map((effect) =>
    effect.kind === 'send' ? { ...effect, message: { ...effect.message, incarnation } } : effect,
  );
  return { state: step.state, effects };
}
