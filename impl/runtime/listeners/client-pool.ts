/**
 * Runs concurrent operations on client nodes, each of which takes one at a time. An operation goes
 * to the client that has been idle longest, or waits in a bounded queue. It is never sent twice,
 * because it may have taken effect.
 */
import type { NodeId, Outcome, Protocol } from '../../protocol.ts';

/** An outcome, or why no client got the operation: it is malformed, or none became free in time. */
export type CallResult =
  | Outcome
  | { readonly type: 'invalid'; readonly reason: string }
  | { readonly type: 'busy'; readonly reason: string };

export interface PoolOptions extends Pick<Protocol, 'validateOperation'> {
  /** The default clients of an operation. */
  readonly clients: readonly NodeId[];
  /** Resolves to undefined if the node is down or does not accept the operation now. */
  readonly call: (node: NodeId, operation: unknown) => Promise<Outcome | undefined>;
  /** Tells a client that its caller has timed out. */
  readonly giveUp: (node: NodeId) => void;
  /** The time limit of an operation, including its wait. Default: 30 seconds. */
  readonly timeoutMillis?: number;
}

interface Pending {
  readonly operation: unknown;
  readonly clients: readonly NodeId[];
  readonly end: (result: CallResult) => void;
  /** The client that runs it. */
  node?: NodeId | undefined;
}

export const pendingMax = 1024;
/** How long a client that has declined an operation is left alone. */
const retryMillis = 20;

export class ClientPool {
  readonly #options: PoolOptions;
  /** In order of arrival. */
  readonly #pending = new Set<Pending>();
  readonly #busy = new Set<NodeId>();
  readonly #lastUse = new Map<NodeId, number>();
  #uses = 0;

  constructor(options: PoolOptions) {
    this.#options = options;
  }

  call(
    operation: unknown,
    clients: readonly NodeId[] = this.#options.clients,
  ): Promise<CallResult> {
    const { validateOperation, timeoutMillis = 30_000 } = this.#options;
    let reason = 'there is no client for this operation';
    const valid = clients.filter((node) => {
      const problem = validateOperation?.(operation, node);
      reason = problem ?? reason;
      return problem === undefined;
    });
    if (valid.length === 0) return Promise.resolve({ type: 'invalid', reason });
    if (this.#pending.size >= pendingMax)
      return Promise.resolve({ type: 'busy', reason: `${pendingMax} requests are waiting` });
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.#expire(pending, timeoutMillis), timeoutMillis).unref();
      const end = (result: CallResult): void => {
        clearTimeout(timer);
        this.#pending.delete(pending);
        resolve(result);
      };
      const pending: Pending = { operation, clients: valid, end };
      this.#pending.add(pending);
      this.#start(pending);
    });
  }

  /** Abandons all operations. */
  close(): void {
    for (const { end } of this.#pending) end({ type: 'info', reason: 'the listener has stopped' });
  }

  #expire({ node, end }: Pending, millis: number): void {
    const within = `within ${millis / 1000} seconds`;
    if (node === undefined) return end({ type: 'busy', reason: `no client became free ${within}` });
    end({ type: 'info', reason: `no result ${within}` });
    this.#options.giveUp(node);
  }

  #start(pending: Pending): void {
    const lastUse = (client: NodeId): number => this.#lastUse.get(client) ?? 0;
    const [node] = pending.clients
      .filter((client) => !this.#busy.has(client))
      .sort((one, other) => lastUse(one) - lastUse(other));
    if (node === undefined) return;
    pending.node = node;
    this.#busy.add(node);
    this.#uses += 1;
    this.#lastUse.set(node, this.#uses);
    void this.#options.call(node, pending.operation).then((outcome) => {
      if (outcome !== undefined) {
        pending.end(outcome);
        return this.#release(node);
      }
      pending.node = undefined;
      setTimeout(() => this.#release(node), retryMillis).unref();
      if (this.#pending.has(pending)) this.#start(pending);
    });
  }

  #release(node: NodeId): void {
    this.#busy.delete(node);
    for (const pending of this.#pending)
      if (pending.node === undefined && pending.clients.includes(node)) return this.#start(pending);
  }
}
