/**
 * Safety rules for late and unusual messages, of which a run has few. So a server that has handled
 * a message is also tried with similar ones. The results are checked and discarded.
 */
import { sameData, stepProperty } from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import type { Node, NodeOptions } from '../../impl/raft/node/node-state.ts';
import { installed, react } from '../../impl/raft/node/reaction.ts';
import { entriesFrom, lastIndex, lastTerm, type Server, termAt } from '../../impl/raft/server.ts';
import { type MessageOf, received, sent } from './steps.ts';

export function lateMessages(options: NodeOptions) {
  const given = (server: Server, message: Message): Server =>
    react(options, server, message).at(-1)?.state ?? server;
  return [
    rule(
      'a late AppendEntries keeps the log, and commits only as far as it reaches',
      'AppendEntriesRequest',
      (server, message) => {
        const prevLogIndex = Math.max(server.snapshot.index, lastIndex(server) - 2);
        const earlier = {
          prevLogIndex,
          prevLogTerm: termAt(server, prevLogIndex),
          leaderCommit: lastIndex(server),
        };
        return [prevLogIndex, prevLogIndex + 1].every((last) => {
          const entries = entriesFrom(server, prevLogIndex + 1, last);
          const { log, commitIndex } = given(server, { ...message, ...earlier, entries });
          return sameData(log, server.log) && commitIndex <= Math.max(server.commitIndex, last);
        });
      },
    ),
    rule(
      'a vote goes to the later log, and only within one term to the longer one',
      'RequestVoteRequest',
      (server, message) => {
        const isGranted = (later: number, longer: number): boolean => {
          const log = {
            lastLogTerm: lastTerm(server) + later,
            lastLogIndex: lastIndex(server) + longer,
          };
          const request = { ...message, ...log, term: server.currentTerm + 2 };
          return given(server, request).votedFor === message.source;
        };
        return (
          server.leader !== null || (isGranted(1, -1) && !isGranted(-1, 1) && !isGranted(0, -1))
        );
      },
    ),
    rule(
      'a response of an earlier term or round neither moves matchIndex nor confirms a read',
      'AppendEntriesResponse',
      (server, message) => {
        const { currentTerm: term, round, matchIndex, reads } = server;
        const late = [
          { term: term - 1, round, matchIndex: lastIndex(server) },
          { term, round: 0, matchIndex: 0 },
        ];
        return late
          .map((fields) => given(server, { ...message, ...fields, success: true }))
          .every((after) => sameData([after.matchIndex, after.reads], [matchIndex, reads]));
      },
    ),
    rule(
      'the refusal of a request from an earlier term confirms no round',
      'AppendEntriesRequest',
      (server, message) =>
        react(options, server, { ...message, term: server.currentTerm - 1, round: 1 })
          .flatMap((step) => sent(step, 'AppendEntriesResponse'))
          .every(({ round }) => round < 1),
    ),
  ];
}

export function lateSnapshots(options: NodeOptions) {
  return [
    rule(
      'a late snapshot keeps the entries after it, unless the log contradicts it',
      'AppendEntriesRequest',
      (server, { source, dest, term }) => {
        const index = lastIndex(server) - 1;
        const endWith = (lastIncludedTerm: number): number => {
          const chunk = {
            source,
            dest,
            term,
            lastIncludedIndex: index,
            lastIncludedTerm,
            offset: 0,
            bytes: '',
          };
          const message = { type: 'InstallSnapshotRequest', ...chunk } as const;
          const snapshot = { ...server.snapshot, index, term: lastIncludedTerm };
          return lastIndex(
            installed(server, { message, snapshot, machine: server.machine }).at(-1)?.state ??
              server,
          );
        };
        const own = termAt(server, index);
        return endWith(own) > index && (index <= server.commitIndex || endWith(own + 1) === index);
      },
    ),
    rule(
      'a chunk of a later snapshot starts a new transfer, also in a later term',
      'SnapshotChunk',
      (server, message) => {
        const next = { term: message.term + 1, lastIncludedIndex: message.lastIncludedIndex + 1 };
        const [step] = react(options, server, { ...message, ...next, offset: 1 });
        return step !== undefined && sent(step, 'SnapshotChunkResponse')[0]?.offset === 0;
      },
    ),
  ];
}

/**
 * Applies after a message of this type has changed the server's log, vote, commit index or chunks.
 */
function rule<Type extends Message['type']>(
  name: string,
  type: Type,
  holds: (server: Server, message: MessageOf<Type>) => boolean,
) {
  const fields = ['log', 'votedFor', 'commitIndex', 'receiving'] as const;
  return stepProperty<Node>(
    name,
    (step) =>
      received(step, type) !== undefined &&
      fields.some((field) => step.before.server[field] !== step.after.server[field]),
    (step) => holds(step.after.server, received(step, type) as MessageOf<Type>),
  );
}
