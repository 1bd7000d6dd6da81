/** The code of a small auction, with a switch for each bug whose report is tested. */
import { persist, send } from '../../../../impl/lib/effects.ts';
import { andThen } from '../../../../impl/lib/steps.ts';
import type { Envelope, Program, Step } from '../../../../impl/protocol.ts';

interface Seller {
  readonly bidders: ReadonlySet<string>;
  readonly best: number;
  readonly isClosed: boolean;
  readonly deadline: number;
}

interface Bidder {
  readonly self: string;
  readonly price: number;
}

export type Bid = Envelope & { readonly price: number };

export type Bug =
  | 'small quorum'
  | 'low price'
  | 'no maximum'
  | 'late deadline'
  | 'wrong best'
  | 'wrong price'
  | 'wrong reminder'
  | 'no record'
  | 'late record'
  | 'unread record';

export function auctionWith(bug: Bug | undefined) {
  /** @spec Auction!Bid */
  function bid(state: Bidder, price: number): Step<Bidder> {
    const sent = bug === 'wrong price' ? price + 1 : price;
    const message = send({ type: 'Bid', source: state.self, dest: 'seller', price: sent });
    if (bug === 'wrong reminder' && state.price > 0) return { state, effects: [message] };
    const record = persist({ price });
    const effects = bug === 'late record' ? [message, record] : [record, message];
    return { state: { ...state, price }, effects: bug === 'no record' ? [message] : effects };
  }
  const seller: Program<Seller, Bid> = {
    start: () => ({
      state: { bidders: new Set(), best: 0, isClosed: false, deadline: 0 },
      effects: [],
    }),
    receive(state, message) {
      const closed = andThen(count(state, message, bug), (next) => close(next, bug));
      return andThen(closed, (next) => sellAtOnce(next, bug)) as never;
    },
  };
  const bidder: Program<Bidder, Bid, { readonly price: number }, never, number> = {
    start: (self, records) => ({
      state: { self, price: 0, ...(bug === 'unread record' ? {} : records.at(-1)) },
      effects: [],
    }),
    receive: () => undefined,
    input: bid as never,
  };
  const program = (node: string) => (node === 'seller' ? seller : bidder);
  return { name: 'auction', nodes: ['seller', 'a', 'b', 'c'], clients: [], program };
}

/** @spec Auction!Count */
function count(state: Seller, { source, price }: Bid, bug?: Bug): Step<Seller> {
  const isBest = price > state.best && (price < 9 || bug === 'no maximum');
  const best = (isBest ? price : state.best) + Number(bug === 'wrong best');
  return { state: { ...state, best, bidders: new Set([...state.bidders, source]) }, effects: [] };
}

/** Only its name ties this function to its action. */
function close(state: Seller, bug?: Bug): Step<Seller> | undefined {
  if (state.bidders.size < (bug === 'small quorum' ? 1 : 2)) return undefined;
  const deadline = bug === 'late deadline' ? 7 : 2;
  return { state: { ...state, isClosed: true, deadline }, effects: [] };
}

/**
 * Only its tag ties this function to its action.
 *
 * @spec Auction!Sell
 */
function sellAtOnce(state: Seller, bug?: Bug): Step<Seller> | undefined {
  if (state.best < (bug === 'low price' ? 5 : 10)) return undefined;
  return { state: { ...state, isClosed: true, deadline: 2 }, effects: [] };
}
