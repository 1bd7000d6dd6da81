/** Runs one node alone, while a script plays all others. Scenarios use it for options that the replay scope does not have. */
import type { Effect, NodeId, Protocol } from 'lockstep/model';
import type { Assign, Message, ReplicaRecord } from '../../impl/primary-backup/message.ts';
import {
  type PrimaryBackupOptions,
  primaryBackup,
} from '../../impl/primary-backup/primary-backup.ts';

type WithoutDest<One> = One extends Message ? Omit<One, 'dest'> : never;

/** A message to the node, an operator's input, the name of a timer, a restart, or the compaction of its records. */
export type Input = WithoutDest<Message> | Assign | 'beat' | 'watch' | 'restart' | 'compact';

export type Options = Partial<PrimaryBackupOptions>;

export const clusterWith = (options: Options): Protocol =>
  primaryBackup({ replicas: ['n1', 'n2', 'n3'], standbys: ['n4'], clients: ['alice'], ...options });

export interface ScriptedRun {
  readonly state: unknown;
  readonly records: readonly unknown[];
  /** The effects of the first start and of each input, as texts. */
  readonly steps: readonly (readonly string[])[];
}

/** Unless the options say otherwise, the cluster is running. With `startId`, each start has its own: `start 1`, `start 2` and so on. */
export function scripted(self: NodeId, given: Options, inputs: readonly Input[]): ScriptedRun {
  const options = { registersDisks: false, ...given };
  const program = clusterWith(options).program(self);
  const steps: (readonly string[])[] = [];
  let records: readonly unknown[] = [];
  let state: unknown;
  let starts = 0;
  const stepOf = (input: Input): ReturnType<typeof program.receive> => {
    if (input === 'restart') {
      const own =
        options.startId === undefined ? {} : { startId: `${options.startId} ${++starts}` };
      return clusterWith({ ...options, ...own })
        .program(self)
        .start(self, records, new Map());
    }
    if (input === 'compact') {
      records = program.compacted?.(self, records) ?? records;
      return undefined;
    }
    if (typeof input === 'string') return program.timeout?.(state, input);
    return input.type === 'assign'
      ? program.input?.(state, input)
      : program.receive(state, { ...input, dest: self });
  };
  for (const input of ['restart', ...inputs] as const) {
    const step = stepOf(input);
    const effects: readonly Effect[] = step?.effects ?? [];
    state = step?.state ?? state;
    records = [
      ...records,
      ...effects.flatMap((one) => (one.kind === 'persist' ? [one.record] : [])),
    ];
    steps.push(textsOf(effects));
  }
  return { state, records, steps };
}

/** The effects of a script's last step, or `nothing`. With a prefix, only those that begin with it. */
export const lastStep =
  (self: NodeId, options: Options, prefix = '') =>
  (...inputs: readonly Input[]) =>
  (): string => {
    const texts = scripted(self, options, inputs).steps.at(-1) ?? [];
    return texts.filter((text) => text.startsWith(prefix)).join(', ') || 'nothing';
  };

/** Sorted, because the only order that matters is that a record is durable before a message is sent. */
function textsOf(effects: readonly Effect[]): readonly string[] {
  const isAfterSend = (at: number): boolean =>
    effects.slice(0, at).some(({ kind }) => kind === 'send');
  return effects
    .map(
      (effect, at) =>
        `${textOf(effect)}${effect.kind === 'persist' && isAfterSend(at) ? ' too late' : ''}`,
    )
    .sort();
}

function textOf(effect: Effect): string {
  if (effect.kind === 'send') return messageText(effect.message as Message);
  if (effect.kind === 'setTimer') return `set ${effect.timer} ${effect.ticks}`;
  if (effect.kind === 'cancelTimer') return `cancel ${effect.timer}`;
  if (effect.kind !== 'persist') return effect.kind;
  const record = effect.record as ReplicaRecord;
  if (record.type !== 'took') return `persist ${record.type}`;
  return `persist ${record.store === null ? record.entries.length : 'all'} of the entries`;
}

function messageText(message: Message): string {
  switch (message.type) {
    case 'Append':
      return `Append ${message.dest} ${message.store === null ? `after ${message.position}` : 'snapshot'}`;
    case 'Have':
      return `Have ${message.length}`;
    case 'Parted':
      return `Parted ${message.ends.map((end) => end.join(':')).join(' ')}`;
    case 'Alive':
      return `Alive version ${message.version ?? 0}`;
    case 'Propose':
      return `Propose ${message.inSync.join(' ')}`;
    case 'Request':
      return `Request ${message.request.number} ${message.dest}`;
    case 'DiskId':
    case 'Register':
    case 'Recover':
      return `${message.type} ${message.recoveryId}`;
    default:
      return `${message.type} ${message.dest}`;
  }
}
