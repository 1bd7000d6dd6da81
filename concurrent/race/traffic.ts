/**
 * Decides about each statement at the proxy. It notes which request made it, saves the rows before
 * a request's first write, and keeps everybody else out of the database during a race.
 */
import type { Adapter, Saved } from './databases/adapter.ts';
import type { Held } from './link.ts';
import { agentOf, isRepetition, serverKey } from './protocol.ts';
import type { DatabaseProxy } from './proxy.ts';
import type { SuiteDatabases } from './suite-databases.ts';

/** The time that other requests and transactions get to end before a race. */
const othersMillis = 2000;

/** A request of the suite, while its answer has not been delivered. */
export interface Observed {
  readonly id: string;
  readonly began: number;
  readonly statements: Held[];
  /** The database that it writes to. */
  adapter?: Adapter;
  /** The committed rows before its first write. */
  before?: Promise<Saved>;
  isAnswered: boolean;
  /** Some of its statements came without its label, as from a queue or from native code. */
  isLoose: boolean;
  /** Some came after its answer. */
  isLate: boolean;
  obstacle?: string;
}

export class Traffic {
  /** The databases that requests have written to, and that may not be raced. */
  readonly otherDatabases = new Set<string>();
  statementCount = 0;
  /** Whether a repetition has written when its race was over. */
  hasLateWrites = false;
  savesRows = true;
  /** During a run: returns whether it takes the statement. */
  claim: ((held: Held) => boolean) | undefined;
  /** During a race: the statements of everybody else. */
  deferred: Held[] | undefined;
  /** Called when a statement waits for the guard. Returns the function to call afterwards. */
  onWait: () => () => void = () => () => {};
  readonly #databases: SuiteDatabases;
  /** The database of the current race, or of the last one. */
  #raced: Adapter | undefined;
  readonly #proxy: DatabaseProxy;
  readonly #open = new Map<string, Observed>();
  readonly #closed = new Set<string>();
  #lastUse: Promise<unknown> = Promise.resolve();

  constructor(databases: SuiteDatabases, proxy: DatabaseProxy) {
    this.#databases = databases;
    this.#proxy = proxy;
    proxy.onStatement = (held) => this.#receive(held);
  }

  /** A request's first statement may overtake the news of its beginning. */
  observed(id: string): Observed {
    const flags = { isAnswered: false, isLoose: false, isLate: false };
    if (!this.#open.has(id))
      this.#open.set(id, { id, began: performance.now(), statements: [], ...flags });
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

  /** Gives the action the only use of Lockstep's own connections, and then closes the adapter's. */
  withDatabase<T>(adapter: Adapter | undefined, action: () => Promise<T>): Promise<T> {
    const result = this.#lastUse.then(action);
    const use = result.catch(() => {}).then(() => adapter?.release());
    this.#lastUse = use;
    return use.then(() => result);
  }

  /** Requests that a test has sent together may hold what the repetitions need, such as a pool. */
  async awaitOtherRequests(): Promise<void> {
    const since = performance.now() - othersMillis;
    const isRunning = ({ isAnswered, began }: Observed): boolean => !isAnswered && began > since;
    await this.#proxy.until(() => ![...this.#open.values()].some(isRunning), othersMillis);
  }

  /** Defers all statements until `admitOthers`. Returns false if a transaction does not end. */
  excludeOthers(adapter: Adapter): Promise<boolean> {
    this.#raced = adapter;
    this.deferred = [];
    const isQuiet = (): boolean =>
      [...this.#proxy.links].every(
        ({ wire, last }) =>
          !(wire.isBusy || wire.isInTransaction) || (last && this.isElsewhere(last)),
      );
    return this.#proxy.until(isQuiet, othersMillis);
  }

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

  #receive(held: Held): void {
    if (this.claim?.(held)) return;
    const prepared = this.#databases.prepare(held);
    if (prepared === undefined) return this.#route(held);
    void prepared.then(this.onWait()).then(() => this.#route(held));
  }

  #route(held: Held): void {
    if (this.claim?.(held)) return;
    const { link, statement } = held;
    if (this.deferred !== undefined && !this.isElsewhere(held)) {
      if (link.wire.isInTransaction && this.claim === undefined) link.release(held);
      else this.deferred.push(held);
      return;
    }
    const request = this.#requestOf(held);
    request?.statements.push(held);
    if (request?.isAnswered) request.isLate = true;
    this.statementCount++;
    if (statement.mayWrite) this.#beforeWrite(held, request);
    if (request?.before === undefined) return link.release(held);
    const resume = (): unknown =>
      this.deferred === undefined || link.wire.isInTransaction
        ? link.release(held)
        : this.deferred.push(held);
    request.before.then(resume, resume);
  }

  #beforeWrite(held: Held, request: Observed | undefined): void {
    this.hasLateWrites ||= isRepetition(held.owner) && request === undefined;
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
    else if (this.savesRows) request.before ??= this.withDatabase(adapter, () => adapter.save());
  }

  #requestOf({ owner }: Held): Observed | undefined {
    if (/\.\d+$/.test(owner) && !this.#closed.has(owner)) return this.observed(owner);
    const request = [...this.#open.values()].findLast(
      ({ id, isAnswered }) => !isAnswered && (owner === '' || agentOf(owner) === agentOf(id)),
    );
    if (request !== undefined) request.isLoose = true;
    return request;
  }
}
