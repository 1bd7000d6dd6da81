/** The configuration of a merge queue, its clients' operations, and its messages. */
import type { Envelope, NodeId, Outcome } from '../protocol.ts';
import type { Commit } from './commit.ts';
import type { Edit, Tree } from './tree.ts';

export const queueNode = 'queue';
export const repositoryNode = 'repo';

export interface Limits {
  /** The most pull requests in one batch. */
  readonly batchMax: number;
  /**
   * The number of batches that are built at once, each on top of those before it. 1 turns
   * speculation off.
   */
  readonly depth: number;
  /** A build is rerun until it has passed `passesMin` times or failed `failuresMin` times. */
  readonly passesMin: number;
  readonly failuresMin: number;
  /** The most open pull requests. */
  readonly pullsMax: number;
  /** The most commits in one message. */
  readonly pageMax: number;
  /** A run without a result moves to the next runner after this time. */
  readonly buildTicks: number;
  /** A run that has timed out this often counts as failed. */
  readonly timeoutsMax: number;
  /** How often a queue that is not empty fetches main, or repeats its push. */
  readonly pollTicks: number;
  /** How often a client repeats its request. */
  readonly retryTicks: number;
}

export interface Config extends Limits {
  readonly runners: readonly NodeId[];
  readonly initial: Tree;
}

/** Each command returns its serial number. That of `submit` is the new revision. */
export type Command =
  | { readonly type: 'submit'; readonly pull: string; readonly edits: readonly Edit[] }
  | { readonly type: 'approve'; readonly pull: string; readonly revision: number }
  | { readonly type: 'revoke'; readonly pull: string }
  | { readonly type: 'enqueue'; readonly pull: string }
  | { readonly type: 'cancel'; readonly pull: string }
  | { readonly type: 'close'; readonly pull: string };

/**
 * `push` and `log` go to the repository. They return the new commit, and a page of the commits
 * after a height.
 */
export type Operation =
  | Command
  | { readonly type: 'status'; readonly pull: string }
  | { readonly type: 'push'; readonly edits: readonly Edit[] }
  | { readonly type: 'log'; readonly after: number };

/**
 * The result of `status`. It is null for a pull request that was merged or closed, or never opened.
 */
export interface Status {
  readonly revision: number;
  readonly isApproved: boolean;
  readonly isQueued: boolean;
  /** Why it was ejected, until it is enqueued or revised. */
  readonly failure: string | null;
}

export type Output = number | Status | null | readonly Commit[];

export interface Request<Of = Operation> extends Envelope {
  readonly type: 'Request';
  readonly number: number;
  readonly operation: Of;
}

/** A server's answer to a client's last request, which it keeps for duplicates. */
export interface Answer {
  readonly number: number;
  readonly outcome: Outcome<Output>;
}

export interface Reply extends Envelope, Answer {
  readonly type: 'Reply';
}

/**
 * Asks a runner to merge `commits` into `files`, and to test the result. Runs of a commit are
 * numbered from 1.
 */
export interface Build extends Envelope {
  readonly type: 'Build';
  readonly id: string;
  readonly run: number;
  readonly files: readonly (readonly [path: string, text: string])[];
  readonly commits: readonly Commit[];
}

export interface Result extends Envelope {
  readonly type: 'Result';
  readonly id: string;
  readonly run: number;
  readonly failure: string | null;
}

export interface Push extends Envelope {
  readonly type: 'Push';
  readonly commit: Commit;
}

export interface Fetch extends Envelope {
  readonly type: 'Fetch';
  readonly after: number;
}

/**
 * Consecutive commits of main, and its height. It answers `Push` and `Fetch`, and announces a
 * direct push.
 */
export interface Commits extends Envelope {
  readonly type: 'Commits';
  readonly commits: readonly Commit[];
  readonly height: number;
}

export type Message = Request | Reply | Build | Result | Push | Fetch | Commits;

export function replyTo({ source, dest, number }: Request, outcome: Outcome<Output>): Reply {
  return { type: 'Reply', source: dest, dest: source, number, outcome };
}
