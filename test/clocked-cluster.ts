/** A cluster on the soak's exact clock, for tests of one fault at a size that no model reaches. */
import { Driver } from '../harness/conformance/soak/driver.ts';
import type { Envelope, NodeId, Outcome, Protocol } from '../impl/protocol.ts';

export class ClockedCluster {
  readonly driver: Driver;
  /** Sees every message that is sent. */
  onSend: (message: Envelope) => void = () => {};

  constructor(protocol: Protocol, delayTicks = 0.1) {
    const ignore = (): void => {};
    this.driver = new Driver(
      protocol,
      {},
      {
        delayTicks: () => delayTicks,
        syncTicks: () => 0.01,
        onSend: (message) => this.onSend(message),
        onEvent: ignore,
        onStep: ignore,
        onCall: ignore,
        onReturn: ignore,
      },
    );
    this.driver.start();
  }

  get now(): number {
    return this.driver.agenda.now;
  }

  state<State>(node: NodeId): State {
    return this.driver.machine(node).state as State;
  }

  /** From now on, exactly these messages are lost. */
  lose(blocks: (message: Envelope) => boolean): void {
    this.driver.network.faults = { blocks };
  }

  run(ticks: number, isDone: () => boolean = () => false): void {
    const end = this.now + ticks;
    while (!isDone() && this.driver.agenda.runNext(end));
  }

  /** Calls, and waits at most 2,000 ticks for the outcome. */
  ask(node: NodeId, operation: unknown): Outcome | undefined {
    this.driver.apply({ type: 'call', node, operation });
    this.run(2000, () => !this.driver.hasOpenCall(node));
    return this.driver.lastCall(node)?.outcome;
  }
}
