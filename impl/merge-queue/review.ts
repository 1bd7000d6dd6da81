/**
 * The commands of developers. Each action returns its entry for the journal, or the reason why it
 * is refused.
 */
import type { NodeId } from '../protocol.ts';
import type { Batch, CommandEntry, Durable, Pull } from './journal.ts';
import type { Command, Config, Status } from './message.ts';

type Decision = CommandEntry | string;

const isIn = (batch: Batch, name: string): boolean => batch.some(({ pull }) => pull === name);
const isQueued = ({ batches }: Durable, name: string): boolean =>
  batches.some((batch) => isIn(batch, name));

function isApproved({ approved, revision }: Pull): boolean {
  return approved === revision;
}

export function statusOf(state: Durable, name: string): Status | null {
  const pull = state.pulls.get(name);
  if (pull === undefined) return null;
  const { revision, failure } = pull;
  return { revision, isApproved: isApproved(pull), isQueued: isQueued(state, name), failure };
}

export function decide(config: Config, state: Durable, client: NodeId, command: Command): Decision {
  const { pull: name } = command;
  if (state.isLanding && isIn(state.batches[0] as Batch, name)) return 'it is being merged';
  if (command.type === 'submit') return submit(config, state, { ...command, author: client });
  const pull = state.pulls.get(name);
  if (pull === undefined) return 'it is not open';
  switch (command.type) {
    case 'approve':
      return approve(pull, client, command);
    case 'revoke':
      return revoke(pull, name);
    case 'enqueue':
      return enqueue(config, state, name);
    case 'cancel':
      return cancel(state, name);
    case 'close':
      return close(name);
  }
}

/**
 * Opens a pull request, or replaces its revision, which takes it out of the queue.
 * @spec MergeQueue!Submit
 */
function submit({ pullsMax }: Config, { pulls }: Durable, entry: CommandEntry): Decision {
  if (!pulls.has(entry.pull) && pulls.size >= pullsMax) return 'too many pull requests are open';
  return entry;
}

/**
 * A reviewer names the revision that they read, since the author may have replaced it in the
 * meantime.
 * @spec MergeQueue!Approve
 */
function approve(pull: Pull, reviewer: NodeId, review: Command & { type: 'approve' }): Decision {
  if (review.revision !== pull.revision) return 'that is not its current revision';
  if (reviewer === pull.author) return 'its author cannot approve it';
  if (isApproved(pull)) return 'it is already approved';
  return { type: 'approve', pull: review.pull };
}

/** @spec MergeQueue!Revoke */
function revoke(pull: Pull, name: string): Decision {
  return isApproved(pull) ? { type: 'revoke', pull: name } : 'it is not approved';
}

/**
 * A change joins the last batch if that is not being built yet, so batches form only under load.
 * @spec MergeQueue!Enqueue
 */
function enqueue({ depth, batchMax }: Config, state: Durable, name: string): Decision {
  if (!isApproved(state.pulls.get(name) as Pull)) return 'it is not approved';
  if (isQueued(state, name)) return 'it is already queued';
  const { batches } = state;
  const joinsBatch = batches.length > depth && (batches.at(-1) as Batch).length < batchMax;
  return { type: 'enqueue', pull: name, joinsBatch };
}

/** @spec MergeQueue!Cancel */
function cancel(state: Durable, name: string): Decision {
  return isQueued(state, name) ? { type: 'cancel', pull: name } : 'it is not queued';
}

/** @spec MergeQueue!Close */
function close(name: string): Decision {
  return { type: 'close', pull: name };
}
