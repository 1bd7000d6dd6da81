/**
 * Scenarios of the cart: what needs no coordination, what goes wrong without a seal, and what the
 * seal repairs.
 */
import {
  arrive,
  cut,
  type FinishedRun,
  lose,
  type Moves,
  overtake,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Contents } from '../../impl/calm-cart/cart.ts';
import type { Operation } from '../../impl/calm-cart/message.ts';
import { divergence, linearizableWithout } from './condition.ts';
import { add, ask, remove } from './workload.ts';

/** The result of each query, and of each call that did not succeed. */
function results({ world }: FinishedRun): string {
  const lines = world.history.flatMap(({ operation, outcome }) => {
    const { type } = operation as Operation;
    if (outcome?.type !== 'ok') return [`${type}: ${outcome?.type ?? 'waits'}`];
    const items = (outcome.output as Contents).map(([item, quantity]) => `${quantity} ${item}`);
    return 'item' in (operation as Operation) ? [] : [`${type}: ${items.join(', ') || 'nothing'}`];
  });
  return lines.join('; ');
}

const atFirst = work('alice', 'r1');
const atSecond = work('alice', 'r2');
const retry = timer('alice', 'retry');

/** The second replica has both additions, but the removal of the book is still on its way there. */
const removalIsLate: Moves = [
  add('book'),
  atFirst,
  ...arrive('Gossip r1 r2'),
  remove('book'),
  atFirst,
  add('lamp'),
  ...lose('Request'),
  retry,
  atSecond,
];

export const scenarios: readonly Scenario[] = [
  scenario('updates and the monotonic query are answered during a partition')
    .from('Hellerstein and Alvaro 2020: monotonic programs need no coordination')
    .play(cut(['r1'], ['r2', 'r3']), cut(['r2', 'r3'], ['r1']))
    .play(add('book'), atFirst, remove('book'), atFirst, ask('added'), atFirst)
    .expect(results, 'added: 1 book'),
  scenario('without a seal, the checkout charges for a book that was removed')
    .from('DeCandia et al., SOSP 2007, section 4.4: deleted items resurface')
    .play(removalIsLate, ask('unsealedCheckout'), atSecond)
    .expect(results, 'unsealedCheckout: 1 book, 1 lamp')
    .expect((run) => linearizableWithout().judge(run).verdict, 'violation')
    .expect(
      ({ world }) => divergence(world, 'unsealedCheckout')?.slice(0, 13) ?? '',
      'not confluent',
    ),
  scenario('a sealed checkout waits for the missing removal')
    .from('Conway et al., SoCC 2012: the monotone checkout')
    .play(removalIsLate, ask('checkout'), atSecond, arrive('Gossip r1 r2'), atSecond)
    .expect(results, 'checkout: 1 lamp'),
  scenario('a removal that overtakes its addition still removes')
    .from('Alvaro et al., CIDR 2011: the disorderly cart')
    .play(
      add('book'),
      atFirst,
      remove('book'),
      atFirst,
      overtake('Gossip r1 r2'),
      arrive('Gossip r1 r2'),
    )
    .play(ask('checkout'), lose('Request'), retry, atSecond)
    .expect(results, 'checkout: nothing'),
  scenario('a sealed cart takes no update, and a repeated checkout returns the same order')
    .from('Conway et al., SoCC 2012: a cart has one checkout')
    .play(add('book'), atFirst, ask('checkout'), atFirst, reboot('alice'))
    .play(add('lamp'), atFirst, ask('checkout'), atFirst)
    .expect(results, 'checkout: 1 book; add: fail; checkout: 1 book'),
];
