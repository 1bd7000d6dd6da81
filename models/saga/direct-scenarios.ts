/** Scenarios that call the implementation directly: a company with two items, and invalid options. */
import { type Scenario, scenario } from 'lockstep/model';
import type { Message } from '../../impl/saga/message.ts';
import { type Parties, saga } from '../../impl/saga/saga.ts';
import { DirectNode, messagesIn } from '../lib/direct-node.ts';
import { refusedOptions } from '../lib/refused-options.ts';

const companies = new Map([['hotel', new Map(Object.entries({ room: 1, suite: 0 }))]]);
const create = (options: Partial<Parties> = {}) =>
  saga({ agency: 'agency', clients: [], companies, sagasMax: 2, ...options });

/** The hotel's reply to a second saga that wants this item, while the first holds the only room. */
function replyFor(item: string): string {
  const hotel = new DirectNode<Message>(create(), 'hotel');
  const step = { source: 'agency', dest: 'hotel', step: 1, amount: 1, oldest: 1, isPivot: false };
  hotel.deliver({ type: 'Take', ...step, saga: 1, item: 'room' });
  const [reply] = messagesIn<Message>(hotel.deliver({ type: 'Take', ...step, saga: 2, item }));
  return reply?.type ?? 'none yet';
}

export const directScenarios: readonly Scenario[] = [
  scenario('a step waits only for holds on its own item')
    .from('the semantic lock')
    .expect(() => replyFor('room'), 'none yet')
    .expect(() => replyFor('suite'), 'Refused'),
  refusedOptions(create, [
    [{ sagasMax: 0 }, 'sagasMax'],
    [{ ticks: { retry: 0, timeout: 100 } }, 'retry'],
  ]),
];
