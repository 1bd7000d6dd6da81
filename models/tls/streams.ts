/**
 * What applications rely on. Each end of a session reads a prefix of what its peer wrote, and sees
 * the end only after the last byte. 0-RTT data is delivered at most once. The attacker can read
 * none of it.
 */
import type { Condition, RecordedOperation, World } from 'lockstep/model';
import type { Connected } from '../../impl/tls/host.ts';
import type { Operation, Received } from '../../impl/tls/tls.ts';
import { genuineIn, hers } from './attacker.ts';
import { canMake, keyOfRecord, placeOfRecord } from './symbolic.ts';

/** What one end did with one session. */
interface End {
  readonly node: string;
  readonly session: string;
  isClient: boolean;
  /** An operation of this end has returned this session. */
  isConfirmed: boolean;
  written: string;
  /** The data of a write that a crash interrupted. It may have been sent. */
  perhaps: string;
  mayHaveClosed: boolean;
  read: string;
  hasEnded: boolean;
}

/**
 * The session of each connection, as the calls of each end returned it. An end that crashed in its
 * first write has no result, so the other end's session is used.
 */
function sessionsIn(history: readonly RecordedOperation[]): ReadonlyMap<string, string> {
  const sessions = new Map<string, string>();
  for (const { process, outcome } of history) {
    if (outcome?.type !== 'ok') continue;
    const { connection, session } = outcome.output as Connected;
    sessions.set(`${process} ${connection}`, session).set(connection, session);
  }
  return sessions;
}

function endsIn(history: readonly RecordedOperation[]): readonly End[] {
  const ends: End[] = [];
  const sessions = sessionsIn(history);
  const endOf = (node: string, session: string): End => {
    const known = ends.find((end) => end.node === node && end.session === session);
    if (known !== undefined) return known;
    const nothing = { written: '', perhaps: '', mayHaveClosed: false, read: '', hasEnded: false };
    const end = { node, session, isClient: false, isConfirmed: false, ...nothing };
    ends.push(end);
    return end;
  };
  for (const { process, operation, outcome } of history) {
    const asked = operation as Operation;
    if (outcome?.type === 'ok') {
      const { session } = outcome.output as Connected;
      addSuccess(endOf(process, session), asked, outcome.output);
    } else if (outcome?.type !== 'fail' && (asked.type === 'write' || asked.type === 'close')) {
      const { connection } = asked;
      const session = sessions.get(`${process} ${connection}`) ?? sessions.get(connection);
      if (session === undefined) continue;
      const end = endOf(process, session);
      if (asked.type === 'write') end.perhaps = asked.bytes;
      if (asked.type === 'close') end.mayHaveClosed = true;
    }
  }
  return ends;
}

function addSuccess(end: End, asked: Operation, output: unknown): void {
  end.isConfirmed = true;
  if (asked.type === 'connect') {
    end.isClient = true;
    if ((output as Connected).early === 'taken') end.written += asked.early;
  } else if (asked.type === 'write') end.written += asked.bytes;
  else if (asked.type === 'close') end.mayHaveClosed = true;
  else if (asked.type === 'read') {
    const { bytes, hasEnded } = output as Received;
    end.read += bytes;
    end.hasEnded ||= hasEnded;
  }
}

/** The 0-RTT data whose `connect` did not report it as taken. */
function earlyIn(history: readonly RecordedOperation[]): readonly string[] {
  return history.flatMap(({ operation, outcome }) => {
    const asked = operation as Operation;
    if (asked.type !== 'connect' || asked.early === '') return [];
    const isTaken = outcome?.type === 'ok' && (outcome.output as Connected).early === 'taken';
    return isTaken ? [] : [asked.early];
  });
}

type Wrong = readonly [broken: string, words: string] | undefined;

/**
 * The other end of the session. A server that crashed in its first operation has only a guessed
 * session: it may have held a replayed hello. So it is the peer only of the client, and only if no
 * server has confirmed the session.
 */
function peerOf(end: End, ends: readonly End[]): End | undefined {
  const others = ends.filter((one) => one !== end && one.session === end.session);
  return others.find(({ isConfirmed }) => isConfirmed) ?? (end.isClient ? others[0] : undefined);
}

function whyNotAsWritten(ends: readonly End[], early: readonly string[]): Wrong {
  for (const end of ends) {
    const { node, read, hasEnded } = end;
    const peer = peerOf(end, ends);
    // A server may read early data before its client knows of the session.
    const written = peer === undefined ? early : [peer.written + peer.perhaps];
    if (read !== '' && !written.some((text) => text.startsWith(read)))
      return [
        'data in the order in which it was written',
        `${node} read '${read}', which its peer did not write`,
      ];
    if (hasEnded && !(peer?.mayHaveClosed === true && read.startsWith(peer.written)))
      return ['no truncation', `${node} saw the end of the stream after '${read}'`];
  }
  return undefined;
}

function whyTakenTwice({ history }: World, ends: readonly End[]): Wrong {
  const all = history.flatMap(({ operation }) => {
    const asked = operation as Operation;
    return asked.type === 'connect' && asked.early !== '' ? [asked.early] : [];
  });
  const again = all.find((text) => ends.filter(({ read }) => read.startsWith(text)).length > 1);
  return again === undefined
    ? undefined
    : ['early data taken once', `the early data '${again}' was taken twice`];
}

function whyNotSecret(world: World): Wrong {
  const place = sealedTwice(world);
  if (place !== undefined) return ['unique nonces', `two records were sealed with${place}`];
  const record = readByMallory(world);
  return record === undefined ? undefined : ['secret', `Mallory can read ${record}`];
}

export const secureStreams: Condition = {
  name: 'secure streams',
  judge({ world }) {
    const ends = endsIn(world.history);
    const wrong =
      whyNotAsWritten(ends, earlyIn(world.history)) ??
      whyTakenTwice(world, ends) ??
      whyNotSecret(world);
    if (wrong === undefined) return { verdict: 'ok' };
    return { verdict: 'violation', broken: wrong[0], words: wrong[1] };
  },
};

/**
 * The next stronger condition: all data is delivered. TLS does not guarantee it, since an attacker
 * can cut any connection.
 */
export const completeDelivery: Condition = {
  name: 'complete delivery',
  judge(run) {
    const ends = endsIn(run.world.history);
    const lost = ends.find(
      ({ session, written }) =>
        written !== '' && !ends.some((one) => one.session === session && one.read === written),
    );
    if (lost === undefined) return secureStreams.judge(run);
    const words = `'${lost.written}' was not read completely`;
    return { verdict: 'violation', broken: 'all that was written', words };
  },
};

/** Secrets have the names of their nodes: `<fake 2 Strong>`. */
const isHers = (secret: string) => hers.some((node) => secret.startsWith(`<${node} `));

/**
 * The first record of a client that Mallory can open. She gets all tickets at the end, so only
 * 0-RTT data is exempt from forward secrecy.
 */
function readByMallory(world: World): string | undefined {
  for (const { source, records } of genuineIn(world)) {
    if (!world.protocol.clients.includes(source) || source.startsWith('shop')) continue;
    for (const record of records) {
      if (record.type !== 'sealed') continue;
      const key = keyOfRecord(record.sealed);
      const hasTickets = !key.includes('c e traffic');
      if (!record.sealed.includes('"type":"data"')) continue;
      if (canMake(key, { isHers, broken: 'Weak', hasTickets })) return record.sealed;
    }
  }
  return undefined;
}

/** A key and sequence number that were used for two different records. */
function sealedTwice(world: World): string | undefined {
  const seen = new Map<string, string>();
  for (const { records } of genuineIn(world)) {
    for (const record of records) {
      if (record.type !== 'sealed') continue;
      const place = placeOfRecord(record.sealed);
      if ((seen.get(place) ?? record.sealed) !== record.sealed) return place;
      seen.set(place, record.sealed);
    }
  }
  return undefined;
}
