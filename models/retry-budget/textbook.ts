/** The model of the textbook version. It has no mapping, because the names agree. */
import {
  brokenSpec,
  call,
  defineModel,
  type Event,
  type FinishedRun,
  freeClients,
  input,
  type Mutant,
  patch,
  role,
  type TypesOf,
  timerBounds,
  type World,
} from 'lockstep/model';
import { type Policy, type Request, textbookRetry } from '../../impl/retry-budget/textbook.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

type Retry = TypesOf<typeof textbookRetry>;

/** As in the configuration. A full bucket pays for more retries than one call may make. */
const policy: Policy = {
  timeoutTicks: 10,
  backoffTicks: 16,
  backoffTicksMax: 24,
  attemptsMax: 3,
  retryCost: 2,
  tokensMax: 6,
};

const server = role(textbookRetry, 'executed');

function workload(callsMax: number): (world: World<Retry>) => readonly Event[] {
  return (world) => [
    ...freeClients(world, callsMax).flatMap((client) =>
      [true, false].map((isIdempotent) => call(client, { type: 'call', isIdempotent })),
    ),
    input('server', { isOverloaded: !server.state(world, 'server')?.isOverloaded }),
  ];
}

const condition = {
  name: 'each outcome is true of what the server has executed',
  judge({ world }: FinishedRun<Retry>): true | string {
    const executed: readonly Request[] = [...(server.state(world, 'server')?.executed ?? [])];
    for (const [index, { operation, outcome }] of world.history.entries()) {
      const times = executed.filter((request) => request.call === index + 1).length;
      const least = outcome?.type === 'ok' ? 1 : 0;
      const safe = operation.isIdempotent ? policy.attemptsMax : 1;
      const most = outcome?.type === 'fail' ? 0 : safe;
      if (times < least || times > most)
        return `call ${index + 1} ended as ${outcome?.type}, and was executed ${times} times`;
    }
    return true;
  },
};

const file = 'impl/retry-budget/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'retries have no budget',
    source:
      'the naive design, which causes cascading failures: Site Reliability Engineering, ch. 22',
    harm: 'An overloaded server gets three times the load.',
    code: [
      patch(file, 'mayRetry', 'client.tokens >= client.policy.retryCost', 'true'),
      patch(file, 'retry', ' - client.policy.retryCost', ''),
    ],
    spec: brokenSpec('MCTextbookRetryBrokenNoBudget.cfg', 'AmplificationInv'),
    demonstration: 'the server answers neither of two calls',
  },
  {
    name: 'any call is retried after a timeout',
    source: 'RFC 9110, section 9.2.2: only idempotent requests may be retried',
    harm: 'A payment whose response was lost is made twice.',
    code: [patch(file, 'isSafeToRetry', `isIdempotent || failure === 'refused'`, 'true')],
    spec: brokenSpec('MCTextbookRetryBrokenAnything.cfg', 'AtMostOnceInv'),
  },
  {
    name: 'a timeout is reported as a failure',
    source: 'Brooker, Timeouts, retries and backoff with jitter: the effect may have happened',
    harm: 'The caller is told that a call was not executed, although it was.',
    code: [patch(file, 'errorOf', `failure === 'refused' && `, '')],
  },
  {
    name: 'the bucket has no capacity',
    source: 'Site Reliability Engineering, chapter 21: the budget is for recent requests',
    harm: 'Tokens from a long calm pay for a storm of retries.',
    code: [patch(file, 'call', 'client.policy.tokensMax', 'Infinity')],
  },
];

const protocol = textbookRetry(policy);
const config = 'MCTextbookRetry.cfg';

export const model = defineModel({
  name: 'retry-budget/textbook',
  replay: {
    config,
    protocol,
    // Responses may be duplicated, but requests may not.
    options: { link: (from) => ({ order: 'any', lossy: true, duplicating: from === 'server' }) },
    workload: workload(12),
    faults: ['loss', 'duplication', 'reordering', 'partition'],
    histories: 400,
    eventsMax: 80,
  },
  condition,
  // The specification has no clock.
  stepProperties: [timerBounds({ timeout: policy.timeoutTicks, backoff: policy.backoffTicksMax })],
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
