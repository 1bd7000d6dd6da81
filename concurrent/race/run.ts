/**
 * One run of repeated requests. All their statements are held at the proxy, and released one at a
 * time. After each, the run waits until every request has its next statement ready, waits for a
 * lock, or has ended.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Refusal } from '../services/databases/server.ts';
import type { Adapter, Statement } from './databases/adapter.ts';
import { otherDatabaseOf } from './databases/undo.ts';
import type { Held, Link } from './link.ts';
import { type AgentMethods, agentOf, type Crash, isRepetition, type Place } from './protocol.ts';
import type { DatabaseProxy } from './proxy.ts';
import type { Remote } from './rpc.ts';
import type { Schedule, Side } from './schedules.ts';
import type { Traffic } from './traffic.ts';
import type { Member, Write } from './write.ts';

/** A run ends if nothing happens for this long. */
const silenceMillis = 10_000;
/**
 * After this time without an answer, the server is asked whether the statement waits for a lock.
 */
const lockMillis = 4;
/** The wait for more statements of a request that is known to go on after its answer. */
const lateMillis = 40;
/** A request that is silent for this long needs the statements that came without its label. */
const adoptionMillis = 1000;
/** After a crash, the rest of the request may still be computing. */
const crashMillis = 200;
const statementsMax = 2000;

export interface Stage {
  readonly adapter: Adapter;
  readonly proxy: DatabaseProxy;
  readonly traffic: Traffic;
  readonly ask: Remote<AgentMethods>;
  /** The request whose answer is held back. */
  readonly beside: string;
  /** The tables in which any difference is harmless, in the user's view. */
  readonly acceptedTables: readonly string[];
  /** Why the race must end now, if it must. */
  stopReason(): string | undefined;
}

export interface Plan {
  readonly members: readonly Member[];
  /** Without one, the requests run one after the other. */
  readonly schedule?: Schedule;
  /** Whether the other request may go next after this statement. */
  readonly endsStep?: (statement: Statement) => boolean;
  /** A request that is silent for this long waits for the other, as for a mutex or a pool. */
  readonly stallMillis?: number;
  readonly isTraced?: boolean;
}

export interface Sent {
  readonly side: Side;
  readonly held: Held;
  readonly places: readonly Place[];
  hasWaited: boolean;
}

export interface Played {
  readonly statuses: readonly number[];
  /** Whether each request has answered with an error, other than the one that the suite got. */
  readonly errors: readonly boolean[];
  readonly sent: readonly Sent[];
  /** The longest time that the application took between two statements. */
  readonly pauseMillis: number;
  /** The run has ended there, so its rows mean nothing. */
  readonly crash?: Crash | undefined;
}

interface Request {
  readonly id: string;
  readonly side: Side;
  readonly member: Member;
  readonly held: Held[];
  isStarted: boolean;
  isStalled: boolean;
  /** Its process had nothing more to do for it after its last statement. */
  isSettled: boolean;
  status?: number;
  isError?: boolean;
}

/** For the reason of a skipped pair: the outside services that a request calls, and the cure. */
export const describeCalls = (targets: readonly string[]): string =>
  `${targets.join(', ')}, which cannot be undone. Mock that call in the tests`;

let runCount = 0;
/** The requests that have been seen to need statements without their label. */
const adopting = new WeakSet<Write>();

export class Run {
  readonly #stage: Stage;
  readonly #plan: Plan;
  readonly #requests: readonly Request[];
  readonly #sent: Sent[] = [];
  readonly #number = ++runCount;
  /** The number of statements that others had waiting before this run. */
  readonly #deferredBefore: number;
  #running: Request;
  #failure: string | undefined;
  #crash: Crash | undefined;
  #isDraining = false;
  #isProcessGone = false;
  #pauseMillis = 0;

  constructor(stage: Stage, plan: Plan) {
    const flags = { isStarted: false, isStalled: false, isSettled: false };
    this.#stage = stage;
    this.#plan = plan;
    this.#deferredBefore = stage.traffic.deferred!.length;
    this.#requests = plan.members.map((member, side) => {
      const id = `${agentOf(stage.beside)}.r${2 * this.#number + side}`;
      return { id, side: side as Side, member, held: [], ...flags };
    });
    this.#running = this.#requests[0]!;
  }

  /** Throws a Refusal if the run cannot be completed. Either way, its requests write no more. */
  async play(): Promise<Played> {
    const { traffic, ask } = this.#stage;
    traffic.claim = (held) => this.#claim(held);
    try {
      for (let step = 0; !this.#requests.every((request) => this.#hasEnded(request)); ) {
        const next = this.#choose(step);
        if (next === undefined) await this.#awaitProgress();
        else {
          await this.#step(next);
          step++;
        }
      }
      if (this.#links().some(({ wire }) => wire.isInTransaction))
        throw new Refusal('a repetition leaves a transaction open');
      return this.#played();
    } catch (error) {
      await this.#drain();
      if (this.#crash === undefined) throw error;
      return this.#played();
    } finally {
      // The statements of the rest of the suite must stay deferred between two runs.
      traffic.claim = () => false;
      for (const { id } of this.#requests) ask('forget', id).catch(() => {});
    }
  }

  #played(): Played {
    const statuses = this.#requests.map(({ status = 0 }) => status);
    // A wrong password may answer 401 and count the attempt. That is its usual effect, and no
    // failure.
    const errors = this.#requests.map(
      ({ isError, status, member }) =>
        isError! && (status! < 400 || status !== member.write.status),
    );
    return {
      statuses,
      errors,
      sent: this.#sent,
      pauseMillis: this.#pauseMillis,
      crash: this.#crash,
    };
  }

  #choose(step: number): Request | undefined {
    const { schedule } = this.#plan;
    const open = this.#requests.filter((request) => !this.#hasEnded(request));
    const able = (schedule ? open : open.slice(0, 1)).filter((request) => this.#canStep(request));
    const wanted = schedule?.[step] ?? schedule?.at(-1);
    return able.find(({ side }) => side === wanted) ?? able[0];
  }

  /** Releases the request's statements up to the first one after which its rival may go. */
  async #step(request: Request): Promise<void> {
    const { ask } = this.#stage;
    const { isTraced = false, endsStep } = this.#plan;
    this.#running = request;
    if (!request.isStarted) await this.#start(request);
    for (let held = this.#nextOf(request); held !== undefined; held = this.#nextOf(request)) {
      const places = isTraced ? await ask('where', request.id) : [];
      if (this.#sent.push({ side: request.side, held, places, hasWaited: false }) > statementsMax)
        throw new Refusal(`it makes more than ${statementsMax} statements`);
      request.held.splice(request.held.indexOf(held), 1);
      request.isSettled = false;
      held.link.release(held);
      await this.#settle();
      if (endsStep?.(held.statement)) return;
    }
  }

  #start(request: Request): Promise<void> {
    const { ask, beside, proxy } = this.#stage;
    const { id, member } = request;
    const isTraced = this.#plan.isTraced ?? false;
    request.isStarted = true;
    ask('repeat', {
      id,
      originalId: member.write.id,
      triggerId: beside,
      path: member.path,
      isTraced,
      run: this.#number,
    })
      .then(
        (reply) => Object.assign(request, reply, { isStalled: false }),
        (error) => {
          this.#isProcessGone = true;
          this.#failure = error.message;
        },
      )
      .finally(() => proxy.notify());
    return this.#settle();
  }

  /** Waits until each request has a statement ready, waits for its rival, or has ended. */
  async #settle(): Promise<void> {
    const { schedule } = this.#plan;
    for (;;) {
      this.#throwIfStopped();
      await this.#awaitServer();
      const busy = this.#requests.filter((request) => this.#isComputing(request));
      const answered = busy.find(({ status }) => status !== undefined);
      if (busy.length === 0) return;
      const began = performance.now();
      if (answered !== undefined) await this.#awaitRest(answered);
      else if (schedule && this.#canAnyStep()) await this.#awaitChangeOrStall(busy);
      else await this.#change();
      this.#pauseMillis = Math.max(this.#pauseMillis, performance.now() - began);
    }
  }

  /** A request that stays silent may be waiting for its rival, so the rival is allowed to go on. */
  async #awaitChangeOrStall(busy: readonly Request[]): Promise<void> {
    if (await this.#stage.proxy.awaitActivity(this.#plan.stallMillis ?? 0)) return;
    for (const request of busy) request.isStalled = true;
  }

  /** Waits until each statement that was sent has been answered, or waits for a lock. */
  async #awaitServer(): Promise<void> {
    const { adapter, proxy } = this.#stage;
    const deadline = performance.now() + silenceMillis;
    for (let busy = this.#busyLinks(); busy.length > 0; busy = this.#busyLinks()) {
      this.#throwIfStopped();
      if (performance.now() > deadline) throw new Refusal('a statement takes more than 10 s');
      if (await proxy.awaitActivity(lockMillis)) continue;
      const ids = busy.map(({ wire }) => wire.id);
      if (ids.includes(0) || !(await adapter.areWaiting(ids))) continue;
      if (String(this.#busyLinks().map(({ wire }) => wire.id)) !== String(ids)) continue;
      for (const sent of this.#sent) sent.hasWaited ||= busy.some(({ last }) => last === sent.held);
      return;
    }
  }

  /** A request may go on after its answer. */
  async #awaitRest(request: Request): Promise<void> {
    if (request.member.write.isLate) await sleep(lateMillis);
    const { outside, crash } = await this.#stage.ask('settle', request.id);
    await this.#stage.proxy.awaitLogins(request.id);
    if (outside.length > 0) throw new Refusal(`a repetition would call ${describeCalls(outside)}`);
    if (crash !== undefined) {
      this.#crash = crash;
      // The end of the process would have released these locks.
      for (const link of this.#links(request)) if (link.wire.isInTransaction) link.destroy();
      throw new Refusal(crash.message);
    }
    request.isSettled = request.held.length === 0 && this.#busyLinks(request).length === 0;
  }

  /** No request can take a step. The server ends a deadlock by itself. */
  async #awaitProgress(): Promise<void> {
    const isWaiting = (request: Request): boolean => !this.#isComputing(request);
    if (this.#requests.every(isWaiting)) await this.#change();
    await this.#settle();
  }

  /**
   * Waits for any traffic. A statement without a label may belong to a background job, whose writes
   * must not be undone. So the run adopts such a statement only if a request is stuck without it.
   */
  async #change(): Promise<void> {
    const { proxy } = this.#stage;
    const { write } = this.#running.member;
    if (await proxy.awaitActivity(adoptionMillis)) return;
    if (write.isLoose && this.#adoptDeferred()) adopting.add(write);
    else if (!(await proxy.awaitActivity(silenceMillis - adoptionMillis)))
      throw new Refusal('a repetition gets no answer within 10 s');
  }

  #adoptDeferred(): boolean {
    const deferred = this.#stage.traffic.deferred!;
    const arrived = deferred.splice(this.#deferredBefore);
    const adopted = arrived.filter((held) => this.#mayAdopt(held));
    deferred.push(...arrived.filter((held) => !adopted.includes(held)));
    for (const held of adopted) this.#take(held);
    return adopted.length > 0;
  }

  /** Lets the requests run to their end, so that none writes after the rows have been put back. */
  async #drain(): Promise<void> {
    const { proxy } = this.#stage;
    const isOver = ({ isStarted, status }: Request): boolean => !isStarted || status !== undefined;
    const isQuiet = (): boolean =>
      this.#busyLinks().length === 0 && (this.#isProcessGone || this.#requests.every(isOver));
    this.#isDraining = true;
    for (const held of this.#requests.flatMap((request) => request.held.splice(0)))
      held.link.release(held);
    if (this.#crash !== undefined) await sleep(crashMillis);
    if (!(await proxy.until(isQuiet, silenceMillis / 2))) {
      // They may wait for a statement that has lost its label.
      this.#adoptDeferred();
      await proxy.until(isQuiet, silenceMillis / 2);
    }
    while (await proxy.awaitActivity(lateMillis)) if (!isQuiet()) break;
    await proxy.until(isQuiet, silenceMillis / 2);
    for (const link of this.#links())
      if (link.wire.isBusy || link.wire.isInTransaction) link.destroy();
  }

  /** Returns whether the statement belongs to this run, which then holds it. */
  #claim(held: Held): boolean {
    const owner = this.#requests.find(({ id }) => id === held.owner);
    const isLoose = this.#requests.some(({ member }) => adopting.has(member.write));
    if (owner === undefined && !(isLoose && this.#mayAdopt(held))) {
      if (!isRepetition(held.owner)) return false;
      this.#failure = 'it goes on long after its answer';
    }
    this.#take(held, owner);
    return true;
  }

  #mayAdopt({ owner }: Held): boolean {
    const { beside, traffic } = this.#stage;
    const isOfProcess = owner === '' || agentOf(owner) === agentOf(beside);
    return isOfProcess && (owner === beside || !traffic.isOpen(owner));
  }

  #take(held: Held, known?: Request): void {
    const { link, statement } = held;
    const inTransaction = this.#requests.find(
      ({ id }) => link.wire.isInTransaction && id === link.last?.owner,
    );
    const request = known ?? inTransaction ?? this.#running;
    held.owner = request.id;
    request.isStalled = false;
    const { adapter, traffic } = this.#stage;
    const otherDatabase =
      statement.mayWrite && traffic.isElsewhere(held)
        ? (statement.database ?? 'of another server')
        : otherDatabaseOf(adapter, statement);
    if (otherDatabase !== undefined) {
      this.#failure = `a repetition would write to the database ${otherDatabase}`;
      link.destroy();
    } else if (this.#isDraining) link.release(held);
    else request.held.push(held);
  }

  #throwIfStopped(): void {
    const reason = this.#stage.stopReason() ?? this.#failure;
    if (reason !== undefined) throw new Refusal(reason);
  }

  #nextOf({ held }: Request): Held | undefined {
    return held.find((waiting) => waiting.link.queue[0] === waiting);
  }

  #canStep(request: Request): boolean {
    return !request.isStarted || this.#nextOf(request) !== undefined;
  }

  #canAnyStep(): boolean {
    return this.#requests.some((request) => this.#canStep(request));
  }

  #hasEnded(request: Request): boolean {
    return request.isSettled && request.held.length === 0;
  }

  #isComputing(request: Request): boolean {
    const { isStarted, isStalled, isSettled, held } = request;
    const isWaiting = isStalled || held.length > 0 || this.#busyLinks(request).length > 0;
    return isStarted && !isSettled && !isWaiting;
  }

  #links(request?: Request): readonly Link[] {
    const ids = (request ? [request] : this.#requests).map(({ id }) => id);
    return [...this.#stage.proxy.links].filter(({ last }) => last && ids.includes(last.owner));
  }

  #busyLinks(request?: Request): readonly Link[] {
    return this.#links(request).filter(({ wire }) => wire.isBusy);
  }
}
