/**
 * Known bugs of links, each of which loses, duplicates or invents a message, or leaves a resource
 * unbounded.
 */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const authenticated = 'impl/link-abstractions/authenticated-link.ts';
const perfect = 'impl/link-abstractions/perfect-link.ts';
const stubborn = 'impl/link-abstractions/stubborn-link.ts';

/** The MAC covers this expression instead of the whole message. */
function covering(part: string): NonNullable<Mutant['code']> {
  return [
    patch(authenticated, 'authenticatedLink', 'keys.tagOf(message)', `keys.tagOf(${part})`),
    patch(authenticated, 'deliverTagged', 'isTagOf(message, tag)', `isTagOf(${part}, tag)`),
  ];
}

export const mutants: readonly Mutant[] = [
  {
    name: 'a message is never retransmitted',
    source: 'Deutsch, Fallacies of Distributed Computing: the network is reliable',
    harm: 'A lost message is never delivered, although its send succeeded.',
    code: [patch(stubborn, 'retransmit', '[...copies, ', '[')],
    spec: brokenSpec('MCStubbornLinkBrokenSentOnce.cfg', 'StubbornDeliveryProp'),
  },
  {
    name: 'the deduplication table is volatile',
    source: 'state lost in a restart',
    harm: 'After the receiver restarts, its application gets a message twice.',
    code: [
      patch(
        perfect,
        'restart',
        'records.reduce(withRecord, empty)',
        '{ ...records.reduce(withRecord, empty), seen: empty.seen }',
      ),
    ],
    spec: brokenSpec('MCPerfectLinkBrokenForgetful.cfg', 'NoDuplicationInv'),
    demonstration: 'deduplication survives a crash of the receiver',
  },
  {
    name: 'a restarted sender keeps its epoch',
    source: 'RFC 9293, section 3.4.3',
    harm: 'New messages are acknowledged as duplicates, and are never delivered.',
    code: [patch(perfect, 'restart', 'before.epoch + 1', 'Math.max(before.epoch, 1)')],
    spec: brokenSpec('MCPerfectLinkBrokenSameEpoch.cfg', 'NewNamesInv'),
    demonstration: 'a restarted sender counts from 1 in a new epoch',
  },
  {
    name: 'an acknowledgement of an old epoch is accepted',
    source: 'a stale reply accepted',
    harm: 'The sender stops retransmitting a message that was never delivered.',
    code: [patch(stubborn, 'forget', 'epoch !== state.epoch', 'false')],
  },
  {
    name: 'the deduplication window is smaller than the reordering',
    source: 'RFC 4303, section 3.4.3: the size of the anti-replay window',
    harm: 'A message that overtook others is delivered twice.',
    code: [patch(perfect, 'withNumber', '[...early, number]', '[...early.slice(1), number]')],
  },
  {
    name: 'the acknowledgement is sent before the delivery is durable',
    source: 'effects in the wrong order',
    harm: 'If the receiver crashes in between, the message is lost although both nodes recover.',
    code: [
      patch(
        perfect,
        'receiveData',
        '[...step.effects, sendMessage(ack)]',
        '[sendMessage(ack), ...step.effects]',
      ),
    ],
    spec: brokenSpec('MCPerfectLinkBrokenTooSoon.cfg', 'KeptInv'),
  },
  {
    name: 'every new message restarts the retransmission timer',
    source: 'RFC 6298, section 5.1',
    harm: 'While the application keeps sending, a lost message is not retransmitted.',
    code: [patch(stubborn, 'send', 'unacked.length === 0', 'true')],
  },
  {
    name: 'the MAC covers neither epoch nor number',
    source: 'a replay attack',
    harm: 'An attacker can have any old message delivered again.',
    code: covering('{ ...message, epoch: 0, number: 0 }'),
    spec: brokenSpec('MCAuthenticatedLinkBrokenReplayed.cfg', 'AuthenticityInv'),
    demonstration: 'an attacker replays a message, and then changes its number',
  },
];
