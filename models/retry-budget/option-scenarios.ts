/** Scenarios that call the implementation directly: its options, its limits, and the jitter of many calls. */
import { type Scenario, scenario } from 'lockstep/model';
import { frontProgram } from '../../impl/retry-budget/front.ts';
import type { Call, Hedging, Message, Setting } from '../../impl/retry-budget/message.ts';
import type { Failure } from '../../impl/retry-budget/policy.ts';
import { retryBudget } from '../../impl/retry-budget/retry-budget.ts';
import { DirectNode, messagesIn } from '../lib/direct-node.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { policy, unhedged } from './scopes.ts';

const idempotent: Call = { to: 's1', body: 'a1', again: true, left: 100 };
const request = { type: 'Request', source: 'alice', dest: 'front', ...idempotent } as const;

const hedged = (hedging: Partial<Hedging>): Setting => ({
  ...unhedged,
  hedging: { delayTicks: 1, replicaGroups: [['s1', 's2']], ...hedging },
});

/** The backoffs of calls that time out together at one front, whose budget allows every retry. */
function backoffsOf(count: number): readonly number[] {
  const front = frontProgram({
    ...unhedged,
    callsMax: count,
    policy: { ...policy, pauseTicks: 16, retryCost: 0 },
    next: undefined,
  });
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  const busy = numbers.reduce(
    (state, number) => front.receive(state, { ...request, number })?.state ?? state,
    front.start('front', [], new Map()).state,
  );
  return numbers
    .flatMap((number) => front.timeout?.(busy, `wait ${number} alice`)?.effects ?? [])
    .flatMap((effect) => (effect.kind === 'setTimer' ? [effect.ticks] : []));
}

/** The deadlines of an attempt and its hedge, if the hedging delay is this long. The attempt's deadline is 26 ticks. */
function deadlinesWith(delayTicks: number): string {
  const front = frontProgram({
    ...hedged({ delayTicks }),
    policy: { ...policy, retryCost: 0 },
    next: undefined,
  });
  const { state } = front.start('front', [], new Map());
  const begun = front.receive(state, { ...request, number: 1 });
  const hedge = begun && front.timeout?.(begun.state, 'hedge 1 alice');
  return [...(begun?.effects ?? []), ...(hedge?.effects ?? [])]
    .flatMap((one) =>
      one.kind === 'send' && one.message.type === 'Request' ? [one.message.left] : [],
    )
    .join(' and ');
}

/** The result of a call with time for one attempt, if its attempt and then its hedge fail in these ways. */
function resultAfter(...results: readonly Failure[]): string {
  const fronts = [{ node: 'front', policy: { ...policy, retryCost: 0 } }] as const;
  const front = new DirectNode<Message>(retryBudget({ ...hedged({}), fronts }), 'front');
  const sent = [
    ...front.deliver({ ...request, number: 1, left: policy.tryTicks }),
    ...front.fire('hedge 1 alice'),
  ];
  const responses = messagesIn<Message>(sent).map(({ dest: source, number }, index): Message => {
    return { type: 'Response', source, dest: 'front', number, result: results[index] as Failure };
  });
  return messagesIn<Message>(front.deliver(...responses))
    .flatMap((message) => (message.type === 'Response' ? [message.result.type] : []))
    .join(' ');
}

const refusal = { type: 'refused', after: 0 } as const;

const verdictOn = (left: number): string =>
  retryBudget(unhedged).validateOperation?.({ ...idempotent, left }, 'alice') === undefined
    ? 'accepted'
    : 'refused';

export const optionScenarios: readonly Scenario[] = [
  scenario('calls that time out together retry at different times')
    .from('Brooker, Timeouts, retries and backoff with jitter')
    .check(() => {
      const distinct = new Set(backoffsOf(32)).size;
      return distinct >= 8 ? undefined : `32 calls use only ${distinct} of 16 backoffs`;
    }),
  scenario('a hedge is sent only if time remains for it')
    .from('a hedge shares the timeout of its attempt')
    .expect(() => [25, 26].map(deadlinesWith).join('; '), '26 and 1', '26'),
  scenario('a refused hedge does not hide that its attempt may have been executed')
    .from('the meaning of a failed call')
    .expect(() => resultAfter({ type: 'unknown' }, refusal), 'unknown')
    .expect(() => resultAfter(refusal, refusal), 'refused'),
  scenario('a deadline is at most 1,000,000 ticks')
    .from('the documentation of the options')
    .expect(() => [1_000_000, 1_000_001].map(verdictOn).join('; '), 'accepted', 'refused'),
  refusedOptions(
    retryBudget,
    [
      [hedged({ delayTicks: 0 }), 'delayTicks'],
      [hedged({ replicaGroups: [['s1']] }), 'two or more distinct servers'],
      [hedged({ replicaGroups: [['s1', 's2', 's1']] }), 'two or more distinct servers'],
      [hedged({ replicaGroups: [['s1', 'front']] }), 'two or more distinct servers'],
    ],
    [hedged({})],
  ),
];
