/**
 * Scenarios of what Raft does for membership changes: whom it asks for votes, and when it calls a `Reconfiguration`.
 * models/raft-reconfig checks the changes themselves. These call the implementation directly.
 */
import { type Scenario, sameData, scenario } from 'lockstep/model';
import { dataOfEntry, entryOfData } from '../../impl/raft/codec.ts';
import { firstMachine } from '../../impl/raft/machine.ts';
import type { Reconfiguration } from '../../impl/raft/membership/reconfiguration.ts';
import type { Message } from '../../impl/raft/message.ts';
import type { NamedStep } from '../../impl/raft/named-step.ts';
import type { Node } from '../../impl/raft/node-state.ts';
import { nodeOptions, type RaftOptions, raft } from '../../impl/raft/raft.ts';
import { fire, react } from '../../impl/raft/reaction.ts';
import { replicas, type Server } from '../../impl/raft/server.ts';
import { apply } from '../../impl/raft/service.ts';
import { actionsOf, cluster, configured, leaderOf, serverOf } from './direct-server.ts';
import { sent } from './steps.ts';

const hooks = 'impl/raft/membership/reconfiguration.ts';

const stepOf = (name: string, state: Server): NamedStep => ({ action: [name], state, effects: [] });

/** Each step is named after the function that took it. A leader with `leaving` servers has a follow-up. */
const reconfiguration: Reconfiguration = {
  isChange: ({ type }) => type === 'change',
  request: (server) => [stepOf('request', server)],
  preVote: (server, candidate) => [stepOf(`preVote ${candidate}`, server)],
  endRound: (server) => [
    stepOf('endRound', server),
    stepOf('endRound', server),
    stepOf('endRound', { ...server, round: 9, role: server.round === 0 ? 'Leader' : 'Follower' }),
  ],
  followUp: (server) =>
    server.leaving.length === 0 ? [] : [stepOf('followUp', { ...server, leaving: [] })],
};

const options = (given: Partial<RaftOptions> = {}) =>
  nodeOptions({ ...cluster, reconfiguration, ...given });

const reaction = (server: Server, message: Message) => (): string =>
  actionsOf(react(options(), server, message));

const fromPeer = { source: 's2', dest: 's1', term: 2 };
const preVote: Message = { ...fromPeer, type: 'PreVoteRequest', lastLogIndex: 1, lastLogTerm: 1 };
const requestOf = (type: string): Message => ({
  type: 'ClientRequest',
  source: 'c1',
  dest: 's1',
  request: { client: 'c1', number: 1, operation: { type, key: 'x' } },
  opened: 0,
});

const answered = {
  ...firstMachine,
  sessions: new Map([['c1', { number: 1, answer: 0, used: 1 }]]),
};

function quorumCheck(round: number): string {
  const steps = fire(options(), leaderOf({ round }), 'quorum');
  return `${actionsOf(steps)}; round ${steps.at(-1)?.state.round}`;
}

function askedForVotes(): string {
  const server = serverOf('s1', { role: 'PreCandidate', votes: ['s1'] });
  return react(options(), server, { ...fromPeer, type: 'PreVoteResponse', voteGranted: true })
    .flatMap((step) => sent(step, 'RequestVoteRequest'))
    .map(({ dest }) => dest)
    .join(' ');
}

function electionTimeout(self: string, given: Partial<RaftOptions> = {}): string {
  const steps = fire(options(given), serverOf(self, { leader: 's2' }), 'election');
  return `${actionsOf(steps)}; leader ${steps.at(-1)?.state.leader}`;
}

function firstVoters(): string {
  const program = raft({ ...cluster, voters: ['s2'] }).program('s1');
  return `${(program.start('s1', [], new Map()).state as Node).server.configuration.voters}`;
}

export const membershipScenarios: readonly Scenario[] = [
  scenario('a leader passes on a change only if it is new and its client has a session')
    .from(hooks)
    .expect(reaction(leaderOf(), requestOf('change')), 'request')
    .expect(reaction(leaderOf(), requestOf('put')), 'ClientRequest')
    .expect(reaction(leaderOf({ machine: answered }), requestOf('change')), 'RepeatAnswer')
    .expect(
      reaction(leaderOf({ machine: { ...firstMachine, ended: 1 } }), requestOf('change')),
      'other',
    ),
  scenario('only a leader passes on a PreVote, and takes the follow-ups of a change')
    .from(hooks)
    .expect(reaction(leaderOf({ leaving: ['s4'] }), preVote), 'preVote s2, followUp')
    .expect(reaction(serverOf('s1', { leaving: ['s4'] }), preVote), 'HandlePreVoteRequest'),
  scenario('CheckQuorum ends a round of catching up, and continues from its result')
    .from(hooks)
    .expect(() => quorumCheck(0), 'endRound, endRound, endRound, other', 'round 9')
    .expect(() => quorumCheck(1), 'endRound, endRound, endRound', 'round 9'),
  scenario('a candidate asks the voters, and a leader sends its log to all members')
    .from('Ongaro 2014, section 4.2.1')
    .expect(askedForVotes, 's2')
    .expect(() => `${replicas(leaderOf())}`, 's2,s3')
    .expect(() => `${replicas(leaderOf({ leaving: ['s4'] }))}`, 's2,s3,s4')
    .expect(firstVoters, 's2'),
  scenario('a learner only forgets its leader when its election timer fires')
    .from('Ongaro 2014, section 4.2.1')
    .expect(() => electionTimeout('s1'), 'Timeout', 'leader null')
    .expect(() => electionTimeout('s3'), 'other', 'leader null'),
  scenario('a server that is no contender forgets its leader, so that it can vote again')
    .from('Ongaro 2014, section 9.6')
    .expect(() => electionTimeout('s1', { contenders: ['s2'] }), 'other', 'leader null'),
  scenario('no timeout starts an election after the last term')
    .from('the documentation of the options')
    .expect(() => electionTimeout('s1', { termMax: 1 }), 'nothing', 'leader undefined'),
  scenario(
    'a configuration is kept in the log on disk, and in the state that snapshots are taken of',
  )
    .from('Ongaro 2014, section 4.1')
    .expect(() => `${sameData(entryOfData(dataOfEntry(configured)), configured)}`, 'true')
    .expect(() => {
      const step = apply(serverOf('s1', { applied: 0 }), options());
      return `${step?.state.machine.configuration?.learners}`;
    }, 's3'),
];
