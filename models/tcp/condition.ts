/**
 * What users of connections rely on. Whatever one of them reads until he opens the port again is the beginning of what his peer
 * wrote in one connection. If he is told the end, it is all of it, and the peer has closed.
 */
import { type Condition, clientCrashed, type RecordedOperation } from 'lockstep/model';
import type { Received } from '../../impl/tcp/connection.ts';
import type { Operation } from '../../impl/tcp/user.ts';

/** What one user did with one connection. */
interface Session {
  readonly user: string;
  readonly peer: string;
  readonly port: number;
  readonly from: number;
  written: string;
  /** The last thing that he wrote: if a crash came, it may not have been sent. */
  perhaps: string;
  hasClosed: boolean;
  /** A crash has ended the connection. Later calls were refused, even if another crash prevented the answer. */
  hasCrashed?: boolean;
  read: string;
  hasEnded: boolean;
  /** When he was last told something. */
  to: number;
}

export const byteStreams: Condition = {
  name: 'reliable, ordered byte streams',
  judge({ world }) {
    const sessions = sessionsIn(world.history);
    const wrong = sessions.find((reader) => !sessions.some((writer) => explains(writer, reader)));
    if (wrong === undefined) return { verdict: 'ok' };
    const { user, peer, port, read, hasEnded } = wrong;
    const told = `${user} read ${JSON.stringify(read)}${hasEnded ? ' and the end' : ''}`;
    return {
      verdict: 'violation',
      broken: 'bytes arrive in order and once',
      words: `${told} from ${peer} on port ${port}, who wrote no such thing`,
    };
  },
};

function explains(writer: Session, reader: Session): boolean {
  if (reader.read === '' && !reader.hasEnded) return true;
  const isPeer = writer.user === reader.peer && writer.peer === reader.user;
  if (!isPeer || writer.port !== reader.port || writer.from > reader.to) return false;
  const { written, perhaps, hasClosed } = writer;
  if (!reader.hasEnded) return `${written}${perhaps}`.startsWith(reader.read);
  return hasClosed && [written, written + perhaps].includes(reader.read);
}

function sessionsIn(history: readonly RecordedOperation[]): readonly Session[] {
  const all: Session[] = [];
  for (const { process: user, operation, outcome, invoke, return: to = invoke } of history) {
    const asked = operation as Operation;
    const { type, peer, port } = asked;
    if (type === 'connect' || type === 'listen') {
      const fresh = { written: '', perhaps: '', hasClosed: false, read: '', hasEnded: false };
      // Where the port was in use, the old connection goes on.
      if (outcome?.type !== 'fail') all.push({ user, peer, port, from: invoke, to, ...fresh });
      continue;
    }
    const session = all.findLast(
      (one) => one.user === user && one.peer === peer && one.port === port,
    );
    if (session === undefined || session.hasCrashed || outcome?.type === 'fail') continue;
    session.hasCrashed = outcome?.type === 'info' && outcome.reason === clientCrashed;
    // A node that goes on has not crashed.
    session.written += session.perhaps;
    session.perhaps = type === 'write' ? asked.bytes : '';
    if (type === 'close') session.hasClosed = true;
    if (type !== 'read' || outcome?.type !== 'ok') continue;
    const { bytes, hasEnded } = outcome.output as Received;
    session.read += bytes;
    session.hasEnded ||= hasEnded;
    session.to = to;
  }
  return all;
}
