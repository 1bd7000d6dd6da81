/**
 * How a server learns chosen commands from its peers: by its own votes, from a peer's log, or from
 * a snapshot.
 */
import type { Prefix, Vote } from './message.ts';
import { type Server, type ServerStep, write } from './server.ts';
import { type Command, snapshotOf } from './store.ts';

/**
 * The commands or the snapshot for a peer that has applied this many slots. A snapshot is sent only
 * if the retained commands do not reach back.
 */
export function prefixFor({ applied: through, log, store }: Server, applied: number): Prefix {
  if (through - applied > log.size) return { type: 'snapshot', through, store: snapshotOf(store) };
  const length = Math.max(0, through - applied);
  const commands = Array.from({ length }, (_, index) => log.get(applied + index + 1) as Command);
  return { type: 'commands', through, commands };
}

/**
 * Applies the part of a chosen prefix that is new. The prefix was made for an `applied` that this
 * server has had.
 *  @spec MultiPaxos!Learn
 */
export function learn(server: Server, prefix: Prefix): ServerStep | undefined {
  const count = prefix.through - server.applied;
  if (count <= 0) return undefined;
  if (prefix.type === 'snapshot') return write(server, prefix);
  return write(server, { ...prefix, commands: prefix.commands.slice(-count) });
}

/** Applies the server's own votes from the next slot on, as long as they are known to be chosen. */
export function learnVotes(
  server: Server,
  isChosen: (vote: Vote) => boolean,
): ServerStep | undefined {
  const commands: Command[] = [];
  let vote = server.votes.get(server.applied + 1);
  while (vote !== undefined && isChosen(vote)) {
    commands.push(vote.command);
    vote = server.votes.get(vote.slot + 1);
  }
  return learn(server, { type: 'commands', through: server.applied + commands.length, commands });
}
