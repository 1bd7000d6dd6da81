/** The clusters of random histories. Every option varies. */
import {
  defineSettings,
  nodeNames,
  type Protocol,
  setupOf,
  similarNames,
  withSetup,
} from 'lockstep/model';
import { type Entry, restored, snapshotOf } from '../../impl/merge-queue/journal.ts';
import { defaultLimits, mergeQueue } from '../../impl/merge-queue/merge-queue.ts';
import { type Limits, queueNode } from '../../impl/merge-queue/message.ts';
import { files, type Patch, patches } from './project.ts';

const clients = ['alice', 'bob'];

export interface Setting extends Omit<Limits, 'timeoutsMax'> {
  readonly timeoutsMax?: number;
  readonly runners: number;
  readonly pulls: readonly string[];
  /** The one run of a build in which a red tree may pass, if two passes are required. */
  readonly flakyRun: number;
  /** The patches of the pull requests that are already queued at the start. */
  readonly backlog: readonly Patch[];
}

/**
 * Replay fires timers at will, and the specification bounds false failures. The soak has tests that
 * hang.
 */
const timeoutsMax = 1_000_000;

export const fixed: Setting = {
  ...defaultLimits,
  timeoutsMax,
  runners: 2,
  pulls: ['a', 'b', 'c', 'd', 'constructor'],
  flakyRun: 1,
  backlog: [],
};

/**
 * The journal entries that precede the queue's own. `BacklogInit` in MCMergeQueue.tla describes the
 * same state.
 */
export function backlogOf({ backlog, pulls, batchMax }: Setting): readonly Entry[] {
  if (backlog.length === 0) return [];
  const changes = backlog.map((patch, index) => ({
    pull: pulls[index] as string,
    revision: index + 1,
    ticket: index + 1,
    edits: patches[patch],
  }));
  const open = changes.map(
    ({ pull, revision, edits }) =>
      [pull, { revision, author: 'alice', edits, approved: revision, failure: null }] as const,
  );
  const batches = changes.flatMap((_, index) =>
    index % batchMax === 0 ? [changes.slice(index, index + batchMax)] : [],
  );
  const empty = restored(new Map(Object.entries(files)), []);
  return [snapshotOf({ ...empty, pulls: new Map(open), batches, serial: changes.length })];
}

export function clusterOf(setting: Setting): Protocol {
  const { runners, pulls: _, flakyRun: __, backlog: ___, ...limits } = setting;
  const protocol: Protocol = mergeQueue({
    timeoutsMax,
    ...limits,
    runners: nodeNames('ci', runners),
    clients,
    files,
  });
  const own = protocol.program(queueNode);
  const first = backlogOf(setting);
  const queue: typeof own = {
    ...own,
    start: (self, records, ...rest) => own.start(self, [...first, ...records], ...rest),
    compacted: (self, records) => own.compacted?.(self, [...first, ...records]) ?? records,
  };
  const program = (node: string) => (node === queueNode ? queue : protocol.program(node));
  return withSetup({ ...protocol, program }, setting);
}

export const settings = defineSettings({
  keptOptions: ['batchMax'],
  draw: (fc) =>
    fc
      .record({
        runners: fc.constantFrom(2, 1, 3),
        pulls: similarNames(fc, 5, { stem: 'pr' }),
        // Each combination of the specification's constants is compiled once, so there are few.
        pipeline: fc.constantFrom(
          { depth: 1, batchMax: 2, passesMin: 1, failuresMin: 1 },
          { depth: 1, batchMax: 4, passesMin: 1, failuresMin: 2 },
          { depth: 1, batchMax: 3, passesMin: 2, failuresMin: 1 },
          { depth: 2, batchMax: 2, passesMin: 2, failuresMin: 3 },
          { depth: 3, batchMax: 1, passesMin: 2, failuresMin: 2 },
        ),
        flakyRun: fc.constantFrom(1, 2),
        backlog: fc.constantFrom<readonly Patch[]>(
          ['docs', 'rename', 'caller', 'uncall'],
          ['broken', 'fix', 'caller', 'rewrite'],
          ['rename', 'rewrite', 'docs', 'broken'],
          ['caller', 'docs', 'fix', 'uncall'],
        ),
        pullsMax: fc.constantFrom(256, 256, 4, 2, 1),
        pageMax: fc.constantFrom(64, 1, 2),
        buildTicks: fc.constantFrom(9, 24),
        pollTicks: fc.constantFrom(7, 17),
        retryTicks: fc.constantFrom(6, 12),
      })
      .map(({ pipeline, ...rest }): Setting => ({ ...pipeline, ...rest })),
  scope: (setting) => ({
    protocol: clusterOf(setting),
    survives: setting.runners > 1 ? [['ci1'], ['ci2']] : [],
    constants: {
      Depth: setting.depth,
      BatchMax: setting.batchMax,
      PassesMin: setting.passesMin,
      FailuresMin: setting.failuresMin,
      FalsePasses: setting.passesMin - 1,
    },
  }),
  histories: 90,
});

export const settingOf = setupOf<Setting>;
