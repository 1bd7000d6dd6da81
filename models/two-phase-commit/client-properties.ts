/** Properties of the client of a commit protocol. Two-phase commit and Paxos Commit share them. */
import {
  notBefore,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { Client, ClientOperation } from '../../impl/two-phase-commit/client.ts';
import { isTimer, outcomeIn } from '../lib/step-io.ts';

const isClient = (state: object): boolean => 'open' in state;
const asks = ({ effects }: TimedStep<Client>): boolean =>
  effects.some(
    (effect) => effect.kind === 'send' && ['Request', 'Inquiry'].includes(effect.message.type),
  );

export const clientSteps: readonly StepProperty[] = [
  stepProperty<Client>(
    'only a commit asks for the commit, and a client that knows the outcome answers by itself',
    (step) => isClient(step.before) && (step.event.type === 'call' || isTimer(step, 'retry')),
    (step) => {
      const { before, event, effects } = step;
      const types = effects.flatMap((effect) =>
        effect.kind === 'send' ? [effect.message.type] : [],
      );
      if (before.phase !== 'waiting') return types.length === 0 && outcomeIn(step)?.type === 'ok';
      const open = event.type === 'call' ? (event.operation as ClientOperation).type : before.open;
      return types.join() === (open === 'commit' ? 'Request' : 'Inquiry');
    },
  ),
  stepProperty<Client>(
    'a commit that is given up has an unknown outcome, and a query has failed',
    ({ before, event }) => isClient(before) && event.type === 'input' && before.open !== undefined,
    (step) => outcomeIn(step)?.type === (step.before.open === 'commit' ? 'info' : 'fail'),
  ),
];

export const clientTimed: readonly TimedProperty[] = [
  within<Client>('a client repeats its question every 10 ticks', {
    appliesTo: isClient,
    pending: ({ open }) => open !== undefined,
    closes: asks,
    ticks: 10,
  }),
  notBefore<Client>('a client does not repeat its question sooner', {
    appliesTo: isClient,
    opens: asks,
    forbids: (step) => isTimer(step, 'retry'),
    ticks: 10,
  }),
];
