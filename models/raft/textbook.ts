/** The model of the textbook version. It has no mapping, because the names agree. */
import {
  arrive,
  brokenSpec,
  call,
  crash,
  defineModel,
  defineSettings,
  type Event,
  type FinishedRun,
  freeClients,
  loseAll,
  type Moves,
  type Mutant,
  patch,
  reboot,
  role,
  type Scenario,
  type SequentialObject,
  scenario,
  type TypesOf,
  timer,
  usualFaults,
  type World,
  work,
} from 'lockstep/model';
import { type Append, textbookRaft } from '../../impl/raft/textbook.ts';
import { inputs, withInputs } from './textbook-inputs.ts';
import { lesson } from './textbook-lesson.ts';

const server = role(textbookRaft, 'role');

const servers = ['s1', 's2', 's3'];
const commands = ['a', 'b', 'c', 'd', 'e'];

/** To its clients, the cluster is one text. */
const object: SequentialObject<string, Append, string> = {
  name: 'text',
  initial: '',
  apply: (text, { command }) => [{ state: text + command, output: text + command }],
  key: (text) => text,
  describe: ({ command }, output) => `append ${command} -> ${output ?? 'no answer'}`,
};

const append = (node: string, command: string): Event => call(node, { type: 'append', command });

/** Each call has a command of its own. Only the last one may go to a server that does not lead. */
function workload(world: World): readonly Event[] {
  const command = commands[world.history.length];
  if (command === undefined) return [];
  const leads = (node: string): boolean => server.state(world, node)?.role === 'Leader';
  return freeClients(world)
    .filter((node) => leads(node) || command === commands.at(-1))
    .map((node) => append(node, command));
}

function answers({ world }: FinishedRun): string {
  const texts = world.history.flatMap(({ outcome }) =>
    outcome?.type === 'ok' ? outcome.output : [],
  );
  return texts.join(', ');
}

const elect = (candidate: string, voter: string): Moves =>
  [
    loseAll,
    timer(candidate, 'election'),
    arrive(`RequestVote ${candidate} ${voter}`),
    arrive(`RequestVoteReply ${voter} ${candidate}`),
  ].flat();

const replicate = (leader: string, follower: string): Moves => [
  timer(leader, 'heartbeat'),
  work(leader, follower),
];

const paper = 'Ongaro and Ousterhout 2014';

const scenarios: readonly Scenario[] = [
  scenario('two of three servers elect a leader and commit a command')
    .from(`${paper}, sections 5.2 and 5.3`)
    .play(elect('s1', 's2'), loseAll, append('s1', 'a'), replicate('s1', 's2'))
    .play(replicate('s1', 's2'))
    .expect(answers, 'a'),
  scenario('a server that lacks a committed entry is not elected')
    .from(`${paper}, section 5.4.1`)
    .play(elect('s1', 's2'), append('s1', 'a'), replicate('s1', 's2'))
    .play(elect('s3', 's2'), elect('s3', 's2'), append('s3', 'b'))
    .settle()
    .expect(answers, 'a'),
  scenario('figure 8: an old entry on a majority is replaced')
    .from(`${paper}, figure 8`)
    // (a) and (b): s1 and s2 lead in turn, and each has the only copy of its entry.
    .play(elect('s1', 's3'), arrive('RequestVote s1 s2'), append('s1', 'a'), reboot('s1'))
    .play(elect('s2', 's3'), arrive('RequestVote s2 s1'), append('s2', 'b'))
    // (c): s1 leads again, and copies its old entry to s3.
    .play(elect('s1', 's3'), arrive('RequestVote s1 s2'), replicate('s1', 's3'))
    .play(replicate('s1', 's3'))
    // (d): the log of s2 ends in the later term, so s2 wins and replaces that entry.
    .play(elect('s2', 's3'), append('s2', 'c'), replicate('s2', 's3'), replicate('s2', 's3'))
    .expect(answers, 'bc'),
  scenario('the leader crashes with the only copy of a command')
    .from(`${paper}, section 5.3`)
    .play(elect('s1', 's2'), loseAll, append('s1', 'a'), crash('s1'))
    .play(elect('s2', 's3'), append('s2', 'b'), replicate('s2', 's3'))
    .expect(answers, 'b'),
];

const file = 'impl/raft/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'the leader commits an entry that only it has',
    source: 'the naive design: asynchronous replication with failover',
    harm: 'A confirmed command is lost when another server takes over.',
    code: [
      patch(file, 'advanceCommitIndex', 'isMajority(copies, server.servers.length)', 'copies > 0'),
    ],
    spec: brokenSpec('MCTextbookRaftBrokenMinority.cfg', 'StateMachineSafetyInv'),
    demonstration: 'the leader crashes with the only copy of a command',
  },
  {
    name: 'a server votes twice in a term',
    source: `${paper}, section 5.2`,
    harm: 'Two leaders of one term confirm different commands at the same index.',
    code: [patch(file, 'handleRequestVote', '&& isVoteFree', '')],
    spec: brokenSpec('MCTextbookRaftBrokenTwoVotes.cfg', 'ElectionSafetyInv'),
  },
  {
    name: 'a restart loses the vote',
    source: `${paper}, figure 2: votedFor is persistent state`,
    harm: 'The server votes again, and the term has two leaders.',
    code: [patch(file, 'restart', 'saved?.votedFor ?? null', 'null')],
    spec: brokenSpec('MCTextbookRaftBrokenForgetsVote.cfg', 'ElectionSafetyInv'),
  },
  {
    name: 'a vote is given to any log',
    source: `${paper}, section 5.4.1: the election restriction`,
    harm: 'A server that lacks a confirmed command is elected, and erases it from the others.',
    code: [patch(file, 'handleRequestVote', '&& isUpToDate(server, request)', '')],
    spec: brokenSpec('MCTextbookRaftBrokenAnyLog.cfg', 'LeaderCompletenessInv'),
    demonstration: 'a server that lacks a committed entry is not elected',
  },
  {
    name: 'a follower does not compare the term of the preceding entry',
    source: `${paper}, section 5.3: the consistency check`,
    harm: 'The follower keeps an entry of an old leader, and applies it.',
    code: [
      patch(
        file,
        'handleAppendEntries',
        'hasEntry(server, prevLogIndex, prevLogTerm)',
        'prevLogIndex <= server.log.length',
      ),
    ],
    spec: brokenSpec('MCTextbookRaftBrokenNoConsistencyCheck.cfg', 'LogMatchingInv'),
  },
  {
    name: 'a late AppendEntries shortens the log',
    source: `${paper}, figure 2: only a conflicting entry is deleted`,
    harm: 'A committed entry is no longer on a majority, and the next leader may lack it.',
    code: [patch(file, 'handleAppendEntries', 'hasAllEntries ? server.log :', '')],
    spec: brokenSpec('MCTextbookRaftBrokenTruncates.cfg', 'LeaderCompletenessInv'),
  },
  {
    name: 'a follower commits entries that the request has not confirmed',
    source: `${paper}, figure 2: a follower commits up to the last new entry at most`,
    harm: 'The follower applies an entry of an old leader, which the new leader then replaces.',
    code: [patch(file, 'handleAppendEntries', 'leaderCommit, last', 'leaderCommit, log.length')],
  },
  {
    name: 'figure 8: an old entry is committed by counting its copies',
    source: `${paper}, section 5.4.2`,
    harm: 'A state machine executes a command that a later leader replaces.',
    code: [patch(file, 'advanceCommitIndex', ' || !isOfCurrentTerm', '')],
    spec: brokenSpec('MCTextbookRaftBrokenFigure8.cfg', 'LeaderCompletenessInv'),
    demonstration: 'figure 8: an old entry on a majority is replaced',
  },
];

/** With one entry in each message, a follower's log can reach beyond what a message confirms. */
const settings = defineSettings({
  draw: (fc) => fc.record({ entriesPerMessage: fc.constantFrom(1, 1, 1, commands.length) }),
  scope: ({ entriesPerMessage }) => ({
    protocol: withInputs(servers, entriesPerMessage),
    workload: (world: World<TypesOf<typeof textbookRaft>>) => [
      ...workload(world),
      ...inputs(world),
    ],
    eventsMax: 200,
  }),
  histories: 150,
});

export const model = defineModel({
  name: 'raft/textbook',
  replay: {
    config: 'MCTextbookRaftReplay.cfg',
    protocol: textbookRaft(servers),
    workload,
    faults: usualFaults,
    isRare: (name) => name === 'election',
    settings,
    histories: 16,
    eventsMax: 400,
    // Heartbeats never end.
    settleEventsMax: 150,
  },
  object,
  scenarios,
  mutants,
  lesson,
});
