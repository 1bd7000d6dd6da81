/** Short names for the moves of scenarios with quorums, and the outcome of a run in one line. */
import { call, type Envelope, type FinishedRun, type Move, type Moves } from 'lockstep/model';
import type { Found } from '../../impl/dynamo-store/entry.ts';
import type { Operation } from '../../impl/dynamo-store/message.ts';

export const settle = 'settle' as const;

/** The last message of each type between two nodes, one after the other: `Read bob n2`. */
const last =
  (what: 'deliver' | 'duplicate' | 'drop', rest: object = {}) =>
  (...wanted: readonly string[]): readonly Move[] =>
    wanted.map((text) => ({ network }) => {
      const [type = '', source = '', dest = ''] = text.split(' ');
      const isMeant = (message: Envelope) =>
        message.type === type && message.source === source && message.dest === dest;
      const message = network.inFlight.findLast(isMeant) ?? { type, source, dest };
      return [{ type: what, message, ...rest }];
    });
export const arrive = last('deliver');

/** These replicas answer the client, in this order. */
export const hear = (client: string, ...replicas: readonly string[]): Moves =>
  replicas.flatMap((replica) => arrive(`Read ${client} ${replica}`, `Known ${replica} ${client}`));

/** These replicas store the client's version, and acknowledge it. */
export const storeAt = (client: string, ...replicas: readonly string[]): Moves =>
  replicas.flatMap((replica) =>
    arrive(`Store ${client} ${replica}`, `Stored ${replica} ${client}`),
  );

/** This replica makes the new version. */
export const make = (client: string, replica: string): Moves =>
  arrive(`Write ${client} ${replica}`, `Written ${replica} ${client}`);

/** `alice put ok, bob get new + old, carol get open`: siblings, the newest first. */
export function summary({ world: { history } }: FinishedRun): string {
  const outcomes = history.map(({ process, operation, outcome }) => {
    const { type } = operation as Operation;
    return `${process} ${type} ${outcome?.type === 'ok' ? answer(outcome.output) : (outcome?.type ?? 'open')}`;
  });
  return outcomes.join(', ');
}

function answer(output: unknown): string {
  if (output === null) return 'ok';
  const { values } = output as Found;
  return values.map((value) => value ?? 'deleted').join(' + ') || 'nothing';
}

/** The client replaces what it has read last. */
export const replace =
  (client: string, value: string | null, key = 'x'): Move =>
  ({ history }) => {
    const found = history.flatMap(({ process, outcome }) =>
      process === client && outcome?.type === 'ok' && outcome.output !== null
        ? [outcome.output as Found]
        : [],
    );
    const context = found.at(-1)?.context ?? {};
    return [call(client, { type: 'put', key, value, context })];
  };
