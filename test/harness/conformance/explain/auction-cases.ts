/** The specification of auction.ts, its mappings, and the expected reports. */
import type { ByName } from '../../../../harness/conformance/model/mapping.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import type { Bid, Bug } from './auction.ts';

const auction = String.raw`---- MODULE Auction ----
EXTENDS Naturals, FiniteSets
VARIABLES price, bidders, best, isClosed, deadline, messages
Bidder == {"a", "b", "c"}
Init == price = [b \in Bidder |-> 0] /\ bidders = {} /\ best = 0 /\ isClosed = FALSE
        /\ deadline = 0 /\ messages = {}
Bid(b, n) ==
  /\ price[b] = 0
  /\ price' = [price EXCEPT ![b] = n]
  /\ messages' = messages \cup {[type |-> "Bid", source |-> b, dest |-> "seller", price |-> n]}
  /\ UNCHANGED <<bidders, best, isClosed, deadline>>
Remind(b) ==
  /\ price[b] > 0
  /\ messages' = messages \cup {[type |-> "Bid", source |-> b, dest |-> "seller", price |-> price[b]]}
  /\ UNCHANGED <<price, bidders, best, isClosed, deadline>>
Count(b, m) ==
  /\ ~isClosed
  /\ bidders' = bidders \cup {b}
  /\ LET isBest == m.price > best /\ m.price < 9
     IN  best' = IF isBest THEN m.price ELSE best
  /\ UNCHANGED <<price, isClosed, deadline, messages>>
IsMajority(some) == 2 * Cardinality(some) > 3
Deadlines == 1..(Cardinality(bidders) + 1)
Close ==
  /\ IsMajority(bidders)
  /\ isClosed' = TRUE
  /\ \E t \in Deadlines : deadline' = t
  /\ UNCHANGED <<price, bidders, best, messages>>
Sell ==
  /\ best > 9
  /\ isClosed' = TRUE
  /\ \E t \in Deadlines : deadline' = t
  /\ UNCHANGED <<price, bidders, best, messages>>
Work == Close \/ (\E b \in Bidder, n \in 1..9 : Bid(b, n)) \/ \E m \in messages : Count(m.source, m)
Next == Work
====`;

/** The code has no field for the history variable `offers`. */
const withHistory = auction
  .replace('VARIABLES ', 'VARIABLES offers, ')
  .replace('Init == ', 'Init == offers = 0\n        /\\ ')
  .replaceAll('UNCHANGED <<price', 'UNCHANGED <<offers, price')
  .replace('UNCHANGED <<bidders', "offers' = offers + 1 /\\ UNCHANGED <<bidders");

export function specificationOf({ hidden }: ByName, next = 'Work'): string {
  return (hidden ? withHistory : auction).replace('Next == Work', `Next == ${next}`);
}

export const mappings: readonly (readonly [string, ByName])[] = [
  ['with the whole state', {}],
  ['with an inferred network', { network: 'messages' }],
  ['with a hidden variable', { hidden: ['offers'], network: 'messages' }],
];

export const faults = ['crash', 'crash in the middle of a step'] as const;

export const bids = (node: string, input: number): Event => ({ type: 'input', node, input });
export const arrives = (source: string, price: number): Event => ({
  type: 'deliver',
  message: { type: 'Bid', source, dest: 'seller', price } as Bid,
});
export const workload = (): readonly Event[] => [bids('a', 4), bids('a', 9), bids('b', 5)];
export const oneBid = [bids('b', 5), bids('a', 4), arrives('b', 5)];
export const crash: Event = { type: 'crash', node: 'a' };

/** Each bug with a run that shows it, and with parts of its report's first paragraph. */
export const cases: readonly (readonly [Bug, readonly Event[], readonly (string | RegExp)[]])[] = [
  [
    'small quorum',
    oneBid,
    [
      /as Close \(action 2 of Count, Close\).*IsMajority\({"b"}\) is false/,
      'Cardinality(some) = 2',
    ],
  ],
  [
    'no maximum',
    [bids('a', 9), arrives('a', 9)],
    [/as Count\("a", .*m\.price < 9 is false/, 'm.price = 9', 'as if isBest were true'],
  ],
  [
    'late deadline',
    [...oneBid, arrives('a', 4)],
    [/as Close .*t \\in Deadlines is false/, 't = 7', 'Deadlines = 1..3'],
  ],
  ['wrong best', oneBid, [/as Count\("b", /, "best': 5 in the specification, 6 in the code"]],
  ['wrong price', [bids('a', 4)], [/as Bid\("a", 4\)/, /price \|-> 4/, /price( \|->|:) 5/]],
  [
    'no record',
    [bids('a', 4), bids('b', 5), crash],
    [/crash lost price.*a.* = 4, which Bid wrote in event 0/, 'keeps price', 'has stored nothing'],
  ],
  [
    'late record',
    [{ ...bids('a', 4), crashAfter: 1 } as Event],
    [/message Bid left before its record was stored, .* which Bid wrote in event 0/],
  ],
  ['unread record', [bids('a', 4), crash], ['which Bid wrote', 'its restart ignores it']],
];
