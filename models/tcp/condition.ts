/**
 * The guarantee to users: the bytes read in one connection are a prefix of those that the peer
 * wrote in one connection. A read reports the end of the stream only after all of them, and only if
 * the peer has closed.
 */
import { type Condition, clientCrashed, type RecordedOperation } from 'lockstep/model';
import type { Received } from '../../impl/tcp/connection.ts';
import type { Operation } from '../../impl/tcp/user.ts';

/** The calls of one user on one connection. */
interface Session {
  readonly user: string;
  readonly peer: string;
  readonly port: number;
  readonly from: number;
  written: string;
  /** The last write, which a crash may have prevented. */
  uncertain: string;
  hasClosed: boolean;
  /**
   * A crash has ended the connection. Later calls were refused, even if another crash prevented the
   * answer.
   */
  hasCrashed?: boolean;
  read: string;
  hasEnded: boolean;
  /** The time of the last successful read. */
  to: number;
}

export const byteStreams: Condition = {
  name: 'reliable, ordered byte streams',
  judge({ world }) {
    const sessions = sessionsIn(world.history);
    const wrong = sessions.find((reader) => !sessions.some((writer) => explains(writer, reader)));
    if (wrong === undefined) return { verdict: 'ok' };
    const { user, peer, port, read, hasEnded } = wrong;
    const seen = `${user} read ${JSON.stringify(read)}${hasEnded ? ' and the end' : ''}`;
    return {
      verdict: 'violation',
      broken: 'bytes arrive in order and once',
      words: `${seen} from ${peer} on port ${port}, who did not write that`,
    };
  },
};

function explains(writer: Session, reader: Session): boolean {
  if (reader.read === '' && !reader.hasEnded) return true;
  const isPeer = writer.user === reader.peer && writer.peer === reader.user;
  if (!isPeer || writer.port !== reader.port || writer.from > reader.to) return false;
  const { written, uncertain, hasClosed } = writer;
  if (!reader.hasEnded) return `${written}${uncertain}`.startsWith(reader.read);
  return hasClosed && [written, written + uncertain].includes(reader.read);
}

function sessionsIn(history: readonly RecordedOperation[]): readonly Session[] {
  const all: Session[] = [];
  for (const { process: user, operation, outcome, invoke, return: to = invoke } of history) {
    const asked = operation as Operation;
    const { type, peer, port } = asked;
    if (type === 'connect' || type === 'listen') {
      const fresh = { written: '', uncertain: '', hasClosed: false, read: '', hasEnded: false };
      // If the port was in use, the old connection continues.
      if (outcome?.type !== 'fail') all.push({ user, peer, port, from: invoke, to, ...fresh });
      continue;
    }
    const session = all.findLast(
      (one) => one.user === user && one.peer === peer && one.port === port,
    );
    if (session === undefined || session.hasCrashed || outcome?.type === 'fail') continue;
    session.hasCrashed = outcome?.type === 'info' && outcome.reason === clientCrashed;
    // A later call shows that no crash interrupted the last write.
    session.written += session.uncertain;
    session.uncertain = type === 'write' ? asked.bytes : '';
    if (type === 'close') session.hasClosed = true;
    if (type !== 'read' || outcome?.type !== 'ok') continue;
    const { bytes, hasEnded } = outcome.output as Received;
    session.read += bytes;
    session.hasEnded ||= hasEnded;
    session.to = to;
  }
  return all;
}
