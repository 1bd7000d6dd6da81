/**
 * Long histories of a simulated multi-version store with lagging replicas. The order of commits is
 * hidden, and differs from the order of invocations and of returns. Which levels hold follows from
 * how the store is configured.
 */
import type {
  Access,
  Transaction,
  TransactionalHistory,
} from '../../../../harness/consistency/transactions/transactions.ts';
import { randomFrom } from './random.ts';

export interface Store {
  readonly transactions: number;
  readonly clients: number;
  readonly keys: number;
  /** With 1 the history is one of single reads and writes. */
  readonly accessesMax: number;
  /**
   * `serializable` aborts a writer whose reads were overwritten; `snapshot` one whose writes
   * conflict.
   */
  readonly isolation: 'serializable' | 'snapshot';
  /**
   * Whether replicas are cut off at times. Their clients then read old snapshots, but always their
   * own writes.
   */
  readonly lags: boolean;
}

interface Running {
  readonly invoke: number;
  readonly accesses: Access[];
  snapshot?: number;
  outcome?: 'ok' | 'fail';
}

interface Client {
  readonly id: number;
  /** After an unknown outcome the client goes on as a new process, with the next number here. */
  life: number;
  /** The time of the newest state that the client has read or written. */
  seen: number;
  running: Running | undefined;
}

const isWrite = ({ type }: Access) => type !== 'read';

export function simulatedHistory(seed: number, store: Store): TransactionalHistory {
  const random = randomFrom(seed);
  const versions = Array.from({ length: store.keys }, () => [
    { at: 0, value: null as number | null },
  ]);
  const clients = Array.from(
    { length: store.clients },
    (_, id): Client => ({
      id,
      life: 0,
      seen: 0,
      running: undefined,
    }),
  );
  const cutOff = { replica: -1, at: 0 };
  const done: Transaction[] = [];
  let value = 0;
  const plan = (): Access => {
    const key = random(store.keys);
    return random(2) === 0 ? { type: 'read', key } : { type: 'write', key, value: ++value };
  };
  const execute = ({ accesses, snapshot }: Running, now: number): 'ok' | 'fail' => {
    const ownWrites = new Map<number, number>();
    const read: number[] = [];
    for (const [at, access] of accesses.entries()) {
      const key = access.key as number;
      if (access.type !== 'read') ownWrites.set(key, access.value as number);
      else {
        const stored = versions[key]!.findLast((version) => version.at <= snapshot!)!;
        accesses[at] = { type: 'read', key, value: ownWrites.get(key) ?? stored.value };
        read.push(key);
      }
    }
    const guarded = store.isolation === 'snapshot' ? [...ownWrites.keys()] : read;
    if (ownWrites.size > 0 && guarded.some((key) => versions[key]!.at(-1)!.at > snapshot!))
      return 'fail';
    for (const [key, written] of ownWrites) versions[key]!.push({ at: now, value: written });
    return 'ok';
  };
  const finish = (client: Client, running: Running, now: number): void => {
    const outcome = random(100) === 0 ? 'info' : running.outcome!;
    const accesses = running.accesses.map(
      (access): Access =>
        access.type === 'read' && outcome !== 'ok' ? { type: 'read', key: access.key } : access,
    );
    const end = outcome === 'info' ? Number.POSITIVE_INFINITY : now;
    const process = `${client.id}.${client.life}`;
    done.push({ process, invoke: running.invoke, return: end, outcome, accesses });
    if (outcome === 'info') client.life++;
    client.running = undefined;
  };
  /** A transaction takes four steps: it begins, takes a snapshot, executes, and returns. */
  const step = (client: Client, now: number): void => {
    const { running } = client;
    const isCutOff = client.id % 3 === cutOff.replica;
    if (running === undefined) {
      const accesses = Array.from({ length: 1 + random(store.accessesMax) }, plan);
      const mustWait = isCutOff && accesses.some(isWrite);
      if (done.length < store.transactions && !mustWait) client.running = { invoke: now, accesses };
    } else if (running.snapshot === undefined) {
      running.snapshot = isCutOff ? Math.max(client.seen, cutOff.at) : now;
      client.seen = running.snapshot;
    } else if (running.outcome === undefined) {
      running.outcome = execute(running, now);
      if (running.accesses.some(isWrite)) client.seen = now;
    } else finish(client, running, now);
  };
  const isBusy = () => done.length < store.transactions || clients.some(({ running }) => running);
  for (let now = 1; isBusy(); now++) {
    if (store.lags && random(400) === 0) Object.assign(cutOff, { replica: random(4), at: now });
    step(clients[random(store.clients)]!, now);
  }
  return { model: 'rw-register', transactions: done.sort((a, b) => a.invoke - b.invoke) };
}
