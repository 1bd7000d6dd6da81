/** Bugs with a history: the ways in which a broadcast is got wrong, in the code and in the spec. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const delivery = 'impl/broadcast/delivery.ts';
const program = 'impl/broadcast/member-program.ts';
const spread = 'impl/broadcast/spread.ts';
const book = 'Cachin, Guerraoui and Rodrigues 2011, chapter 3';
const paper = 'Birman, Schiper and Stephenson 1991';

const halfWay = 'the sender dies half way: Bob has its message, Carol has not, and he passes it on';
const onlyTheDead =
  'the message that only the dead have delivered: Alice waits for a majority, and dies';
const answerFirst = 'the answer arrives before its question, and Carol is given the question first';
const lateCopy =
  'a copy comes after everybody has forgotten the message, and is not delivered again';
const gap = 'Carol misses a message and hears the next one, and is given both in order';
const lostTwice = 'a message is lost, the repair is lost too, and the next repair succeeds';
const inHands = 'Bob dies with a message in his hands, and Alice counts what is on disks';
const oneEach = 'two nodes have one message each, and find out that it is not the same one';

/** Of a vector clock, one number. */
const sum = (clock: string) => `${clock}.reduce((all, count) => all + count, 0)`;

export const mutants: readonly Mutant[] = [
  {
    name: 'only the sender passes its message on',
    source: `${book}: best effort, taken for reliable`,
    code: [
      patch(
        spread,
        'passesOn',
        `setting.kind !== 'best effort' || origin === self`,
        'origin === self',
      ),
    ],
    shownBy: halfWay,
    spec: brokenSpec('MCReliableBroadcastBrokenHalfWay.cfg', 'AgreementProp'),
  },
  {
    name: 'a message is delivered as soon as it is here, and the broadcast called uniform',
    source: `${book}: reliable broadcast, taken for uniform`,
    code: [
      patch(
        delivery,
        'isSafe',
        `setting.kind !== 'uniform' || isMajority(having.length, setting.nodes.length)`,
        'true',
      ),
    ],
    shownBy: onlyTheDead,
    spec: brokenSpec('MCCausalBroadcastBrokenOnlyTheDead.cfg', 'SurvivesInv'),
  },
  {
    name: 'the sender delivers its own message before it is sent',
    source: 'an application that changes its own state first, and tells the others then',
    code: [patch(delivery, 'deliver', 'if (!isSafe(', 'if (origin !== state.self && !isSafe(')],
    shownBy: onlyTheDead,
    spec: brokenSpec('MCCausalBroadcastBrokenOwnFirst.cfg', 'SurvivesInv'),
  },
  {
    name: 'nobody looks at the vector clock',
    source: `${paper}: messages of one sender in order, taken for causal order`,
    code: [
      patch(
        delivery,
        'deliver',
        `if (state.setting.order === 'causal' && !covers(state.delivered, past)) return undefined;`,
        '',
      ),
    ],
    shownBy: answerFirst,
    spec: brokenSpec('MCCausalBroadcastBrokenAnswerFirst.cfg', 'CausalOrderInv'),
  },
  {
    name: 'a message may leave a gap behind the last one of its sender',
    source: `${paper}: the entry of the sender itself is compared too`,
    code: [
      patch(
        spread,
        'receive',
        'post.number !== countOf(state, post.origin) + 1',
        'post.number <= countOf(state, post.origin)',
      ),
    ],
    shownBy: gap,
    spec: brokenSpec('MCCausalBroadcastBrokenOwnEntry.cfg', 'FifoOrderInv'),
  },
  {
    name: 'a message that was forgotten is new when it comes again',
    source: 'a table of what was delivered that is cut too short',
    code: [
      patch(
        spread,
        'receive',
        'post.number !== countOf(state, post.origin) + 1',
        'keptOf(state, post.origin).some(({ number }) => number === post.number)',
      ),
    ],
    shownBy: lateCopy,
    spec: brokenSpec('MCCausalBroadcastBrokenTwice.cfg', 'NoDuplicationInv'),
  },
  {
    name: 'a message is forgotten as soon as it is delivered',
    source: 'a node that was down can get it from nobody',
    code: [patch(spread, 'forget', 'countAt(stableOf(state), index) < number', 'false')],
    spec: brokenSpec('MCCausalBroadcastBrokenForgetsTooSoon.cfg', 'RefinesGossip'),
  },
  {
    name: 'two nodes compare how many messages they have, and not which',
    source: 'a digest that is one number for all origins',
    code: [
      patch(
        spread,
        'compare',
        'covers(knownOf(state, node), haveOf(state))',
        `${sum('knownOf(state, node)')} >= ${sum('haveOf(state)')}`,
      ),
      patch(
        spread,
        'fill',
        'return copiesFor',
        `if (${sum('knownOf(state, dest)')} >= ${sum('haveOf(state)')}) return []; return copiesFor`,
      ),
    ],
    shownBy: oneEach,
    spec: brokenSpec('MCGossipBrokenCounts.cfg', 'GossipReachesAllProp'),
  },
  {
    name: 'what was lost is looked for once, and not again',
    source: 'a repair that is not retried: a hole stays after the partition',
    code: [patch(spread, 'compare', ', startTimer]', ']')],
    shownBy: lostTwice,
    spec: brokenSpec('MCGossipBrokenSentOnce.cfg', 'GossipReachesAllProp'),
  },
  {
    name: 'a node says that it has a message, and writes it then',
    source: 'an acknowledgement that is sent before the disk has the message',
    code: [
      patch(
        program,
        'take',
        "[...step.effects, ...copies, tell(step.state, source, 'Ack')]",
        "[...copies, tell(step.state, source, 'Ack'), ...step.effects]",
      ),
    ],
    shownBy: inHands,
  },
  {
    name: 'a message is announced as stable when only a minority has it',
    source: 'removed nodes count towards the quorum: both sides of a split group deliver',
    code: [patch(spread, 'announce', "state.setting.kind !== 'uniform'", 'true')],
    shownBy: 46,
    spec: brokenSpec('MCMemberRemovalBrokenStable.cfg', 'QuorumDeliveryInv'),
  },
  {
    name: 'the window is cut before the messages that the other node has are skipped',
    source: 'a limit before a filter: while a node is down, a lost message is never sent again',
    code: [
      patch(
        spread,
        'fill',
        'state.kept.flat()).slice(0, state.setting.window)',
        'state.kept.flat().slice(0, state.setting.window))',
      ),
    ],
    shownBy: 42,
  },
];
