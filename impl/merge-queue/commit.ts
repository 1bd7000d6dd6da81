/**
 * Commits. As in Git, a commit's ID is a hash of its parent's ID and its content, so it identifies
 * one exact tree.
 */
import { sha256 } from '../lib/hash/sha256.ts';
import type { Edit } from './tree.ts';

/**
 * One revision of a pull request in the queue. A direct push has no pull request, and its numbers
 * are 0.
 */
export interface Change {
  readonly pull: string | null;
  readonly revision: number;
  /**
   * The serial number of the `enqueue`. A pull request that is enqueued again gets new commits, and
   * so new builds.
   */
  readonly ticket: number;
  readonly edits: readonly Edit[];
}

export interface Head {
  readonly id: string;
  /** The number of commits since the initial tree. */
  readonly height: number;
}

/** A batch lands as one commit, because only its final tree was tested. */
export interface Commit extends Head {
  readonly parent: string;
  readonly changes: readonly Change[];
}

export const root: Head = { id: 'root', height: 0 };

export function editsOf({ changes }: Commit): readonly Edit[] {
  return changes.flatMap(({ edits }) => edits);
}

export function commitOn(parent: Head, changes: readonly Change[]): Commit {
  const content = changes.map(({ ticket, edits }) => [
    ticket,
    edits.map(({ path, to }) => [path, to]),
  ]);
  const id = sha256(JSON.stringify([parent.id, content])).slice(0, 32);
  return { id, height: parent.height + 1, parent: parent.id, changes };
}
