/**
 * A merge queue, as in bors, Zuul and GitHub: main moves only to a commit whose exact tree has
 * passed the tests.
 */

import { sortedMap } from '../lib/collections/sorted-map.ts';
import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NamedValues, NodeId, Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type Limits, queueNode, repositoryNode } from './message.ts';
import { type QueueProgram, queueProgram } from './queue.ts';
import { type RepositoryProgram, repositoryProgram } from './repository.ts';
import { type RunnerProgram, runnerProgram } from './runner.ts';
import { mergeQueueShapes } from './shapes.ts';
import { mergeAndTest } from './tree.ts';

export interface MergeQueueOptions extends Partial<Limits> {
  readonly runners: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** The first tree of main, by path; default: empty. Stored data depends on it. */
  readonly files?: NamedValues<string>;
}

export const defaultLimits = {
  batchMax: 4,
  depth: 2,
  passesMin: 1,
  failuresMin: 2,
  pullsMax: 256,
  pageMax: 64,
  buildTicks: 20,
  timeoutsMax: 50,
  pollTicks: 15,
  retryTicks: 10,
} satisfies Limits;

type AnyProgram = QueueProgram | RepositoryProgram | RunnerProgram | ClientProgram;

/**
 * The nodes are `queue`, `repo`, the runners and the clients. Throws RangeError for invalid
 * options.
 */
export function mergeQueue(options: MergeQueueOptions): Protocol<AnyProgram> {
  const { runners, clients, files = {}, ...given } = options;
  const limits = { ...defaultLimits, ...given };
  checkPositive(limits);
  if (runners.length === 0) throw new RangeError('there must be a runner');
  const config = { ...limits, runners, initial: sortedMap(Object.entries(files)) };
  const failure = mergeAndTest(config.initial, []);
  if (failure !== null) throw new RangeError(`the first tree fails the tests: ${failure}`);
  const programs = new Programs<AnyProgram>();
  programs.set(queueNode, queueProgram(config));
  programs.set(repositoryNode, repositoryProgram(config));
  for (const runner of runners) programs.set(runner, runnerProgram);
  for (const client of clients) programs.set(client, clientProgram(config));
  const protocol = protocolOf('merge-queue', programs, clients);
  const checked = inPieces(validated(protocol, mergeQueueShapes(clients, runners)));
  return withOptions(
    checked,
    { ...options, ...limits, files },
    {
      fixed: ['files'],
      changeable: [
        'runners',
        'clients',
        'batchMax',
        'depth',
        'passesMin',
        'failuresMin',
        'pullsMax',
        'pageMax',
        'buildTicks',
        'timeoutsMax',
        'pollTicks',
        'retryTicks',
      ],
    },
  );
}
