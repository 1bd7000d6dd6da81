/** Equivalent automatic mutants, by the names that `mutants --automatic` prints, each with the reason. */
const anyBatch = 'the default size of a batch: any size is correct';
const commutes =
  'the join is commutative, and facts are sorted by position before they are applied';

export const equivalents: Readonly<Record<string, string>> = {
  'calm-cart.ts calmCart: 256 => 255': anyBatch,
  'calm-cart.ts calmCart: 256 => 257': anyBatch,
  'cart.ts join: ...other, ...one => ...one, ...other': commutes,
  'client.ts withFact: carts.get(cart) ?? emptyCart, new Map([[position, fact]]) => new Map([[position, fact]]), carts.get(cart) ?? emptyCart':
    commutes,
  'replica.ts withRecord: cartAt(replica, cart), new Map([[position, fact]]) => new Map([[position, fact]]), cartAt(replica, cart)':
    commutes,
  'replica.ts answer: 0 => 1': 'request numbers start at 1',
  'replica.ts answer: number < (replica.waiting.get(cart)?.number ?? 0) => number <= (replica.waiting.get(cart)?.number ?? 0)':
    'a request with the same number is the one that already waits, and it expires either way',
};
