/**
 * One run of repeated requests. All their statements are held at the proxy, and released one at a
 * time. After each release, the run waits for a *standstill*, in which no request can go on by
 * itself: each has its next statement ready, waits for its rival, or has ended. So the schedule
 * decides the order of the statements, and the speed of the processes does not.
 *
 * run-request.ts lists the states of a request, and run-claims.ts finds the run's statements.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { Refusal } from '../services/databases/server.ts';
import type { Adapter, Statement } from './databases/adapter.ts';
import type { Held, Link } from './link.ts';
import { type AgentMethods, agentOf, type Crash, type Place, waitEndings } from './protocol.ts';
import type { DatabaseProxy } from './proxy.ts';
import type { Remote } from './rpc.ts';
import { Claims } from './run-claims.ts';
import { busyLinksOf, linksOf, RunRequest } from './run-request.ts';
import type { Schedule, Side } from './schedules.ts';
import type { Traffic } from './traffic.ts';
import type { Member } from './write.ts';

/** The silence after which a run fails. */
const silenceMillis = 10_000;
/** The silence after which the server is asked whether a statement waits for a lock. */
const lockMillis = 4;
/** The silence after which a request counts as stuck without the statements that lack its label. */
const adoptionMillis = 1000;
/** The wait for statements that follow a request's answer. */
const lateMillis = 40;
/** The wait after a crash, because the rest of the request may still be computing. */
const crashMillis = 200;
/** The time that a stuck request gets after each attempt to end its waits. */
const endingMillis = 300;
const statementsMax = 2000;
/** The failures after which a request gives way, since it may retry until its rival has ended. */
const retriesMax = 2;
/** The reason for skipping a request that needs a worker. */
export const waitsForWorker =
  'it waits for a background task, whose work cannot be undone. Let the request do that work in the tests';

/** The surroundings that all runs of one race share. */
export interface RaceContext {
  readonly adapter: Adapter;
  readonly proxy: DatabaseProxy;
  readonly traffic: Traffic;
  /** Calls the agent of the process that serves the requests. */
  readonly ask: Remote<AgentMethods>;
  /** The id of the request that has started the race, and whose answer is kept from the test. */
  readonly triggerId: string;
  /** The tables in which any difference is harmless, in the user's view. */
  readonly acceptedTables: readonly string[];
  /** The reason why the race must end now, or undefined if it may go on. */
  stopReason(): string | undefined;
}

export interface RunOptions {
  /** The requests to repeat, by side. */
  readonly members: readonly Member[];
  /** The order of the steps. Without a schedule, the requests run one after the other. */
  readonly schedule?: Schedule;
  /** Whether the other request may go next after this statement. */
  readonly endsStep?: (statement: Statement) => boolean;
  /** The silence after which a request is taken to wait for its rival, as for a mutex or a pool. */
  readonly stallMillis?: number;
  /** Whether to find the source lines of each statement, which is slow. */
  readonly isTraced?: boolean;
}

/** A statement that the run has released. */
export interface Sent {
  readonly side: Side;
  readonly held: Held;
  /** The source lines that made the statement. Empty unless the run is traced. */
  readonly places: readonly Place[];
  /** Whether the statement has waited for a lock. */
  hasWaited: boolean;
}

/** The result of a run. */
export interface Played {
  /** The HTTP status of each request, or 0 if it got no answer. */
  readonly statuses: readonly number[];
  /** Whether each request has answered with an error that the suite did not get. */
  readonly hasNewErrorBySide: readonly boolean[];
  readonly sent: readonly Sent[];
  /** The longest time that the application took between two statements. */
  readonly pauseMillis: number;
  /** The crash that has ended the run early. The rows of such a run mean nothing. */
  readonly crash?: Crash | undefined;
}

/** The part of a skipped pair's reason that names the outside services, and says what to do. */
export const describeCalls = (targets: readonly string[]): string =>
  `${targets.join(', ')}, which cannot be undone. Mock that call in the tests`;

export class RefusedCall extends Refusal {}

/** Thrown to leave a run whose request has crashed. `play` returns the crash as its result. */
class RequestCrashed extends Error {
  readonly crash: Crash;

  constructor(crash: Crash) {
    super(crash.message);
    this.crash = crash;
  }
}

let runCount = 0;

export class Run {
  readonly #context: RaceContext;
  readonly #options: RunOptions;
  readonly #requests: readonly RunRequest[];
  readonly #claims: Claims;
  readonly #sent: Sent[] = [];
  readonly #number = ++runCount;
  /** The reason why the run cannot be completed. A callback sets it, and the next wait throws. */
  #failure: string | undefined;
  #isProcessGone = false;
  #isStuck = false;
  #pauseMillis = 0;

  constructor(context: RaceContext, options: RunOptions) {
    const { adapter, proxy, traffic, triggerId } = context;
    this.#context = context;
    this.#options = options;
    this.#requests = options.members.map((member, side) => {
      const id = `${agentOf(triggerId)}.r${2 * this.#number + side}`;
      return new RunRequest({ id, side: side as Side, member }, proxy);
    });
    const onFailure = (reason: string): void => {
      this.#failure = reason;
    };
    this.#claims = new Claims(this.#requests, { adapter, traffic, triggerId, onFailure });
  }

  /** Throws a Refusal if the run cannot be completed. Either way, its requests write no more. */
  async play(): Promise<Played> {
    const { traffic, ask } = this.#context;
    traffic.claim = (held) => this.#claims.claim(held);
    try {
      await this.#takeAllSteps();
      return this.#result();
    } catch (error) {
      const crash = error instanceof RequestCrashed ? error.crash : undefined;
      await this.#drain(crash !== undefined);
      if (crash === undefined) throw error;
      return this.#result(crash);
    } finally {
      // The statements of the rest of the suite must stay deferred between two runs.
      traffic.claim = () => false;
      for (const { id } of this.#requests) ask('forget', id).catch(() => {});
    }
  }

  #result(crash?: Crash): Played {
    return {
      statuses: this.#requests.map(({ reply }) => reply?.status ?? 0),
      hasNewErrorBySide: this.#requests.map(({ hasNewError }) => hasNewError),
      sent: this.#sent,
      pauseMillis: this.#pauseMillis,
      crash,
    };
  }

  // Taking steps.

  async #takeAllSteps(): Promise<void> {
    let stepCount = 0;
    while (this.#requests.some(({ state }) => state !== 'ended')) {
      const request = this.#requestForStep(stepCount);
      if (request !== undefined) {
        await this.#takeStep(request);
        stepCount++;
        continue;
      }
      // No request can take a step. If that is a deadlock, the server ends it by itself.
      if (this.#computingRequests().length === 0) await this.#awaitActivityOrFail();
      await this.#awaitStandstill();
    }
    // The statements that the worker has made for the original are then missing from the race.
    const texts = new Set(this.#sent.map(({ held }) => held.statement.text));
    const missesWorker = ({ reply, member }: RunRequest): boolean =>
      reply?.mayHaveTimedOut === true &&
      member.write.delegableTexts.some((text) => !texts.has(text));
    if (this.#requests.length === 1 && this.#requests.some(missesWorker))
      throw new Refusal(waitsForWorker);
    if (linksOf(this.#context.proxy, this.#requests).some(({ wire }) => wire.isInTransaction))
      throw new Refusal('a repetition leaves a transaction open');
  }

  /** The request that the schedule names for this step, or its rival if only that can step. */
  #requestForStep(step: number): RunRequest | undefined {
    const { schedule } = this.#options;
    const unfinished = this.#requests.filter(({ state }) => state !== 'ended');
    // In a serial run, the second request begins only when the first has ended.
    const allowed = schedule ? unfinished : unfinished.slice(0, 1);
    const candidates = allowed.filter(({ canStep }) => canStep);
    const scheduledSide = schedule?.[step] ?? schedule?.at(-1);
    const scheduled = candidates.find(({ side }) => side === scheduledSide);
    const isSpinning = scheduled !== undefined && this.#failuresOf(scheduled) >= retriesMax;
    const rival = candidates.find((request) => request !== scheduled);
    return (isSpinning ? rival : scheduled) ?? candidates[0];
  }

  /** The number of the request's statements that have failed since its rival's last statement. */
  #failuresOf({ side }: RunRequest): number {
    const own = this.#sent.slice(this.#sent.findLastIndex((sent) => sent.side !== side) + 1);
    return own.filter(({ held }) => held.result?.startsWith('error')).length;
  }

  /** Releases the request's statements, up to the first one after which its rival may go. */
  async #takeStep(request: RunRequest): Promise<void> {
    const { isTraced = false, endsStep } = this.#options;
    this.#claims.stepping = request;
    if (request.state === 'unsent') {
      this.#send(request);
      await this.#awaitStandstill();
    }
    for (let held = request.nextStatement; held !== undefined; held = request.nextStatement) {
      const places = isTraced ? await this.#context.ask('where', request.id) : [];
      this.#sent.push({ side: request.side, held, places, hasWaited: false });
      if (this.#sent.length > statementsMax)
        throw new Refusal(`it makes more than ${statementsMax} statements`);
      request.release(held);
      await this.#awaitStandstill();
      if (endsStep?.(held.statement)) return;
    }
  }

  /** Asks the agent to send the request. The answer is noted whenever it comes. */
  #send(request: RunRequest): void {
    const { ask, triggerId, proxy } = this.#context;
    const { id, member } = request;
    request.isSent = true;
    ask('repeat', {
      id,
      originalId: member.write.id,
      triggerId,
      path: member.path,
      isTraced: this.#options.isTraced ?? false,
      run: this.#number,
    })
      .then(
        (reply) => {
          request.reply = reply;
          request.isStalled = false;
        },
        (error) => {
          this.#isProcessGone = true;
          this.#failure = error.message;
        },
      )
      .finally(() => proxy.notify());
  }

  // Waiting for a standstill.

  /** Waits in turn for the database server and for the application, until both are idle. */
  async #awaitStandstill(): Promise<void> {
    for (;;) {
      this.#throwIfStopped();
      await this.#awaitDatabase();
      const computing = this.#computingRequests();
      if (computing.length === 0) return;
      const began = performance.now();
      await this.#awaitApplication(computing);
      this.#pauseMillis = Math.max(this.#pauseMillis, performance.now() - began);
    }
  }

  /** Waits until each released statement has been answered, or waits for a lock. */
  async #awaitDatabase(): Promise<void> {
    const deadline = performance.now() + silenceMillis;
    for (let busy = this.#busyLinks(); busy.length > 0; busy = this.#busyLinks()) {
      this.#throwIfStopped();
      if (performance.now() > deadline) throw new Refusal('a statement takes more than 10 s');
      const isSilent = !(await this.#context.proxy.awaitActivity(lockMillis));
      if (isSilent && (await this.#areWaitingForLocks(busy))) {
        for (const sent of this.#sent)
          sent.hasWaited ||= busy.some(({ last }) => last === sent.held);
        return;
      }
    }
  }

  async #areWaitingForLocks(busy: readonly Link[]): Promise<boolean> {
    const connectionIds = busy.map(({ wire }) => wire.id);
    // An id is 0 until it is known, and the server cannot be asked about such a connection.
    if (connectionIds.includes(0)) return false;
    if (!(await this.#context.adapter.areWaiting(connectionIds))) return false;
    // The server's word is out of date if a statement has been answered in the meantime.
    const idsNow = this.#busyLinks().map(({ wire }) => wire.id);
    return isDeepStrictEqual(idsNow, connectionIds);
  }

  /** Waits until the state of a computing request may have changed. */
  async #awaitApplication(computing: readonly RunRequest[]): Promise<void> {
    const { schedule, stallMillis = 0 } = this.#options;
    const answered = computing.find(({ reply }) => reply !== undefined);
    if (answered !== undefined) return this.#awaitWorkAfterAnswer(answered);
    const mayRivalGoOn = schedule !== undefined && this.#requests.some(({ canStep }) => canStep);
    if (!mayRivalGoOn) return this.#awaitActivityOrFail();
    // A request that stays silent may be waiting for its rival, so the run stops waiting for it.
    const isSilent = !(await this.#context.proxy.awaitActivity(stallMillis));
    if (isSilent) for (const request of computing) request.isStalled = true;
  }

  /** Waits until an answered request has made another statement, or has ended. */
  async #awaitWorkAfterAnswer(request: RunRequest): Promise<void> {
    const { ask, proxy } = this.#context;
    if (request.member.write.isLate) await sleep(lateMillis);
    const { outside, crash } = await ask('settle', request.id);
    await proxy.awaitLogins(request.id);
    if (outside.length > 0)
      throw new RefusedCall(`a repetition would call ${describeCalls(outside)}`);
    if (crash !== undefined) {
      // The agent has kept the process alive. A real crash would have released these locks.
      for (const link of linksOf(proxy, [request])) if (link.wire.isInTransaction) link.destroy();
      throw new RequestCrashed(crash);
    }
    request.isWorkDone =
      request.unreleased.length === 0 && busyLinksOf(proxy, [request]).length === 0;
  }

  /** Waits for any statement, result or answer. A silent request may be waiting for a worker. */
  async #awaitActivityOrFail(): Promise<void> {
    const { proxy, ask } = this.#context;
    if (await proxy.awaitActivity(adoptionMillis)) return;
    if (this.#claims.adoptFor(this.#claims.stepping)) return;
    // Anything that arrives while the agent is asked must end the wait too.
    const activity = proxy.awaitActivity(silenceMillis - adoptionMillis);
    // The request may only be slow, so it first gets more time than its original took.
    const patienceMillis = adoptionMillis + 2 * this.#claims.stepping.member.write.millis;
    if (await Promise.race([activity, proxy.awaitActivity(patienceMillis)])) return;
    // In a concurrent run, the request has got its answer alone, so it waits for its rival.
    const needsWorker = async (): Promise<boolean> =>
      this.#options.schedule === undefined && ask('isWorkerKeptAsleep');
    const isHopeless = (await needsWorker()) || (await ask('wasRunDisturbed'));
    // The agent answers only when a request has stopped computing, and may then have sent more.
    if (await Promise.race([activity, isHopeless ? sleep(lateMillis, false) : activity])) return;
    this.#isStuck = true;
    if (await needsWorker()) throw new Refusal(waitsForWorker);
    throw new Refusal('a repetition gets no answer within 10 s');
  }

  #throwIfStopped(): void {
    const reason = this.#context.stopReason() ?? this.#failure;
    if (reason !== undefined) throw new Refusal(reason);
  }

  #computingRequests(): readonly RunRequest[] {
    return this.#requests.filter(({ state }) => state === 'computing');
  }

  #busyLinks(): readonly Link[] {
    return busyLinksOf(this.#context.proxy, this.#requests);
  }

  // Ending a run early.

  /** Lets the requests run to their end, so that none writes after the rows have been put back. */
  async #drain(hasCrashed: boolean): Promise<void> {
    const { proxy, ask } = this.#context;
    const awaitDrained = (): Promise<boolean> =>
      proxy.until(() => this.#isDrained(), silenceMillis / 2);
    this.#claims.stopHolding();
    if (hasCrashed) await sleep(crashMillis);
    for (const way of this.#isStuck ? waitEndings : []) {
      await ask('endWaits', way).catch(() => {});
      if (await proxy.until(() => this.#isDrained(), endingMillis)) break;
    }

    // First, wait for the answers. A request that gives none may need a statement without a label.
    if (!(await awaitDrained())) {
      this.#claims.adoptDeferred();
      await awaitDrained();
    }

    // Then watch for a statement that follows the answers, and wait for its result too.
    while (await proxy.awaitActivity(lateMillis)) if (!this.#isDrained()) break;
    await awaitDrained();

    // Finally, close the links that are still in use, so that the server rolls their work back.
    for (const link of linksOf(proxy, this.#requests))
      if (link.wire.isBusy || link.wire.isInTransaction) link.destroy();
  }

  /** Whether neither the database server nor the application owes an answer. */
  #isDrained(): boolean {
    const isAnswerDue = this.#requests.some(({ isSent, reply }) => isSent && reply === undefined);
    return this.#busyLinks().length === 0 && (this.#isProcessGone || !isAnswerDue);
  }
}
