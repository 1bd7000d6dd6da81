/**
 * The scopes of refine. The queue and the repository exchange real messages. Requests and results
 * of builds are given as inputs, because the specification has neither clients nor runners. Each
 * scope repeats the script of its configuration.
 */
import {
  type Effect,
  type Event,
  input,
  type Protocol,
  type RefineScopeDefinition,
  type Step,
  type World,
} from 'lockstep/model';
import { type Queue, verdictOf } from '../../impl/merge-queue/builds.ts';
import {
  type Message,
  type Operation,
  queueNode,
  repositoryNode,
} from '../../impl/merge-queue/message.ts';
import { type AnyProgram, mapPrograms } from '../lib/programs.ts';
import { oneCrash } from '../lib/refine-faults.ts';
import { mainOf, queueOf, stacked } from './mapping.ts';
import { greenness, type Patch, patches } from './project.ts';
import { clusterOf, fixed, type Setting } from './settings.ts';

type Name = Patch | 'approve' | 'revoke' | 'enqueue' | 'cancel' | 'close';
type Script = (serial: number) => readonly (readonly [name: Name, pull: number])[];

interface Bounds extends Partial<Setting> {
  readonly pulls: readonly string[];
  readonly script: Script;
  readonly falseFailures: number;
  readonly direct?: Patch;
}

const nodes = [queueNode, repositoryNode];

/**
 * A request that would be refused is not accepted as an input, so that the journal stays finite.
 */
function withInputs(protocol: Protocol): Protocol {
  const adapted = ({ start, receive }: AnyProgram): AnyProgram => {
    const isKept = (effect: Effect): boolean =>
      effect.kind === 'send' ? nodes.includes(effect.message.dest) : effect.kind === 'persist';
    const kept = ({ state, effects }: Step<unknown>) => ({
      state,
      effects: effects.filter(isKept),
    });
    const handle = (state: unknown, message: Message) => {
      const step = receive(state, message);
      const isRefused = step?.effects.some((effect) => effect.message?.outcome?.type === 'fail');
      return step === undefined || isRefused ? undefined : kept(step);
    };
    return { start: (...all) => kept(start(...all)), receive: handle, input: handle };
  };
  return mapPrograms({ ...protocol, nodes, clients: [], validateInput: () => undefined }, adapted);
}

function request(dest: string, number: number, operation: Operation): Event {
  const source = operation.type === 'approve' ? 'bob' : 'alice';
  return input(dest, { type: 'Request', source, dest, number, operation });
}

function commandOf({ pulls }: Queue, name: Name, pull: string): Operation {
  if (name === 'approve') return { type: name, pull, revision: pulls.get(pull)?.revision ?? 1 };
  if (name in patches) return { type: 'submit', pull, edits: patches[name as Patch] };
  return { type: name as 'cancel', pull };
}

function results(world: World, setting: Setting, falseFailures: number): readonly Event[] {
  const { candidates } = queueOf(world);
  const commits = candidates.map(({ commit }) => commit);
  const green = greenness(stacked(world, commits));
  return candidates.flatMap((candidate) => {
    const { commit, passes, failures } = candidate;
    if (verdictOf(setting, candidate) !== 'running') return [];
    const isGreen = green[commit.height - 1];
    const mayPass = isGreen || passes < setting.passesMin - 1;
    const mayFail = !isGreen || failures.length < falseFailures;
    const run = passes + failures.length + 1;
    return [...(mayPass ? [null] : []), ...(mayFail ? ['red'] : [])].map((failure) =>
      input(queueNode, {
        type: 'Result',
        source: 'ci1',
        dest: queueNode,
        id: commit.id,
        run,
        failure,
      }),
    );
  });
}

function scope(
  config: string,
  { script, falseFailures, direct, ...own }: Bounds,
): RefineScopeDefinition {
  const setting = { ...fixed, batchMax: 2, runners: 1, ...own };
  const workload = (world: World): readonly Event[] => {
    const queue = queueOf(world);
    const commands = script(queue.serial).map(([name, pull]) =>
      request(queueNode, queue.serial + 1, commandOf(queue, name, own.pulls[pull] as string)),
    );
    const hasPushed = mainOf(world).some(({ changes }) => changes[0]?.pull === null);
    return [
      ...(world.nodes.get(queueNode)?.up ? commands : []),
      ...results(world, setting, falseFailures),
      ...(direct === undefined || hasPushed
        ? []
        : [request(repositoryNode, 1, { type: 'push', edits: patches[direct] })]),
    ];
  };
  return {
    config,
    protocol: withInputs(clusterOf(setting)),
    options: { link: () => ({ order: 'fifo', lossy: false, duplicating: false }) },
    workload,
    faults: [],
    crashesMax: 0,
    worldsMax: 30_000,
  };
}

/** `Scripted` of MCMergeQueue.tla, with at most one last command. */
function scripted(contents: readonly Patch[], last?: Name): Pick<Bounds, 'pulls' | 'script'> {
  const each = (name?: Name) => contents.map((patch, pull) => [name ?? patch, pull] as const);
  const commands = [...each(), ...each('approve'), ...each('enqueue')];
  return {
    pulls: fixed.pulls.slice(0, contents.length),
    script: (serial) =>
      last !== undefined && serial === commands.length
        ? each(last)
        : commands.slice(serial, serial + 1),
  };
}

const anyCommand = ['docs', 'approve', 'revoke', 'enqueue', 'cancel', 'close'] as const;

export const refine = scope('MCMergeQueueRefine.cfg', {
  ...scripted(['rename', 'caller'], 'cancel'),
  falseFailures: 1,
});

export const refineAlso: readonly RefineScopeDefinition[] = [
  scope('MCMergeQueueRefineBatch.cfg', {
    ...scripted(['docs', 'rename', 'caller']),
    depth: 1,
    falseFailures: 1,
  }),
  {
    ...scope('MCMergeQueueRefineCrash.cfg', {
      ...scripted(['caller']),
      passesMin: 2,
      falseFailures: 0,
      direct: 'rename',
    }),
    ...oneCrash,
    crashable: [queueNode],
  },
  scope('MCMergeQueueRefineReview.cfg', {
    pulls: ['a'],
    script: (serial) => (serial < 5 ? anyCommand.map((name) => [name, 0]) : []),
    failuresMin: 1,
    falseFailures: 0,
  }),
];
