/**
 * The checks of single-decree Paxos: its scopes for refine, and the scope of the histories that
 * draw it as their setting.
 */
import {
  type Condition,
  call,
  callsOf,
  type Event,
  freeClients,
  minoritiesOf,
  nodeInvariant,
  nodeNames,
  type RefineScopeDefinition,
  type SequentialObject,
  type SettingScope,
  stepProperty,
  usualFaults,
  type World,
  within,
} from 'lockstep/model';
import { singleDecreePaxos } from '../../impl/paxos/paxos.ts';
import type { Message } from '../../impl/paxos/single-decree/message.ts';
import type { Propose, Proposer } from '../../impl/paxos/single-decree/proposer.ts';
import { messageReaders } from '../lib/step-io.ts';
import { singleDecreeMapping } from './single-decree-mapping.ts';

const { received, sent } = messageReaders<Message>();
const isProposer = (state: object): boolean => 'highest' in state;

/** The first proposal wins, and every call returns it. */
export const consensus: SequentialObject<string | null, Propose, string> = {
  name: 'consensus',
  initial: null,
  apply: (chosen, { value }) => [{ state: chosen ?? value, output: chosen ?? value }],
  key: (chosen) => JSON.stringify(chosen),
  describe: ({ value }, output) => `propose ${value}: ${output ?? 'no answer'}`,
};

const answersAreChosen: Condition = {
  name: 'every answer was accepted by a majority in one ballot',
  judge({ world: { history, network, protocol } }) {
    const votes = (network.everSent as readonly Message[]).flatMap((message) =>
      message.type === 'Accepted' ? [message.proposal] : [],
    );
    const acceptors = protocol.nodes.length - protocol.clients.length;
    const chosen = votes
      .filter(({ ballot }) => 2 * votes.filter((vote) => vote.ballot === ballot).length > acceptors)
      .map(({ value }) => value);
    for (const { outcome } of history)
      if (outcome?.type === 'ok' && !chosen.includes(outcome.output as string))
        return {
          verdict: 'violation',
          broken: 'validity',
          words: `${outcome.output} is not chosen`,
        };
    return { verdict: 'ok' };
  },
};

const proposals =
  (callsMax: number, values: (world: World) => readonly string[]) =>
  (world: World): readonly Event[] =>
    freeClients(world)
      .filter((node) => callsOf(world, node) < callsMax)
      .flatMap((node) => values(world).map((value) => call(node, { type: 'propose', value })));

const values: readonly string[] = nodeNames('v', 12);

/** Each call proposes a value of its own. */
export const ownValues = proposals(4, ({ history }) =>
  values.slice(history.length, history.length + 1),
);

export interface SingleDecreeSetting {
  readonly acceptors: number;
  readonly proposers: number;
  readonly attemptsMax: number;
  readonly retryTicks: number;
}

export function singleDecreeScope(setting: SingleDecreeSetting): SettingScope {
  const { attemptsMax, retryTicks } = setting;
  const acceptors = nodeNames('a', setting.acceptors);
  const proposers = nodeNames('p', setting.proposers);
  return {
    protocol: singleDecreePaxos({ acceptors, proposers, attemptsMax, retryTicks }),
    workload: ownValues,
    faults: usualFaults,
    clock: { share: 0.5 },
    survives: minoritiesOf(acceptors),
    object: consensus,
    condition: answersAreChosen,
    invariants: [
      nodeInvariant<Proposer>(
        'a proposer begins at most attemptsMax ballots',
        isProposer,
        ({ open }) => (open?.retries ?? 0) < attemptsMax,
      ),
    ],
    stepProperties: [
      stepProperty<Proposer>(
        'a new ballot is above every ballot that has refused it',
        (step) => isProposer(step.before),
        (step) =>
          step.after.highest >=
            Math.max(step.before.highest, received(step, 'Refused')?.promised ?? 0) &&
          sent(step, 'Prepare').every(({ ballot }) => ballot > step.before.highest),
      ),
    ],
    timed: [
      within<Proposer>("a proposer's ballot ends within the longest timeout", {
        appliesTo: isProposer,
        pending: ({ open }) => open?.ballot,
        ticks: 8 * retryTicks,
      }),
    ],
  };
}

function refineScope(
  config: string,
  sizes: { readonly acceptors: number; readonly proposers: number },
): RefineScopeDefinition {
  const acceptors = nodeNames('a', sizes.acceptors);
  const proposers = nodeNames('p', sizes.proposers);
  return {
    config,
    mapping: singleDecreeMapping,
    protocol: singleDecreePaxos({ acceptors, proposers, attemptsMax: 1 }),
    options: { network: 'set' },
    workload: proposals(1, () => ['v', 'w']),
    symmetric: [acceptors],
    faults: [],
    crashesMax: 0,
    worldsMax: 30_000,
  };
}

export const singleDecreeRefinement: readonly RefineScopeDefinition[] = [
  refineScope('MCPaxosRefine.cfg', { acceptors: 3, proposers: 1 }),
  refineScope('MCPaxosRefineDuelLarge.cfg', { acceptors: 2, proposers: 2 }),
];
