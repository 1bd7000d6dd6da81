/**
 * Counts what happens in each phase of a run: messages, calls, successes, and how long clients wait
 * for a success.
 */
import type { Envelope, NodeId } from '../../../impl/protocol.ts';
import type { SoakPhase } from '../model/soak-scope.ts';
import type { Agenda } from './agenda.ts';
import { bytesOf } from './sizes.ts';

export interface Traffic {
  messages: number;
  bytes: number;
}

/** The longest wait for a success. Without `client`, no client had one. */
export interface Wait {
  readonly ticks: number;
  readonly client?: NodeId;
}

export interface Phase extends Traffic {
  readonly kind: SoakPhase;
  readonly from: number;
  /** The faults of the phase, in words. */
  readonly notes: string[];
  /** The clients that must be served. Waits and errors are counted only for them. */
  served: readonly NodeId[];
  readonly traffic: Map<string, Traffic>;
  readonly successesOf: Map<NodeId, number>;
  successes: number;
  /** The calls of the served clients that have ended, and those of them that were errors. */
  ended: number;
  errors: number;
  /** When each client first had a success with a call from this phase. */
  readonly recoveredAt: Map<NodeId, number>;
  longestOwnWait: Wait;
  longestCommonWait: Wait;
}

export class Meter {
  readonly phases: Phase[] = [];
  phase: Phase;
  /** Since when each client has been calling without a success. */
  readonly waiting = new Map<NodeId, number>();
  readonly #calledAt = new Map<NodeId, number>();
  #lastSuccessAt = 0;
  readonly #agenda: Agenda;
  readonly #clients: readonly NodeId[];
  readonly #expectsProgress: boolean;

  /** With `expectsProgress`, successes are due even while no client calls. */
  constructor(agenda: Agenda, clients: readonly NodeId[], expectsProgress: boolean) {
    this.#agenda = agenda;
    this.#clients = clients;
    this.#expectsProgress = expectsProgress;
    this.phase = this.begin('start-up');
  }

  begin(kind: SoakPhase): Phase {
    this.phase = {
      kind,
      from: this.#agenda.now,
      notes: [],
      served: this.#clients,
      messages: 0,
      bytes: 0,
      traffic: new Map(),
      successesOf: new Map(),
      successes: 0,
      ended: 0,
      errors: 0,
      recoveredAt: new Map(),
      longestOwnWait: { ticks: 0 },
      longestCommonWait: { ticks: 0 },
    };
    this.phases.push(this.phase);
    return this.phase;
  }

  /** Includes the waits that have not ended in the figures of the phase. */
  closeWaits(): void {
    for (const client of this.phase.served) this.#noteOwnWait(client);
    this.#noteCommonWait();
  }

  sent(message: Envelope): void {
    const { phase } = this;
    const bytes = bytesOf(message);
    let traffic = phase.traffic.get(message.type);
    if (traffic === undefined) {
      traffic = { messages: 0, bytes: 0 };
      phase.traffic.set(message.type, traffic);
    }
    traffic.messages += 1;
    traffic.bytes += bytes;
    phase.messages += 1;
    phase.bytes += bytes;
  }

  /** A client has called, or has tried to and was refused. */
  called(client: NodeId): void {
    this.#calledAt.set(client, this.#agenda.now);
    if (!this.waiting.has(client)) this.waiting.set(client, this.#agenda.now);
  }

  /** A call has ended without success. Without `client`: an arrival found no free client. */
  failed(client?: NodeId, isError = true): void {
    if (client !== undefined && !this.phase.served.includes(client)) return;
    this.phase.ended += 1;
    if (isError) this.phase.errors += 1;
  }

  succeeded(client: NodeId): void {
    if (this.phase.served.includes(client)) {
      this.phase.ended += 1;
      this.#noteOwnWait(client);
    }
    this.progressed(client, this.#calledAt.get(client));
    this.waiting.delete(client);
  }

  /** Counts a success at a node, for work that began at `begunAt`. */
  progressed(node: NodeId, begunAt = this.#agenda.now): void {
    const { phase } = this;
    const { now } = this.#agenda;
    phase.successes += 1;
    phase.successesOf.set(node, (phase.successesOf.get(node) ?? 0) + 1);
    if (begunAt >= phase.from && !phase.recoveredAt.has(node)) phase.recoveredAt.set(node, now);
    if (this.#clients.includes(node) && !phase.served.includes(node)) return;
    this.#noteCommonWait();
    this.#lastSuccessAt = now;
  }

  #noteOwnWait(client: NodeId): void {
    const { phase } = this;
    const { now } = this.#agenda;
    const ticks = now - Math.max(phase.from, this.waiting.get(client) ?? now);
    if (ticks > phase.longestOwnWait.ticks) phase.longestOwnWait = { ticks, client };
  }

  #noteCommonWait(): void {
    const { phase } = this;
    const { now } = this.#agenda;
    let since = this.#expectsProgress ? 0 : now;
    for (const client of phase.served) since = Math.min(since, this.waiting.get(client) ?? now);
    const ticks = now - Math.max(phase.from, this.#lastSuccessAt, since);
    if (ticks > phase.longestCommonWait.ticks) phase.longestCommonWait = { ticks };
  }
}
