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

export function simulatedHistory(seed: number, store: Store): TransactionalHistory {
  const random = randomFrom(seed);
  const versions = Array.from({ length: store.keys }, () => [
    { at: 0, value: null as number | null },
  ]);
  const clients = Array.from({ length: store.clients }, (_, id) => ({
    id,
    life: 0,
    seen: 0,
    running: undefined as Running | undefined,
  }));
  const cutOff = { replica: -1, at: 0 };
  const done: Transaction[] = [];
  let value = 0;
  const plan = (): Access => {
    const key = random(store.keys);
    return random(2) === 0 ? { type: 'read', key } : { type: 'write', key, value: ++value };
  };
  const execute = ({ accesses, snapshot }: Running, now: number): 'ok' | 'fail' => {
    const own = new Map<number, number>();
    const read: number[] = [];
    for (const [at, access] of accesses.entries()) {
      const key = access.key as number;
      if (access.type !== 'read') own.set(key, access.value as number);
      else {
        const stored = versions[key]!.findLast((version) => version.at <= snapshot!)!;
        accesses[at] = { type: 'read', key, value: own.get(key) ?? stored.value };
        read.push(key);
      }
    }
    const guarded = store.isolation === 'snapshot' ? [...own.keys()] : read;
    if (own.size > 0 && guarded.some((key) => versions[key]!.at(-1)!.at > snapshot!)) return 'fail';
    for (const [key, written] of own) versions[key]!.push({ at: now, value: written });
    return 'ok';
  };
  for (let now = 1; done.length < store.transactions || clients.some((one) => one.running); now++) {
    if (store.lags && random(400) === 0) Object.assign(cutOff, { replica: random(4), at: now });
    const client = clients[random(store.clients)]!;
    const { running } = client;
    const isCutOff = client.id % 3 === cutOff.replica;
    if (running === undefined) {
      const accesses = Array.from({ length: 1 + random(store.accessesMax) }, plan);
      const mustWait = isCutOff && accesses.some(({ type }) => type !== 'read');
      if (done.length < store.transactions && !mustWait) client.running = { invoke: now, accesses };
    } else if (running.snapshot === undefined) {
      running.snapshot = isCutOff ? Math.max(client.seen, cutOff.at) : now;
      client.seen = running.snapshot;
    } else if (running.outcome === undefined) {
      running.outcome = execute(running, now);
      if (running.accesses.some(({ type }) => type !== 'read')) client.seen = now;
    } else {
      const outcome = random(100) === 0 ? 'info' : running.outcome;
      const accesses = running.accesses.map(
        (one): Access =>
          one.type === 'read' && outcome !== 'ok' ? { type: 'read', key: one.key } : one,
      );
      const end = outcome === 'info' ? Number.POSITIVE_INFINITY : now;
      const process = `${client.id}.${client.life}`;
      done.push({ process, invoke: running.invoke, return: end, outcome, accesses });
      if (outcome === 'info') client.life++;
      client.running = undefined;
    }
  }
  return { model: 'rw-register', transactions: done.sort((a, b) => a.invoke - b.invoke) };
}
