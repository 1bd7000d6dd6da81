/** Known bugs of Multi-Paxos. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const election = 'impl/multi-paxos/election.ts';
const follower = 'impl/multi-paxos/follower.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a new leader ignores the reported votes',
    source: 'Lamport, Paxos Made Simple, 2001, section 3',
    harm: 'An acknowledged write is overwritten.',
    code: [patch(election, 'lead', ', ...promises.flatMap((one) => one.votes)', '')],
    demonstration: 'a new leader keeps a write that its predecessor has acknowledged',
    spec: brokenSpec('MCMultiPaxosBrokenNoRecovery.cfg', 'AgreementInv'),
  },
  {
    name: 'a new leader takes any reported vote, not that of the highest ballot',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.2',
    harm: 'A command that was never chosen replaces an acknowledged one.',
    code: [
      patch(
        election,
        'latestVotes',
        'vote.ballot > (latest.get(vote.slot)?.ballot ?? 0)',
        '!latest.has(vote.slot)',
      ),
    ],
    spec: brokenSpec('MCMultiPaxosBrokenLowest.cfg', 'AgreementInv'),
  },
  {
    name: 'an acceptor accepts below its promise',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.2',
    harm: 'A deposed leader acknowledges a write that is then lost.',
    code: [
      patch(follower, 'accept', 'if (ballot < server.promised) return refuse(server, dest);', ''),
    ],
    spec: brokenSpec('MCMultiPaxosBrokenBelow.cfg', 'AgreementInv'),
  },
  {
    name: 'a follower applies its own vote of an older ballot',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.3',
    harm: 'Replicas diverge, and a later leader serves a write that never happened.',
    code: [patch(follower, 'follow', ' && vote.ballot === ballot', '')],
    spec: brokenSpec('MCMultiPaxosBrokenOwnVote.cfg', 'LearnedInv'),
  },
  {
    name: 'a new leader does not learn the chosen prefix',
    source: 'Chandra, Griesemer and Redstone, Paxos Made Live, 2007, section 5.5',
    harm: 'Slots that were compacted look empty, and acknowledged writes are overwritten.',
    code: [patch(election, 'lead', 'learn(state, prefix)', 'undefined')],
  },
  {
    name: 'a promise is sent before it is durable',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.5',
    harm: 'After a crash two leaders commit different commands in one slot.',
    code: [patch(election, 'promise', '[...effects, reply,', '[reply, ...effects,')],
  },
  {
    name: 'a leader that receives nothing keeps sending heartbeats',
    source: 'Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.2',
    harm: 'The other servers elect no new leader, so no client is served.',
    code: [
      patch(
        election,
        'electionTimeout',
        'recentlyActive: new Set()',
        'recentlyActive: role.recentlyActive',
      ),
    ],
  },
  {
    name: 'a request that is chosen twice is applied twice',
    source: 'Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.3',
    harm: 'An old write overwrites a later one.',
    code: [
      patch(
        'impl/multi-paxos/store.ts',
        'execute',
        '!isNewRequest(store.sessions, client, number)',
        'false',
      ),
    ],
    demonstration: 'a request that is chosen in two slots is applied once',
  },
];
