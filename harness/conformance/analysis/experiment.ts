/**
 * A run of a soak's cluster and load that only measures: it has no phases, no faults of its own and
 * no checks.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { RecordedOperation } from '../../simulation/world.ts';
import type { SoakScope } from '../model/soak-scope.ts';
import { limitOf, type Plan } from '../soak/plan.ts';
import { Session } from '../soak/session.ts';

/** An experiment needed more events than a run of the soak may have. */
export class TooManyEvents extends Error {}

export interface Call {
  readonly type: string;
  readonly client: NodeId;
  readonly calledAt: number;
  readonly status: 'success' | 'error' | 'open';
  /** For a success: how long it took. */
  readonly ticks: number;
}

/** The `type` of an operation, by which results are grouped. */
function typeOf(operation: unknown): string {
  const type = (operation as { readonly type?: unknown } | null)?.type;
  return typeof type === 'string' ? type : 'call';
}

export class Experiment {
  readonly session: Session;
  /** A time that is long enough for every client to be served, and for a failover. */
  readonly phaseTicks: number;
  /** Selects the types of operation that the load may call. */
  admits: (type: string) => boolean = () => true;
  readonly #stopped = new Set<NodeId>();
  /** The time of each event. */
  readonly #times: number[] = [];

  constructor(plan: Plan) {
    const model = { ...plan.model, soak: this.#unchecked(plan.model.soak) };
    this.session = new Session({ ...plan, model }, { onEvent: (_, at) => this.#times.push(at) });
    const waits = (['starvationTicks', 'failoverTicks', 'recoveryTicks'] as const).map(
      (name) => limitOf(plan, name) ?? 0,
    );
    this.phaseTicks = Math.max(plan.ticks, ...waits);
    this.session.start();
  }

  /** Lets time pass, and returns the calls that were made meanwhile. */
  advance(ticks: number): readonly Call[] {
    const { history } = this.session.driver;
    const first = history.length;
    this.session.advance(ticks);
    if (this.session.isExhausted) throw new TooManyEvents();
    return history.slice(first).map((call) => this.#callOf(call));
  }

  openCalls(): readonly Call[] {
    const { driver } = this.session;
    return driver.protocol.clients
      .filter((client) => driver.hasOpenCall(client))
      .map((client) => this.#callOf(driver.lastCall(client) as RecordedOperation));
  }

  /**
   * Stops a node for good. One that the model assumes never to crash hangs instead, since the model
   * may read its state.
   */
  stop(node: NodeId): void {
    const { driver, plan } = this.session;
    this.#stopped.add(node);
    if (plan.crashable.includes(node)) driver.apply({ type: 'crash', node });
    else driver.hang(node);
    this.session.faulty = [...this.#stopped];
    this.session.meter.begin('lasting fault');
  }

  #callOf({ process, operation, invoke, outcome, return: end }: RecordedOperation): Call {
    const { isSuccess = ({ type }) => type === 'ok' }: SoakScope = this.session.plan.model.soak;
    const calledAt = this.#times[invoke] ?? 0;
    const ticks = end === undefined ? 0 : (this.#times[end] ?? calledAt) - calledAt;
    const ended = outcome !== undefined && isSuccess(outcome, operation) ? 'success' : 'error';
    const status = outcome === undefined ? 'open' : ended;
    return { type: typeOf(operation), client: process, calledAt, status, ticks };
  }

  #unchecked(soak: SoakScope): SoakScope {
    const { load, operator } = soak;
    const filtered: SoakScope['load'] = (view) => {
      const operation = load?.(view);
      return this.admits(typeOf(operation)) ? operation : undefined;
    };
    return {
      ...soak,
      ...(load === undefined ? {} : { load: filtered }),
      operator: (view) =>
        (operator?.(view) ?? []).filter(
          (event) => !(event.type === 'restart' && this.#stopped.has(event.node)),
        ),
      checks: [],
      invariants: [],
      stepProperties: [],
      timed: [],
    };
  }
}
