/** A payment is retried with backoff. `Checkout` can charge twice, and `FixedCheckout` cannot. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

/** Stands in for a payment provider, which ignores a repeated idempotency key. */
export class Gateway {
  /** The order of each charge, by idempotency key. */
  readonly charges = new Map<string, number>();

  async charge(order: number, idempotencyKey: string): Promise<void> {
    this.charges.set(idempotencyKey, order);
  }
}

async function withRetries(attempt: () => Promise<void>): Promise<void> {
  for (const backoffMillis of [100, 200]) {
    try {
      return await attempt();
    } catch {
      await sleep(backoffMillis * (1 + Math.random()));
    }
  }
  return attempt();
}

/** The bug: each attempt has a new key, although an attempt that failed may have been charged. */
export class Checkout {
  readonly #gateway: Gateway;

  constructor(gateway: Gateway) {
    this.#gateway = gateway;
  }

  pay(order: number): Promise<void> {
    return withRetries(() => this.#gateway.charge(order, randomUUID()));
  }
}

/** The fix: all attempts share one key. */
export class FixedCheckout {
  readonly #gateway: Gateway;

  constructor(gateway: Gateway) {
    this.#gateway = gateway;
  }

  pay(order: number): Promise<void> {
    const key = randomUUID();
    return withRetries(() => this.#gateway.charge(order, key));
  }
}
