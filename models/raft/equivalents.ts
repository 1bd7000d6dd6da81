/** Equivalent automatic mutants, each with the reason. The keys are those that `mutants --automatic` prints. */

const oneLeader = 'a term has at most one leader';
const asked = '`serve` has already checked it';

/** The guard is that of the specification; the code never calls the function when it is false. */
const neverFalse = {
  'client.ts invoke: client.open !== undefined => false':
    'a client with an open request is never called',
  'client.ts receiveResponse: message.request.client !== client.self => false':
    'an answer is sent to the client that its request names',
  "election.ts timeout: server.role === 'Leader' => false":
    'the timer is cancelled when it becomes leader',
  "election.ts becomeLeader: server.role !== 'Candidate' => false":
    'only a candidate has the votes of a quorum: a pre-candidate with a quorum has already started its election',
  "election.ts stepDown: server.role !== 'Leader' => false": 'checkQuorum is called for leaders',
  "transfer.ts transferLeadership: server.role !== 'Leader' => false":
    'only a leader has a transfer target',
  "replication.ts appendEntries: server.role !== 'Leader' => false":
    'heartbeat and replicate are for leaders',
  "replication.ts advanceCommit: server.role !== 'Leader' => false":
    'only a leader has match indexes',
  "replication.ts handleAppendEntriesRequest: term === currentTerm && server.role === 'Leader' => false":
    oneLeader,
  "snapshots.ts handleInstallSnapshotRequest: term === currentTerm && server.role === 'Leader' => false":
    oneLeader,
  'snapshots.ts takeSnapshot: snapshot.index > server.applied => false':
    'a server takes snapshots only of applied entries',
  "snapshots.ts receiveChunk: server.role === 'Leader' => false": oneLeader,
  'snapshots.ts sendChunk: piece === undefined || piece.isLast => piece === undefined':
    'installSnapshot has sent the last one before',
  "service.ts clientRequest: server.role !== 'Leader' => false": asked,
  'service.ts clientRequest: stateMachine.isRead(request.operation) => false': asked,
  "service.ts repeatAnswer: server.role !== 'Leader' => false": asked,
  'service.ts repeatAnswer: stateMachine.isRead(request.operation) => false': asked,
  "service.ts readRequest: server.role !== 'Leader' => false": asked,
  'service.ts readRequest: !stateMachine.isRead(request.operation) => false': asked,
  'service.ts answerRead: !server.reads.includes(read) => false':
    'the caller takes the read from that list',
  'service.ts answerRead: server.applied < read.index => false':
    'committed entries are applied before any other step',
} as const;

const inRange = 'heartbeat and replicate stay between what was sent and the end of the log';

const oneOfThem = 'at most one of the three lists is non-empty';
const apart = 'timers are set at once, and messages wait for the disk';
const otherRole = 'each needs another role';
const anyOrder = 'the order of this list has no effect';
const readNumber = 'a read index is identified by its id, and no session records its number';
const entriesOrChunk =
  'a peer gets entries or a chunk, never both, and the caller and the callee each check which';

/** Another way to the same result. */
const sameResult = {
  'replication.ts appendEntries: last < previous || last > lastIndex(server) => false': inRange,
  'replication.ts appendEntries: last < previous || last > lastIndex(server) => last < previous':
    inRange,
  'replication.ts appendEntries: last < previous || last > lastIndex(server) => last > lastIndex(server)':
    inRange,
  'replication.ts appendEntries: last < previous || last > lastIndex(server) => (last < previous) && (last > lastIndex(server))':
    inRange,
  'machine.ts closeOldest: other[1].used < oldest[1].used => (other[1].used <= oldest[1].used)':
    'sessions have distinct last indexes',
  'startup.ts start: 0 => 1': 'the start rewrites the log, which resets this field',
  'startup.ts start: 0 => 1 #2': 'the start rewrites the log, which resets this field',
  'node.ts take: push => unshift': 'each record has a place of its own in the file',
  'node.ts release: ...sends, ...effects => ...effects, ...sends':
    'the messages depend only on synced data, so they may leave before or after the next write',
  'reaction.ts serve: ...again, ...first => ...first, ...again': oneOfThem,
  'reaction.ts serve: ...first, ...over => ...over, ...first': oneOfThem,
  'reaction.ts withFollowUps: 1 => 0':
    'only a heartbeat takes several steps, and nothing follows from it',
  "reaction.ts followUp: ...named(['StartElection', self], startElection(server)), ...named(['BecomeLeader', self],...b22dc9df => ...named(['BecomeLeader', self], becomeLeader(server)), ...named(['StartElection', self], ...4859358b":
    otherRole,
  "reaction.ts followUp: ...named(['BecomeLeader', self], becomeLeader(server)), ...named(['AdvanceCommit', self], ...8a95fa03 => ...named(['AdvanceCommit', self], advanceCommit(server)), ...named(['BecomeLeader', self],...58c4558f":
    otherRole,
  "reaction.ts followUp: ...named(['AdvanceCommit', self], advanceCommit(server)), ...named(['Apply', self], apply(...af4cadb7 => ...named(['Apply', self], apply(server, options)), ...named(['AdvanceCommit', self], advan...66cbd47b":
    'all that was committed before is applied',
  'replication.ts replicated: index > snapshot.index => index >= snapshot.index':
    'what a snapshot covers is committed',
  'server.ts matches: index <= durable.snapshot.index => (index < durable.snapshot.index)':
    'what a snapshot covers is committed, so the leader has the same term there',
  'election.ts timeout: ...requests, resetElectionTimer(state) => resetElectionTimer(state), ...requests':
    apart,
  'election.ts becomeCandidate: ...requests, resetElectionTimer(state) => resetElectionTimer(state), ...requests':
    apart,
  'election.ts handleRequestVoteRequest: reply, resetElectionTimer(state) => resetElectionTimer(state), reply':
    apart,
  'replication.ts handleAppendEntriesRequest: refusal, wait => wait, refusal': apart,
  'replication.ts handleAppendEntriesRequest: respond(server, message, { term, success: true, last }), wait => wait, respond(server, message, { term, success: true, last })':
    apart,
  'snapshots.ts receiveChunk: askFor(state, message, heldLength(next)), resetElectionTimer(server) => resetElectionTimer(server), askFor(state, message, heldLength(next))':
    apart,
  'snapshots.ts handleInstallSnapshotRequest: response, resetElectionTimer(following) => resetElectionTimer(following), response':
    apart,
  'chunks.ts chunkAt: end >= rest.length => end > rest.length': 'the last chunk is then empty',
  'snapshots.ts receiveChunkResponse: index !== server.snapshot.index => false':
    '`offsetOf` also ignores the offset of another snapshot',
  'storage.ts firstChanged: before.log === after.log => false':
    'the entries are then compared one by one',
  'storage.ts changeBetween: from === 0 ? [] : entriesFrom(after, from, lastIndex(after)) => entriesFrom(after, from, lastIndex(after))':
    'the entries are not read if the log is unchanged',
  'storage.ts decodeControl: 4 => 5': 'the highest byte of the length is 0 below 16 MiB',
  'service.ts readRequest: ...reads, read => read, ...reads':
    'reads are a set: any of them may be answered first',
  'server.ts electionTimeoutTicks: indexOf => lastIndexOf': 'server names are distinct',
  'server.ts noLeaderState: false => true': 'a new leader sends its no-op to every peer anyway',
  "sending.ts replicate: server.role !== 'Leader' => false": 'appendEntries checks it too',
  'checkpoint.ts endCheckpoint: ...node.stale, ...fileNames(node.saved?.manifest) => ...fileNames(node.saved?.manifest), ...node.stale':
    anyOrder,
  "embedded-server.ts raftTimers: 'election', 'heartbeat' => 'heartbeat', 'election'": anyOrder,
  "embedded-server.ts raftTimers: 'heartbeat', 'quorum' => 'quorum', 'heartbeat'": anyOrder,
  'options.ts operationRoom: ...options.servers, ...options.clients => ...options.clients, ...options.servers':
    anyOrder,
  "storage.ts recoverFrom: 'segments', 'segmentFrames' => 'segmentFrames', 'segments'": anyOrder,
  "storage.ts recoverFrom: 'segmentFrames', 'frameBytes' => 'frameBytes', 'segmentFrames'":
    anyOrder,
  'service.ts withLimit: ...entriesFrom(server, server.applied + 1, lastIndex(server)), { term: 0, command } => { term: 0, command }, ...entriesFrom(server, server.applied + 1, lastIndex(server))':
    anyOrder,
  'embedded-server.ts raftStep: push => unshift': 'the list is still empty',
  "embedded-server.ts leadingTerm: server.role !== 'Leader' || stable.role !== 'Leader' => server.role !== 'Leader'":
    "the stable server leads if it has applied an entry of the leader's term",
  'embedded-server.ts requested: 1 => 0 #2': readNumber,
  'embedded-server.ts requested: 1 => 2 #2': readNumber,
  'embedded-server.ts requested: server.round + 1 => server.round - 1': readNumber,
  'fragments.ts appendRecord: push => unshift': 'each fragment has a place of its own in the file',
  'options.ts operationRoom: 0 => 1': 'there is a server, and its name is not empty',
  'sending.ts heartbeat: 0 => 1': entriesOrChunk,
  'sending.ts heartbeat: ...sent, ...(sent.length > 0 ? [] : sendPiece(server, peer, { chunkBytes: 0, pieceBytes })...a16e4780 => ...(sent.length > 0 ? [] : sendPiece(server, peer, { chunkBytes: 0, pieceBytes })), ...sen...e230bc2e':
    entriesOrChunk,
  'sending.ts heartbeat: sent.length > 0 ? [] : sendPiece(server, peer, { chunkBytes: 0, pieceBytes }) => sendPiece(server, peer, { chunkBytes: 0, pieceBytes })':
    entriesOrChunk,
  'snapshots.ts nextPiece: (server.nextIndex[peer] as number) > snapshot.index => false':
    entriesOrChunk,
  "snapshots.ts nextPiece: role !== 'Leader' => false": 'heartbeat and replicate are for leaders',
  'sending.ts sendNext: 1 => 2': 'any index below `next` means that there is nothing to send',
  'sending.ts lastAllowed: sent >= lastIndex(server) => sent > lastIndex(server)':
    'the batch is then empty, so nothing is sent either',
  'sending.ts lastAllowed: sent >= lastIndex(server) => false':
    'the batch is then empty, so nothing is sent either',
  'service.ts withLimit: 0 => 1': 'the weight of an entry does not depend on its term',
  'snapshot-files.ts difference: push => unshift': 'each key and each index occurs once',
  'snapshot-files.ts difference: push => unshift #2': 'each key and each index occurs once',
  'snapshot-files.ts difference: push => unshift #3': 'each key and each index occurs once',
  'storage.ts decodeControl: toNumber(bytes.slice(0, 4)), crc32c(content) => crc32c(content), toNumber(bytes.slice(0, 4))':
    'both comparisons are symmetric',
  "weight.ts structureOf: typeof value !== 'object' || value === null => typeof value !== 'object'":
    'a loop over the fields of null has no iteration',
} as const;

export const equivalents: Readonly<Record<string, string>> = {
  ...neverFalse,
  ...sameResult,
};
