/** Known bugs of broadcast, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const delivery = 'impl/broadcast/delivery.ts';
const program = 'impl/broadcast/member-program.ts';
const member = 'impl/broadcast/member.ts';
const dissemination = 'impl/broadcast/dissemination.ts';

const senderCrash = 'the sender crashes between two copies, and Bob relays its message to Carol';
const notUniform =
  'uniform agreement: Alice fails before a majority has her message, and no node delivers it';
const answerFirst = 'the answer arrives before its question, and Carol delivers the question first';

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
    demonstration: senderCrash,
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
    demonstration: notUniform,
    spec: brokenSpec('MCCausalBroadcastBrokenNotUniform.cfg', 'SurvivesInv'),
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
    demonstration: answerFirst,
    spec: brokenSpec('MCCausalBroadcastBrokenNotCausal.cfg', 'CausalOrderInv'),
  },
  {
    name: 'a message is forgotten as soon as it is delivered',
    source: 'Birman, Schiper and Stephenson 1991: message stability',
    harm: 'A node that was down never gets the message.',
    code: [patch(dissemination, 'forget', 'stableCount(state, index) < number', 'false')],
    spec: brokenSpec('MCCausalBroadcastBrokenForgetsTooSoon.cfg', 'RefinesGossip'),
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
  },
  {
    name: 'a message is announced as stable when only a minority has it',
    source: 'removed nodes count towards the quorum',
    harm: 'Both sides of a split group deliver.',
    code: [patch(dissemination, 'announce', "state.setting.kind !== 'uniform'", 'true')],
    spec: brokenSpec('MCMemberRemovalBrokenStable.cfg', 'QuorumDeliveryInv'),
  },
  {
    name: 'a full inbox drops its oldest message, even for a subscriber',
    source: 'a bounded queue without backpressure',
    harm: 'A slow application misses messages.',
    code: [patch(member, 'withDelivery', 'state.isSubscribed ? inbox : ', '')],
    spec: brokenSpec('MCInboxBrokenOverflow.cfg', 'AtLeastOnceProp'),
  },
];
