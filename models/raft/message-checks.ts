/** The general checks of messages, for Raft and the protocols that are built on it. */
const why = 'any response of a peer lets the leader send its next probe';

export const messageChecks = {
  waivedDuplicates: {
    AppendEntriesResponse: why,
    SnapshotChunkResponse: why,
    InstallSnapshotResponse: why,
  },
};
