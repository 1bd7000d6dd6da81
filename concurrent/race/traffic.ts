/**
 * Decides what happens to each statement at the proxy. Outside a race, the statement is attributed
 * to a request of the suite, and the rows are saved before that request's first write. During a
 * race, a run claims the statements of its repetitions, and all others are deferred.
 */
import type { Adapter, Saved } from './databases/adapter.ts';
import { noOwner } from './frames.ts';
import type { Held, Link } from './link.ts';
import { agentOf, isOriginal, isRepetition, serverKey } from './protocol.ts';
import type { DatabaseProxy } from './proxy.ts';
import type { SuiteDatabases } from './suite-databases.ts';

/** The time that other requests and transactions get to end before a race. */
const othersMillis = 2000;

/** A request of the suite, while its answer has not been delivered. */
export interface Observed {
  readonly id: string;
  readonly began: number;
  readonly statements: Held[];
  /** The texts of the statements that came with the request's label, and before its answer. */
  readonly ownTexts: Set<string>;
  /** The database to which the request writes. */
  adapter?: Adapter;
  /** The committed rows before the request's first write. Absent if it has not tried to write. */
  before?: Promise<Saved>;
  isAnswered: boolean;
  /** Whether some statements came without the request's label, as from a queue or native code. */
  isLoose: boolean;
  /** Whether some statements came after the request's answer. */
  isLate: boolean;
  /** The reason why the request cannot be raced, if its statements have shown one. */
  obstacle?: string;
}

export class Traffic {
  /** The databases that requests have written to, and that may not be raced. */
  readonly otherDatabases = new Set<string>();
  statementCount = 0;
  /** Whether a repetition has tried to write after the end of its race. */
  hasLateWrites = false;
  /** Whether rows are saved before a request's first write. It is cleared when racing stops. */
  savesRows = true;
  /**
   * Set while a race has the database. It is offered each statement, and returns true if it has
   * taken that statement. Between two runs, it takes none.
   */
  claim: ((held: Held) => boolean) | undefined;
  /**
   * Set from `excludeOthers` to `admitOthers`: the statements that must wait for the race's end.
   */
  deferred: Held[] | undefined;
  /** Called when a statement must wait for the guard. It returns a function for the wait's end. */
  onWait: () => () => void = () => () => {};
  readonly #databases: SuiteDatabases;
  /** The database of the current race, or of the last one. */
  #raced: Adapter | undefined;
  readonly #proxy: DatabaseProxy;
  /** The suite's requests whose answers have not been delivered, by their ids. */
  readonly #open = new Map<string, Observed>();
  /** The ids of the requests that are over. A late statement must not open such a request again. */
  readonly #closed = new Set<string>();
  /** Resolves when the last action in the queue of `withDatabase` has ended. */
  #lastUse: Promise<unknown> = Promise.resolve();

  constructor(databases: SuiteDatabases, proxy: DatabaseProxy) {
    this.#databases = databases;
    this.#proxy = proxy;
    proxy.onStatement = (held) => this.#receive(held);
  }

  /**
   * Returns the record of an open request, and creates it if necessary. The request's first
   * statement may reach the proxy before the agent's `begin` arrives.
   */
  openRequest(id: string): Observed {
    const flags = { isAnswered: false, isLoose: false, isLate: false };
    if (!this.#open.has(id))
      this.#open.set(id, {
        id,
        began: performance.now(),
        statements: [],
        ownTexts: new Set(),
        ...flags,
      });
    return this.#open.get(id)!;
  }

  isOpen(id: string): boolean {
    return this.#open.has(id);
  }

  close(id: string): void {
    this.#open.delete(id);
    this.#closed.add(id);
    this.#proxy.notify();
  }

  /**
   * Queues an action, so that only one action at a time uses Lockstep's own database connections.
   * Afterwards, the adapter's connection is closed. Without an adapter, the action just waits its
   * turn.
   */
  withDatabase<T>(adapter: Adapter | undefined, action: () => Promise<T>): Promise<T> {
    const result = this.#lastUse.then(action);
    const use = result.catch(() => {}).then(() => adapter?.release());
    this.#lastUse = use;
    return use.then(() => result);
  }

  /**
   * Waits for the answers to the other recent requests. Requests that a test has sent together may
   * hold something that the repetitions need, such as a pool's connections.
   */
  async awaitOtherRequests(): Promise<void> {
    const since = performance.now() - othersMillis;
    const isRunning = ({ isAnswered, began }: Observed): boolean => !isAnswered && began > since;
    await this.#proxy.until(() => ![...this.#open.values()].some(isRunning), othersMillis);
  }

  /** Defers all statements until `admitOthers`. Returns false if a transaction does not end. */
  excludeOthers(adapter: Adapter): Promise<boolean> {
    this.#raced = adapter;
    this.deferred = [];
    const isOutOfTheWay = ({ wire, last }: Link): boolean => {
      const isIdle = !wire.isBusy && !wire.isInTransaction;
      return isIdle || (last !== undefined && this.isElsewhere(last));
    };
    return this.#proxy.until(() => [...this.#proxy.links].every(isOutOfTheWay), othersMillis);
  }

  /** Ends the deferral, and routes the deferred statements in their order. */
  admitOthers(): void {
    const deferred = this.deferred ?? [];
    this.deferred = undefined;
    for (const held of deferred) this.#route(held);
  }

  /** During a race: whether the statement uses another database. */
  isElsewhere({ link, statement: { database } }: Held): boolean {
    const raced = this.#raced!;
    if (serverKey(link.adapter.address) !== serverKey(raced.address)) return true;
    return database !== undefined && database !== raced.database;
  }

  /** Takes a new statement, which may have to wait until its database has passed the guard. */
  #receive(held: Held): void {
    if (this.claim?.(held)) return;
    const prepared = this.#databases.prepare(held);
    if (prepared === undefined) return this.#route(held);
    const endWait = this.onWait();
    void prepared.then(endWait).then(() => this.#route(held));
  }

  /** Gives the statement to the current run, defers it, or passes it on to the server. */
  #route(held: Held): void {
    // A run may have begun while the statement was waiting.
    if (this.claim?.(held)) return;
    if (this.deferred === undefined || this.isElsewhere(held)) return this.#passOn(held);
    // The race begins only when the open transactions have ended, so they must be able to go on.
    const hasRaceBegun = this.claim !== undefined;
    if (held.link.wire.isInTransaction && !hasRaceBegun) held.link.release(held);
    else this.deferred.push(held);
  }

  /** Records a statement of the suite, and releases it once its request's rows have been saved. */
  #passOn(held: Held): void {
    const { link, statement } = held;
    if (statement.mayWrite && isRepetition(held.owner)) {
      // No restore follows, so the statement must never reach the server.
      this.hasLateWrites = true;
      return link.destroy();
    }
    const request = this.#attribute(held);
    request?.statements.push(held);
    if (request?.isAnswered) request.isLate = true;
    else if (request?.id === held.owner) request.ownTexts.add(statement.text!);
    this.statementCount++;
    if (statement.mayWrite) this.#beforeWrite(held, request);
    if (request?.before === undefined) return link.release(held);
    // Another request's race may begin while the rows are being saved.
    const releaseOrDefer = (): void => {
      if (this.deferred === undefined || link.wire.isInTransaction) link.release(held);
      else this.deferred.push(held);
    };
    request.before.then(releaseOrDefer, releaseOrDefer);
  }

  /**
   * Notes the database to which the request writes, and at its first write starts to save the rows.
   */
  #beforeWrite(held: Held, request: Observed | undefined): void {
    if (request === undefined) return;
    const { adapter, refusal } = this.#databases.admissionOf(held) ?? {};
    const { database } = held.statement;
    if (refusal !== undefined) {
      this.otherDatabases.add(database!);
      request.obstacle = refusal;
    }
    if (adapter === undefined) return;
    request.adapter ??= adapter;
    if (request.adapter !== adapter)
      request.obstacle = `it writes to two databases, ${request.adapter.database} and ${database}`;
    else if (this.savesRows)
      request.before ??= this.withDatabase(adapter, () => this.#proxy.history.save(adapter));
  }

  /**
   * Finds the request that has made a statement. If the label names no open request, this picks the
   * latest unanswered request that may be of the same process, and marks that request as loose.
   */
  #attribute({ owner }: Held): Observed | undefined {
    if (isOriginal(owner) && !this.#closed.has(owner)) return this.openRequest(owner);
    const mayBeOwner = ({ id, isAnswered }: Observed): boolean =>
      !isAnswered && (owner === noOwner || agentOf(owner) === agentOf(id));
    const request = [...this.#open.values()].findLast(mayBeOwner);
    if (request !== undefined) request.isLoose = true;
    return request;
  }
}
