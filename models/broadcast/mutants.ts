/** Known bugs of broadcast, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const delivery = 'impl/broadcast/delivery.ts';
const program = 'impl/broadcast/member-program.ts';
const member = 'impl/broadcast/member.ts';
const peers = 'impl/broadcast/peers.ts';
const buffer = 'impl/broadcast/reorder-buffer.ts';
const dissemination = 'impl/broadcast/dissemination.ts';

const senderCrash = 'the sender crashes between two copies, and Bob relays its message to Carol';
const notUniform =
  'uniform agreement: Alice fails before a majority has her message, and no node delivers it';
const answerFirst = 'the answer arrives before its question, and Carol delivers the question first';
const lateCopy =
  'a copy arrives after all nodes have forgotten the message, and is not delivered again';
const gap = 'Carol misses a message and receives the next one, and delivers both in order';
const lostTwice = 'a message is lost, the repair is lost too, and the next repair succeeds';
const inHands = 'Bob crashes while he stores a message, and Alice counts only durable copies';
const oneEach = 'two nodes have one message each, and find out that it is not the same one';

/** One entry of a vector clock. */
const sum = (clock: string) => `${clock}.reduce((all, count) => all + count, 0)`;

export const mutants: readonly Mutant[] = [
  {
    name: 'only the sender passes its message on',
    source: 'Cachin, Guerraoui and Rodrigues 2011, chapter 3: best effort, mistaken for reliable',
    harm: 'Only some nodes get the message of a crashed sender.',
    code: [
      patch(
        dissemination,
        'forwardsFor',
        `setting.kind !== 'best effort' || origin === self`,
        'origin === self',
      ),
    ],
    shownBy: senderCrash,
    spec: brokenSpec('MCReliableBroadcastBrokenSenderCrash.cfg', 'AgreementProp'),
  },
  {
    name: 'a message is delivered as soon as it is here, and the broadcast called uniform',
    source:
      'Cachin, Guerraoui and Rodrigues 2011, chapter 3: reliable broadcast, mistaken for uniform',
    harm: 'A node acts on a message that the survivors never get.',
    code: [
      patch(
        delivery,
        'isSafe',
        `setting.kind !== 'uniform' || isMajority(having.length, setting.nodes.length)`,
        'true',
      ),
    ],
    shownBy: notUniform,
    spec: brokenSpec('MCCausalBroadcastBrokenNotUniform.cfg', 'SurvivesInv'),
  },
  {
    name: 'the sender delivers its own message before it is sent',
    source: 'an application that updates itself first',
    harm: 'A broadcast returns ok and is then lost.',
    code: [patch(delivery, 'deliver', 'if (!isSafe(', 'if (origin !== state.self && !isSafe(')],
    shownBy: notUniform,
    spec: brokenSpec('MCCausalBroadcastBrokenOwnFirst.cfg', 'SurvivesInv'),
  },
  {
    name: 'delivery ignores the vector clock',
    source: 'Birman, Schiper and Stephenson 1991: FIFO order, mistaken for causal order',
    harm: 'An answer is delivered before its question.',
    code: [
      patch(
        delivery,
        'deliver',
        `if (state.setting.order === 'causal' && !covers(state.delivered, past)) return undefined;`,
        '',
      ),
    ],
    shownBy: answerFirst,
    spec: brokenSpec('MCCausalBroadcastBrokenNotCausal.cfg', 'CausalOrderInv'),
  },
  {
    name: 'a message may leave a gap behind the last one of its sender',
    source: "Birman, Schiper and Stephenson 1991: the sender's own entry is compared too",
    harm: 'A message is skipped forever.',
    code: [
      patch(
        dissemination,
        'receive',
        'post.number !== countOf(state, post.origin) + 1',
        'post.number <= countOf(state, post.origin)',
      ),
      patch(buffer, 'withCopy', ' || missing > state.setting.reorderMax', ''),
    ],
    shownBy: gap,
    spec: brokenSpec('MCCausalBroadcastBrokenOwnEntry.cfg', 'FifoOrderInv'),
  },
  {
    name: 'a duplicate of a forgotten message is treated as new',
    source: 'a truncated deduplication table',
    harm: 'A message is delivered twice.',
    code: [
      patch(
        dissemination,
        'receive',
        'post.number !== countOf(state, post.origin) + 1',
        'keptOf(state, post.origin).some(({ number }) => number === post.number)',
      ),
      patch(buffer, 'withCopy', 'missing < 0 || ', ''),
    ],
    shownBy: lateCopy,
    spec: brokenSpec('MCCausalBroadcastBrokenDuplicate.cfg', 'NoDuplicationInv'),
  },
  {
    name: 'a message is forgotten as soon as it is delivered',
    source: 'Birman, Schiper and Stephenson 1991: message stability',
    harm: 'A node that was down never gets the message.',
    code: [patch(dissemination, 'forget', 'countAt(stableOf(state), index) < number', 'false')],
    spec: brokenSpec('MCCausalBroadcastBrokenForgetsTooSoon.cfg', 'RefinesGossip'),
  },
  {
    name: 'two nodes compare how many messages they have, and not which',
    source: 'a digest that is one number for all origins',
    harm: 'Each of two nodes never gets the message that the other has.',
    code: [
      patch(
        dissemination,
        'compare',
        'covers(knownOf(before, node), have)',
        `(${sum('knownOf(before, node)')} >= ${sum('have')})`,
      ),
      patch(
        dissemination,
        'repair',
        'return owed',
        `if (${sum('knownOf(state, dest)')} >= ${sum('haveOf(state)')}) return []; return owed`,
      ),
    ],
    shownBy: oneEach,
    spec: brokenSpec('MCGossipBrokenCounts.cfg', 'GossipReachesAllProp'),
  },
  {
    name: 'anti-entropy runs once, and is not repeated',
    source: 'a repair that is not retried',
    harm: 'A node misses a message forever.',
    code: [patch(dissemination, 'compare', ', startTimer(state)]', ']')],
    shownBy: lostTwice,
    spec: brokenSpec('MCGossipBrokenSentOnce.cfg', 'GossipReachesAllProp'),
  },
  {
    name: 'a node acknowledges a message before it is durable',
    source: 'an acknowledgement from memory',
    harm: 'A delivered message is on fewer disks than a majority, so crashes can lose it.',
    code: [
      patch(
        program,
        'receiveCopy',
        "[...step.effects, digest(step.state, source, 'Ack')]",
        "[digest(step.state, source, 'Ack'), ...step.effects]",
      ),
    ],
    shownBy: inHands,
  },
  {
    name: 'a message is announced as stable when only a minority has it',
    source: 'removed nodes count towards the quorum',
    harm: 'Both sides of a split group deliver.',
    code: [patch(dissemination, 'announce', "state.setting.kind !== 'uniform'", 'true')],
    shownBy: 41,
    spec: brokenSpec('MCMemberRemovalBrokenStable.cfg', 'QuorumDeliveryInv'),
  },
  {
    name: 'the window is cut before the messages that the other node has are skipped',
    source: 'a limit before a filter',
    harm: 'While a node is down, a lost message is never sent again.',
    code: [
      patch(
        dissemination,
        'repair',
        'state.kept.flat()',
        'state.kept.flat().slice(0, state.setting.window)',
      ),
    ],
    shownBy: 43,
  },
  {
    name: 'a copy that overtakes another is dropped',
    source: 'go-back-N on links that reorder',
    harm: 'A node that was down takes many rounds to catch up.',
    code: [patch(buffer, 'withCopy', 'state.setting.reorderMax', '0')],
    shownBy: 45,
  },
  {
    name: 'a full inbox drops its oldest message, even for a subscriber',
    source: 'a bounded queue without backpressure',
    harm: 'A slow application misses messages.',
    code: [patch(member, 'withDelivery', 'state.isSubscribed ? inbox : ', '')],
    shownBy: 2,
    spec: brokenSpec('MCInboxBrokenOverflow.cfg', 'AtLeastOnceProp'),
  },
  {
    name: 'the inbox does not survive a restart',
    source: 'a snapshot that omits a field',
    harm: 'An application misses what it had not polled before a crash.',
    code: [
      patch(member, 'compacted', 'removed, inbox, isSubscribed }]', 'removed, isSubscribed }]'),
    ],
    shownBy: 'Alice broadcasts a message, and every node delivers it once',
    spec: brokenSpec('MCInboxBrokenVolatile.cfg', 'AtLeastOnceProp'),
  },
  {
    name: 'anti-entropy always contacts the same peers',
    source: 'Demers et al. 1987: partners are random',
    harm: 'While those peers are down, the others get no repair.',
    code: [
      patch(
        peers,
        'nextPeers',
        'const { visited, setting } = before;',
        'const { setting } = before; if (candidates.length > setting.fanout) return { state: before, peers: candidates.slice(0, setting.fanout) }; const { visited } = before;',
      ),
    ],
    shownBy: 'soak',
  },
];
