/**
 * The final reads: after all faults have healed, every entry node is asked for every key that was
 * ever written. They use new connections, because an old one may still lead to a former primary
 * that has the lost writes.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { checkConvergence, type Operation, sameContent } from '../../../harness/consistency/api.ts';
import type { SystemInput } from '../../../harness/system.ts';
import { Client, type ClientOptions } from './client.ts';
import { keyOf, Ledger, type Write } from './ledger.ts';
import type { Workload } from './workloads.ts';

export interface FinalReadOptions extends ClientOptions {
  readonly workload: Workload;
  /** Whether the level allows stale reads. A read is then repeated until it is up to date. */
  readonly allowsStale: boolean;
  /** How long a node may fail to answer, and how long reads may stay stale. */
  readonly recoveryMillis: number;
}

export interface FinalReads {
  /** The acknowledged writes that the final reads are meant to cover. */
  readonly acknowledged: number;
  /** Those whose key no final read returned. */
  readonly unread: number;
  readonly lost: readonly Write[];
  readonly overtaken: readonly Write[];
  /** The nodes that stopped answering. */
  readonly silent: readonly string[];
}

export const pollMillis = 250;
/** A final read may be large, and a timeout proves nothing. */
const timeoutMillisMin = 5_000;

export async function readFinalState(options: FinalReadOptions): Promise<FinalReads> {
  const { deployment, recorder, workload, allowsStale, recoveryMillis } = options;
  const ledger = new Ledger(recorder.history());
  const readers = new Readers(options);
  const lost = new Set<Write>();
  const overtaken = new Set<Write>();
  let acknowledged = 0;
  let unread = 0;
  let deadline: number | undefined;
  for (const input of workload.finalReads()) {
    let reads = input.type === 'dequeue' ? await readers.drain(input) : await readers.read(input);
    // The time for convergence begins when the nodes answer.
    deadline ??= performance.now() + recoveryMillis;
    while (allowsStale && !deployment.isOver && !isSettled(reads, ledger, options)) {
      if (performance.now() > deadline) break;
      await sleep(pollMillis);
      reads = await readers.read(input);
    }
    for (const audit of reads.map((read) => ledger.audit(read))) {
      for (const write of audit.lost) lost.add(write);
      for (const write of audit.overtaken) overtaken.add(write);
    }
    const { length } = ledger.acknowledged(keyOf(input));
    acknowledged += length;
    if (reads.length === 0) unread += length;
  }
  return {
    acknowledged,
    unread,
    lost: [...lost],
    overtaken: [...overtaken],
    silent: readers.close(),
  };
}

function isSettled(
  reads: readonly Operation[],
  ledger: Ledger,
  { workload, recorder }: FinalReadOptions,
): boolean {
  if (reads.length === 0) return true;
  const { object } = workload;
  if (object === 'set' || object === 'counter')
    return checkConvergence(recorder.history(), object).verdict !== 'violation';
  return reads.every((read) => {
    const { lost, overtaken } = ledger.audit(read);
    return lost.length + overtaken.length === 0 && sameContent(read.output, reads[0]!.output);
  });
}

/** One new client for each entry node. */
export class Readers {
  readonly #options: FinalReadOptions;
  readonly #clients: readonly Client[];
  readonly #silent = new Set<string>();

  constructor(options: FinalReadOptions, entries = options.deployment.entries) {
    const { allowsStale, workload } = options;
    // The convergence of a register is defined by two sessions that agree.
    const needsTwo = allowsStale && workload.object === 'kv' && entries.length === 1;
    const timeoutMillis = Math.max(options.timeoutMillis, timeoutMillisMin);
    this.#options = options;
    this.#clients = (needsTwo ? [...entries, ...entries] : entries).map(
      (node, index) =>
        new Client(`final${index + 1}`, node, { ...options, timeoutMillis, isFinal: true }),
    );
  }

  /** The replies of all nodes that answer. */
  async read(input: SystemInput): Promise<readonly Operation[]> {
    const replies = await Promise.all(this.#clients.map((client) => this.#ask(client, input)));
    return replies.filter((reply) => reply !== undefined);
  }

  /** Dequeues at each node until it has nothing left. Returns each node's last reply. */
  async drain(input: SystemInput): Promise<readonly Operation[]> {
    // A faulty queue may never be empty. No correct one has more elements than the history has
    // operations.
    let left = this.#options.recorder.history().length;
    const replies: Operation[] = [];
    for (const client of this.#clients) {
      let reply = await this.#ask(client, input);
      while (reply !== undefined && reply.output !== null && left-- > 0)
        reply = await this.#ask(client, input);
      if (reply !== undefined) replies.push(reply);
    }
    return replies;
  }

  /** Returns the nodes that stopped answering. */
  close(): readonly string[] {
    for (const client of this.#clients) client.close();
    return [...this.#silent];
  }

  async #ask(client: Client, input: SystemInput): Promise<Operation | undefined> {
    const { deployment, recoveryMillis } = this.#options;
    const deadline = performance.now() + recoveryMillis;
    while (!this.#silent.has(client.node) && !deployment.isOver) {
      const result = await client.call(input);
      if (result?.outcome === 'ok') return result;
      if (performance.now() >= deadline) this.#silent.add(client.node);
    }
    return undefined;
  }
}
