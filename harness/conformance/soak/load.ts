/** The clients of a soak: a closed or open loop of calls, giving up, and the final reads. */
import type { NodeId, Outcome } from '../../../impl/protocol.ts';
import type { RecordedOperation } from '../../simulation/world.ts';
import type { SoakClientView, SoakView } from '../model/soak-scope.ts';
import { createRandom, type Random, seedOf } from '../run/random.ts';
import type { Driver } from './driver.ts';
import type { Meter } from './meter.ts';
import { type Plan, resolved } from './plan.ts';
import { SoakError } from './soak-error.ts';

interface Surroundings {
  readonly driver: Driver;
  readonly meter: Meter;
  readonly view: () => SoakView;
}

export class Load {
  isActive = true;
  /** The clients that do not pause. */
  hurried: readonly NodeId[] = [];
  /** The clients that make the same random choices for every call, each with the seed of those. */
  readonly seeds = new Map<NodeId, number>();
  /** The final reads that each client has yet to complete. */
  readonly unread = new Map<NodeId, unknown[]>();
  readonly #calls = new Map<NodeId, number>();
  readonly #calledAt = new Map<NodeId, number>();
  /** The clients that have a turn on the agenda. */
  readonly #scheduled = new Set<NodeId>();
  readonly #plan: Plan;
  readonly #around: Surroundings;
  readonly #random: Random;

  constructor(plan: Plan, around: Surroundings) {
    this.#plan = plan;
    this.#around = around;
    this.#random = createRandom(seedOf(plan.seed, plan.run, 'load'));
  }

  begin(): void {
    const { load, arrivalTicks } = this.#plan.model.soak;
    if (load === undefined) return;
    if (arrivalTicks !== undefined) this.#scheduleArrival();
    else
      for (const client of this.#plan.protocol.clients) this.#schedule(client, this.#think(client));
  }

  /** A client whose call is still open reads nothing. */
  beginFinalReads(): void {
    for (const client of this.#plan.protocol.clients) {
      if (!this.#isFree(client)) continue;
      const reads = this.#plan.model.soak.finalReads?.(this.#viewOf(client)) ?? [];
      if (reads.length === 0) continue;
      this.unread.set(client, [...reads]);
      this.#schedule(client, 0);
    }
  }

  onCall(client: NodeId): void {
    const { driver, meter } = this.#around;
    meter.called(client);
    this.#calls.set(client, (this.#calls.get(client) ?? 0) + 1);
    this.#calledAt.set(client, driver.agenda.now);
    const ticks = resolved(this.#plan.model.soak.giveUpTicks, this.#plan.setting);
    if (ticks === undefined) return;
    const call = driver.lastCall(client);
    const giveUp = (): void => {
      if (driver.lastCall(client) !== call) return;
      driver.apply({ type: 'input', node: client, input: { type: 'give up' } });
      driver.agenda.after(Math.max(1, ticks), giveUp);
    };
    driver.agenda.after(ticks, giveUp);
  }

  onReturn({ process: client, operation }: RecordedOperation, outcome: Outcome): void {
    const { driver, meter, view } = this.#around;
    const { isSuccess, isError, load, arrivalTicks } = this.#plan.model.soak;
    const succeeded = isSuccess?.(outcome, operation) ?? outcome.type === 'ok';
    if (succeeded) meter.succeeded(client);
    else meter.failed(client, isError?.(outcome, operation, view()));
    const unread = this.unread.get(client);
    if (unread !== undefined) {
      if (succeeded && unread[0] === operation) unread.shift();
      if (unread.length === 0) this.unread.delete(client);
      else this.#schedule(client, succeeded ? 0 : 1);
    } else if (this.isActive && load !== undefined && arrivalTicks === undefined) {
      // Calls that return at once must not stop the clock.
      const ticksMin = this.#calledAt.get(client) === driver.agenda.now ? 0.5 : 0;
      this.#schedule(client, Math.max(ticksMin, this.#think(client)));
    }
  }

  #think(client: NodeId): number {
    if (this.hurried.includes(client)) return 0;
    const { thinkTicks = [0, 2] as const } = this.#plan.model.soak;
    return this.#random.ticks(
      typeof thinkTicks === 'function' ? thinkTicks(this.#viewOf(client)) : thinkTicks,
    );
  }

  #schedule(client: NodeId, ticks: number): void {
    if (this.#scheduled.has(client)) return;
    this.#scheduled.add(client);
    this.#around.driver.agenda.after(ticks, () => {
      this.#scheduled.delete(client);
      if (!this.isActive && !this.unread.has(client)) return;
      if (!this.#isFree(client) || !this.#call(client)) this.#schedule(client, 1);
    });
  }

  #scheduleArrival(): void {
    const { driver, meter, view } = this.#around;
    const ticks = this.#random.ticks(resolved(this.#plan.model.soak.arrivalTicks, view()) ?? 1);
    if (ticks === 0) throw new SoakError('soak.arrivalTicks must be positive');
    driver.agenda.after(ticks, () => {
      if (!this.isActive) return;
      const free = this.#plan.protocol.clients.filter((client) => this.#isFree(client));
      if (free.length === 0) meter.failed();
      else this.#random.shuffled(free).some((client) => this.#call(client));
      this.#scheduleArrival();
    });
  }

  #isFree(client: NodeId): boolean {
    const { driver } = this.#around;
    return driver.isRunning(client) && !driver.hasOpenCall(client);
  }

  #call(client: NodeId): boolean {
    const operation = this.isActive
      ? this.#plan.model.soak.load?.(this.#viewOf(client))
      : this.unread.get(client)?.[0];
    if (operation === undefined) return false;
    this.#around.meter.called(client);
    return this.#around.driver.apply({ type: 'call', node: client, operation });
  }

  #viewOf(client: NodeId): SoakClientView {
    const { driver, view } = this.#around;
    const sequence = driver.history.length;
    const calls = this.#calls.get(client) ?? 0;
    const own = Object.assign(view(), { client, sequence, calls, last: driver.lastCall(client) });
    const seed = this.seeds.get(client);
    if (seed === undefined) return own;
    const random = { value: createRandom(seed), enumerable: true };
    return Object.create(null, { ...Object.getOwnPropertyDescriptors(own), random });
  }
}
