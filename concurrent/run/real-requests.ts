/**
 * Requests to real clients. The run stands still until each of them has been answered or waits for
 * a lock. The server therefore sees the requests in the order of the schedule, and the run can be
 * repeated.
 */
import type { Control } from '../control/control.ts';
import { errorText } from '../data.ts';
import { type Finding, unknown } from '../finding.ts';

export interface RealRequest {
  readonly response: Promise<unknown>;
  /** The test's function that asks the server whether the request waits for a lock. */
  readonly isBlocked: (() => Promise<boolean>) | undefined;
  /** What the report advises if the request gets no answer. */
  readonly advice?: string;
  describe(): string;
  /** Called at a point that the schedule determines, not when the response happens to arrive. */
  deliver(hasFailed: boolean, value: unknown): void;
}

/** A request that has not been delivered. It has an outcome once its response has arrived. */
interface Entry {
  readonly request: RealRequest;
  outcome?: readonly [hasFailed: boolean, value: unknown];
}

/** How long a request may take before the server is asked whether it is blocked. */
const askAfterMillis = 2;

export class RealRequests {
  /** Whether a request was sent since the last `settle`. */
  hasNews = false;
  /** Whether a request has waited for a lock. The server then decides which waiter goes first. */
  hasBlocked = false;
  #entries: Entry[] = [];
  readonly #control: Control;
  readonly #timeoutMillis: number;
  readonly #fail: (finding: Finding) => void;

  constructor(control: Control, timeoutMillis: number, fail: (finding: Finding) => void) {
    this.#control = control;
    this.#timeoutMillis = timeoutMillis;
    this.#fail = fail;
  }

  get isInFlight(): boolean {
    return this.#entries.length > 0;
  }

  add(request: RealRequest): void {
    const entry: Entry = { request };
    const end = (hasFailed: boolean) => (value: unknown) => {
      entry.outcome = [hasFailed, value];
    };
    this.#control.outside(() => request.response.then(end(false), end(true)));
    this.#entries.push(entry);
    this.hasNews = true;
  }

  /**
   * Waits until every request is answered or blocked, and delivers the answers in the order of the
   * requests.
   */
  async settle(): Promise<void> {
    this.hasNews = false;
    const deadline = performance.now() + this.#timeoutMillis;
    const areAllAnswered = (): boolean => this.#unanswered().length === 0;
    while (!(await this.#control.waitUntil(areAllAnswered, askAfterMillis))) {
      if (await this.#areBlocked(deadline)) break;
      if (performance.now() < deadline) continue;
      return this.#giveUp(
        this.#unanswered()[0]?.request.advice ??
          'If it waits for a lock, give env.wrap the option isBlocked.',
      );
    }
    const entries = this.#entries;
    // The requests that stay are blocked.
    this.#entries = this.#unanswered();
    this.hasBlocked ||= this.isInFlight;
    for (const { request, outcome } of entries)
      if (outcome !== undefined) request.deliver(...outcome);
  }

  /**
   * Only blocked requests are left. The server may still end one, as it does when it detects a
   * deadlock.
   */
  async awaitServer(): Promise<void> {
    const hasAnswer = () => this.#unanswered().length < this.#entries.length;
    if (await this.#control.waitUntil(hasAnswer, this.#timeoutMillis)) await this.settle();
    else
      this.#giveUp(
        'It waits for a lock, and nothing else is in flight. Was a transaction left open?',
      );
  }

  #unanswered(): Entry[] {
    return this.#entries.filter(({ outcome }) => outcome === undefined);
  }

  /** Asks the server whether all unanswered requests wait for locks. */
  async #areBlocked(deadline: number): Promise<boolean> {
    const open = this.#unanswered();
    let answer: boolean | undefined;
    // The questions are asked one at a time, because they usually share a connection.
    const ask = async () => {
      for (const { request } of open) if (!(await request.isBlocked?.())) return false;
      return true;
    };
    ask().then(
      (areBlocked) => {
        answer = areBlocked;
      },
      (error) => {
        // The run has failed, and `true` only ends the wait.
        answer = true;
        this.#fail(unknown('real client', 'server-failed', `isBlocked threw ${errorText(error)}`));
      },
    );
    await this.#control.waitUntil(() => answer !== undefined, deadline - performance.now());
    // A request that ended meanwhile may have released a lock.
    return answer === true && this.#unanswered().length === open.length;
  }

  #giveUp(advice: string): void {
    const requests = this.#unanswered().map(({ request }) => request.describe());
    this.#entries = [];
    const text = `No answer from the real client in ${this.#timeoutMillis} ms: ${requests.join(', ')}. ${advice}`;
    this.#fail(unknown('real client', 'server-failed', text));
  }
}
