/**
 * History variables for the mapping. A world does not show what a Raft group has committed, since
 * logs are cut and a restart forgets the commit index. These wrappers therefore write down, as
 * extra records that the code never reads, what each node has applied and granted. A record
 * precedes the effects of its step, so nothing is sent that is not written down.
 */
import type { Effect, Protocol, Step, Time } from 'lockstep/model';
import { persist } from '../../impl/lib/effects.ts';
import type { Client } from '../../impl/newsql/client.ts';
import type { Leader } from '../../impl/newsql/leader.ts';
import { type Message, type Row, type Tx, txOf } from '../../impl/newsql/message.ts';
import type { Operation } from '../../impl/newsql/plan.ts';
import type { ShardHost } from '../../impl/newsql/shard-server.ts';
import type { Command } from '../../impl/newsql/shard-state.ts';

export type Note =
  /** A log entry, and the shard's state after it. */
  | {
      readonly note: 'entry';
      readonly index: number;
      readonly command: Command;
      /**
       * The time of a commit. It is 0 for other entries, where it would only multiply the states of
       * refinement.
       */
      readonly at: number;
      readonly closed: number;
      readonly prepared: readonly (readonly [Tx, timestamp: number])[];
      readonly ended: readonly (readonly [client: string, number: number])[];
    }
  | { readonly note: 'leads'; readonly term: number }
  | { readonly note: 'read'; readonly term: number; readonly tx: Tx; readonly rows: readonly Row[] }
  | { readonly note: 'release'; readonly term: number; readonly tx: Tx }
  | { readonly note: 'begin'; readonly tx: Tx; readonly operation: Operation; readonly at: number }
  /** The rows from which a client has computed its writes. */
  | { readonly note: 'used'; readonly tx: Tx; readonly rows: readonly Row[] }
  | {
      readonly note: 'snapshot';
      readonly tx: Tx;
      readonly server: string;
      readonly timestamp: number;
      readonly rows: readonly Row[];
      readonly at: number;
    };

export type NoteOf<Kind extends Note['note']> = Extract<Note, { readonly note: Kind }>;

export const isNote = (record: unknown): record is Note => typeof record === 'object';

type HostStep = ReturnType<ShardHost['receive']>;

function sentIn(effects: readonly { readonly kind: string }[]): readonly Message[] {
  return effects.flatMap((effect) => ('message' in effect ? [effect.message as Message] : []));
}

export function observedHost(host: ShardHost): ShardHost {
  const noted = (before: Leader | null, step: HostStep, first: readonly Note[] = []): HostStep => {
    const notes = [...first, ...(step === undefined ? [] : lockNotes(before, step))];
    if (notes.length === 0) return step;
    const { state, effects } = step ?? { state: before, effects: [] };
    return { state, effects: [...notes.map((note) => persist(note)), ...effects] };
  };
  return {
    ...host,
    receive: (own, message, replica) => noted(own, host.receive(own, message, replica)),
    timeout: (own, timer, replica) => noted(own, host.timeout?.(own, timer, replica)),
    onEvent(own, event, replica) {
      const step = host.onEvent(own, event, replica);
      if (event.type === 'startedLeading')
        return noted(null, step, [{ note: 'leads', term: event.term }]);
      if (event.type !== 'applied') return noted(own, step);
      const { index, command, state } = event;
      const prepared = [...state.prepared].map(([tx, { timestamp }]) => [tx, timestamp] as const);
      const ended = [...state.ended].map(([client, { number }]) => [client, number] as const);
      const after = { closed: state.closed, prepared, ended };
      const at = command.type === 'commit' ? replica.now.wall : 0;
      return noted(own, step, [{ note: 'entry', index, command, at, ...after }]);
    },
  };
}

/** A read counts as locked from its reply until the transaction leaves the lock table. */
function lockNotes(
  before: Leader | null,
  { state: after, effects }: NonNullable<HostStep>,
): Note[] {
  if (before === null || after === null) return [];
  const term = after.clock.epoch;
  const released = [...before.locks.held.keys()].filter((tx) => !after.locks.held.has(tx));
  const replies = sentIn(effects).flatMap((message) => {
    if (message.type !== 'ReadReply' || !after.transactions.has(message.tx)) return [];
    return before.transactions.get(message.tx)?.stage === 'read' ? [] : [message];
  });
  return [
    ...released.map((tx): Note => ({ note: 'release', term, tx })),
    ...replies.map(({ tx, rows }): Note => ({ note: 'read', term, tx, rows })),
  ];
}

type AnyProgram = ReturnType<Protocol['program']>;

export function observedClient(program: AnyProgram): AnyProgram {
  const noted = (step: Step<Client> | undefined, notes: (step: Step<Client>) => Note[]) => {
    if (step === undefined) return undefined;
    // The client's own record reserves the transaction's number, and must come first.
    const isOwn = ({ kind }: Effect): boolean => kind === 'persist';
    const own = step.effects.filter(isOwn);
    const rest = step.effects.filter((one) => !isOwn(one));
    return { ...step, effects: [...own, ...notes(step).map((note) => persist(note)), ...rest] };
  };
  return {
    ...program,
    start: (self, records, files, now) =>
      program.start(
        self,
        records.filter((record) => !isNote(record)),
        files,
        now,
      ),
    call: (client: Client, operation, now: Time) =>
      noted(program.call?.(client, operation, now), (step) => clientNotes(client, step, now)),
    // The correct client begins nothing on a timeout, but a faulty one must still be mapped.
    timeout: (client: Client, timer, now: Time) =>
      noted(program.timeout?.(client, timer, now), (step) => clientNotes(client, step, now)),
    receive: (client: Client, message: Message, now: Time) =>
      noted(program.receive(client, message, now), (step) => {
        if (message.type !== 'SnapshotReply') return clientNotes(client, step, now);
        const { tx, source: server, timestamp, rows } = message;
        return [{ note: 'snapshot', tx, server, timestamp, rows, at: now.wall }];
      }),
  };
}

function clientNotes(before: Client, { state: after, effects }: Step<Client>, now: Time): Note[] {
  if (after.open === undefined) return [];
  const tx = txOf(after.self, after.number);
  const isNew = after.number !== before.number;
  const prepares = sentIn(effects).some(({ type }) => type === 'Prepare');
  const notes: Note[] = isNew ? [{ note: 'begin', tx, operation: after.open, at: now.wall }] : [];
  if (prepares && (isNew || before.phase === 'reading'))
    notes.push({ note: 'used', tx, rows: [...after.replies.values()].flatMap(({ rows }) => rows) });
  return notes;
}
