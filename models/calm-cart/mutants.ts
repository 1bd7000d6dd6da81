/** Ways to lose monotonicity or availability, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/calm-cart/${name}.ts`;

export const mutants: readonly Mutant[] = [
  {
    name: 'the checkout reads the local facts without waiting',
    source: 'DeCandia et al. 2007, section 4.4',
    harm: 'The client pays for an item that it removed.',
    code: [patch(file('replica'), 'checkout', '!isComplete(cartAt(replica, cart))', 'false')],
    demonstration: 'a sealed checkout waits for the missing removal',
    spec: brokenSpec('MCCalmCartBrokenNoSeal.cfg', 'SealedCorrectInv'),
  },
  {
    name: 'the manifest is whatever the replica has when the seal arrives',
    source: 'Conway et al. 2012',
    harm: 'The order lacks an update that another replica acknowledged.',
    code: [
      patch(
        file('cart'),
        'isComplete',
        'cart.get(cart.size)',
        'cart.get(Math.max(...cart.keys()))',
      ),
    ],
    demonstration: 'a sealed checkout waits for the missing removal',
    spec: brokenSpec('MCCalmCartBrokenManifest.cfg', 'SealedCorrectInv'),
  },
  {
    name: 'a removal is a set difference',
    source: 'Alvaro et al. 2011, the destructive cart',
    harm: 'A late addition brings the item back at one replica.',
    code: [
      patch(
        file('replica'),
        'withRecord',
        'join(cartAt(replica, cart), new Map([[position, fact]]))',
        "fact.type === 'remove' ? new Map([...cartAt(replica, cart)].filter(([, old]) => old.type !== 'add' || old.item !== fact.item)) : join(cartAt(replica, cart), new Map([[position, fact]]))",
      ),
    ],
    spec: brokenSpec('MCCalmCartBrokenSubtract.cfg', 'ConfluenceInv'),
  },
  {
    name: 'a sealed cart takes updates, and a second seal',
    source: 'Conway et al. 2012',
    harm: 'One cart gives two different orders.',
    code: [patch(file('client'), 'update', 'isComplete(facts)', 'false')],
    demonstration: 'a sealed cart takes no update, and a repeated checkout returns the same order',
    spec: brokenSpec('MCCalmCartBrokenSecondSeal.cfg', 'SealedCorrectInv'),
  },
  {
    name: 'the monotonic query contains a negation',
    source: 'Hellerstein and Alvaro 2020',
    harm: 'An answer that the client has acted on is retracted.',
    code: [patch(file('replica'), 'added', 'additionsOf(', 'contentsOf(')],
    spec: brokenSpec('MCCalmCartBrokenNegation.cfg', 'AddedIsLowerBoundInv'),
  },
  {
    name: 'a retried checkout does not carry the cart',
    source: 'A manifest may list a fact that no replica has',
    harm: 'The checkout never ends.',
    code: [patch(file('client'), 'atNextReplica', "open?.query !== 'checkout'", 'true')],
  },
];
