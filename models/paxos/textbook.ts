/**
 * The model of the textbook version, single-decree Paxos. It needs a mapping, because the module's
 * messages have no addresses, and its proposers no state.
 */
import {
  arrive,
  brokenSpec,
  call,
  defineModel,
  type Event,
  type FinishedRun,
  loseAll,
  type Moves,
  type Mutant,
  patch,
  reboot,
  type Scenario,
  scenario,
  usualFaults,
  work,
} from 'lockstep/model';
import { singleDecreePaxos } from '../../impl/paxos/single-decree/single-decree.ts';
import { consensus, ownValues } from './single-decree.ts';
import { singleDecreeMapping } from './single-decree-mapping.ts';
import { lesson } from './textbook-lesson.ts';

const propose = (node: string, value: string): Event => call(node, { type: 'propose', value });

/** These acceptors get the proposer's request of one phase, and it gets their replies. */
const exchange =
  (request: string, reply: string) =>
  (proposer: string, ...acceptors: readonly string[]): Moves =>
    acceptors.flatMap((acceptor) =>
      arrive(`${request} ${proposer} ${acceptor}`, `${reply} ${acceptor} ${proposer}`),
    );
const prepare = exchange('Prepare', 'Promise');
const accept = exchange('Accept', 'Accepted');

function answers({ world }: FinishedRun): string {
  const texts = world.history.map(({ process, outcome }) =>
    outcome?.type === 'ok' ? `${process} ${outcome.output}` : `${process} waits`,
  );
  return texts.join(', ');
}

const simple = 'Lamport, Paxos Made Simple, 2001';
const firstIsChosen = [
  propose('p1', 'v1'),
  ...prepare('p1', 'a1', 'a2'),
  ...accept('p1', 'a1', 'a2'),
];

const scenarios: readonly Scenario[] = [
  scenario('two of three acceptors choose a value, and a later proposer learns it')
    .from(`${simple}, section 2.2`)
    .play(firstIsChosen, loseAll, propose('p2', 'v2'))
    .play(prepare('p2', 'a2', 'a3'), accept('p2', 'a2', 'a3'))
    .expect(answers, 'p1 v1, p2 v1'),
  scenario('a promise stops an older proposal')
    .from(`${simple}, section 2.2`)
    .play(propose('p1', 'v1'), prepare('p1', 'a1', 'a2'))
    .play(propose('p2', 'v2'), prepare('p2', 'a2', 'a3'))
    .play(work('p1', 'a1', 'a2'), accept('p2', 'a2', 'a3'))
    .expect(answers, 'p1 waits, p2 v2'),
  scenario('an acceptor remembers its vote after a crash')
    .from(`${simple}, section 2.5`)
    .play(firstIsChosen, loseAll, reboot('a2'), propose('p2', 'v2'))
    .play(prepare('p2', 'a2', 'a3'), accept('p2', 'a2', 'a3'))
    .expect(answers, 'p1 v1, p2 v1'),
  scenario('each of two proposers reaches only one acceptor')
    .from(`${simple}, section 2.2`)
    .play(propose('p1', 'v1'), work('p1', 'a1'), propose('p2', 'v2'), work('p2', 'a3'))
    .expect(answers, 'p1 waits, p2 waits'),
];

const proposer = 'impl/paxos/single-decree/proposer.ts';
const acceptor = 'impl/paxos/single-decree/acceptor.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'a proposer needs only one reply',
    source: 'the naive design: use whichever acceptor answers',
    harm: 'Two proposers reach different acceptors, and both win.',
    code: [
      patch(
        proposer,
        'hasQuorum',
        'isMajority(open.replies.size, state.setting.acceptors.length)',
        'open.replies.size >= 1',
      ),
    ],
    demonstration: 'each of two proposers reaches only one acceptor',
  },
  {
    name: 'a proposer keeps its own value although a vote was reported',
    source: `${simple}, section 2.2`,
    harm: 'A second value is chosen.',
    code: [patch(proposer, 'propose', "safe === 'any' ? open.value : safe[0]", 'open.value')],
    spec: brokenSpec('MCPaxosBrokenOwnValue.cfg', 'AgreementInv'),
    demonstration: 'two of three acceptors choose a value, and a later proposer learns it',
  },
  {
    name: 'a proposer takes the first reported vote, not the highest',
    source: `${simple}, section 2.2: the highest-numbered proposal`,
    harm: 'An abandoned value replaces the chosen one.',
    code: [
      patch(proposer, 'safeValues', 'reported.ballot > (last?.ballot ?? 0)', 'last === undefined'),
    ],
  },
  {
    name: 'an acceptor breaks its promise',
    source: `${simple}, section 2.2, phase 2b`,
    harm: 'An older ballot and a newer one choose different values.',
    code: [patch(acceptor, 'accept', 'if (proposal.ballot < promised) return undefined;', '')],
    spec: brokenSpec('MCTextbookPaxosBrokenNoPromise.cfg', 'AgreementInv'),
    demonstration: 'a promise stops an older proposal',
  },
  {
    name: 'an acceptor forgets its vote in a crash',
    source: `${simple}, section 2.5: stable storage`,
    harm: 'A majority reports no vote, although a value is chosen.',
    code: [patch(acceptor, 'restart', ', ...records.at(-1)', '')],
    spec: brokenSpec('MCPaxosBrokenAmnesia.cfg', 'AgreementInv'),
    demonstration: 'an acceptor remembers its vote after a crash',
  },
];

export const model = defineModel({
  name: 'paxos/textbook',
  mapping: singleDecreeMapping,
  replay: {
    config: 'MCPaxosReplay.cfg',
    protocol: singleDecreePaxos({
      acceptors: ['a1', 'a2', 'a3'],
      proposers: ['p1', 'p2'],
      attemptsMax: 3,
    }),
    workload: ownValues,
    faults: usualFaults,
    isRare: (timer) => timer === 'retry',
    histories: 60,
    eventsMax: 80,
  },
  object: consensus,
  scenarios,
  mutants,
  lesson,
});
