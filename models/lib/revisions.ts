/** Revisions that several protocols share, because they changed code of impl/lib/. */
import type { Revision } from 'lockstep/model';

export const timeoutTimerRenamed: Revision = {
  change: 'the timer of the timeout is named `timeout`',
  timers: { patience: 'timeout' },
};

export const mapsSorted: Revision = {
  change: 'messages list the entries of a map in the order of their keys',
};

export const raftBuffers: Revision = {
  change: 'a Raft follower buffers the requests that arrive early',
};
