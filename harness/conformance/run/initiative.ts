/**
 * Tells from one run which actions are up to the nodes, and which are up to their environment. A
 * specification does not say that, and often makes a client's next request fair too.
 */
import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import type { Event } from '../../simulation/event.ts';
import { keyOf } from '../../simulation/key.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import { type Settled, settle } from '../../simulation/settle.ts';
import { successorsMax } from '../../tla/fair-steps.ts';
import { openRelation } from '../../tla/open-relation.ts';
import type { Successor } from '../../tla/spec.ts';
import type { Value } from '../../tla/values/value.ts';
import { viewOf } from '../mapping/code-view.ts';
import { MappingError } from '../mapping/dictionary.ts';
import type { Explained } from '../mapping/explained.ts';
import type { RunEnd } from '../mapping/run-end.ts';
import type { Session } from '../mapping/session.ts';
import { callWorkload } from '../model/call-workload.ts';

export interface RunAtRest {
  readonly steps: readonly Applied[];
  readonly rest: Settled;
  readonly end: RunEnd;
  /** Whether the compared variables no longer change. Otherwise the code keeps moving. */
  readonly isStill: boolean;
}

/** The most events that an imagined call or input is followed for. */
const eventsMax = 200;

export class Initiative {
  readonly #session: Session;
  readonly #run: RunAtRest;
  /** The actions that the code takes when it is asked or reminded. */
  readonly #excused = new Set<string>();
  /** The actions that the nodes have taken for a timer, or for a message that is compared. */
  readonly #unprompted = new Set<string>();
  /** The actions that they have taken for another message, which may carry a client's request. */
  readonly #relayed = new Set<string>();
  /** Whatever the workload has offered in the run, because it may have ended since. */
  readonly #offers: readonly Event[];

  /** `repetitions` are the steps that the code would take for further copies of messages. */
  constructor(session: Session, run: RunAtRest, repetitions: readonly Applied[]) {
    const { scope, initial } = session;
    const { steps, end } = run;
    this.#session = session;
    this.#run = run;
    for (const [index, { event }] of steps.entries()) {
      const names = this.#setFor(event);
      for (const name of this.#namesOf(end.verdictAt(index))) names.add(name);
    }
    const worlds = [initial, ...steps.map(({ after }) => after)];
    const offers = worlds.flatMap((world) => imagined(() => callWorkload(scope, world)) ?? []);
    this.#offers = [...new Map(offers.map((event) => [keyOf(event), event])).values()];
    for (const step of [...this.#offeredSteps(), ...repetitions].filter(({ ignored }) => !ignored))
      for (const name of this.#namesOf(imagined(() => end.verdictOn(step))))
        this.#excused.add(name);
  }

  isExcused({ action }: Successor): boolean {
    return this.#excused.has(action);
  }

  /** Whether the nodes must take this step although it needs no message of the specification. */
  isOwn(step: Successor): boolean {
    const { scope, infers } = this.#session;
    if (this.#offers.length === 0) return true;
    if (this.#relayed.has(step.action))
      return !infers && !this.#isEnabledAtFirst(step) && !this.#followsFromOffer(step);
    return (
      this.#unprompted.has(step.action) && callWorkload(scope, this.#run.rest.world).length === 0
    );
  }

  #setFor(event: Event): Set<string> {
    if (event.type === 'call' || event.type === 'input') return this.#excused;
    const { network } = viewOf(this.#session);
    const isRelayed = event.type === 'deliver' && !network.isCompared(event.message);
    return isRelayed ? this.#relayed : this.#unprompted;
  }

  /** An action that is enabled before anything has happened waits for a request. */
  #isEnabledAtFirst({ action }: Successor): boolean {
    const { spec, initial, stateOf } = this.#session;
    const steps = openRelation(spec).stepper()(stateOf(initial), [0, 1], successorsMax);
    return steps.some((step) => step.action === action);
  }

  /** Whether some call or input would lead to this action, with the same nodes as arguments. */
  #followsFromOffer({ action, args }: Successor): boolean {
    const { conventions } = viewOf(this.#session);
    const nodes = this.#session.initial.protocol.nodes.map((node) => conventions.valueOf(node));
    const hasSameNodes = (others: readonly Value[]): boolean =>
      others.every((value, at) => value === args[at] || !nodes.includes(value));
    const takesAction = (step: Applied): boolean => {
      const verdict = imagined(() => this.#run.end.verdictOn(step));
      if (verdict?.kind !== 'actions') return verdict?.kind !== 'stutter';
      const isOther = verdict.actions.some(
        (each) => each.name === action && !hasSameNodes(each.args),
      );
      return !isOther && this.#namesOf(verdict).includes(action);
    };
    return this.#offeredSteps().some(
      ({ after }) =>
        imagined(() => settle(after, { eventsMax }))?.steps.some(takesAction) !== false,
    );
  }

  #offeredSteps(): readonly Applied[] {
    const { world } = this.#run.rest;
    return this.#offers.flatMap((event) => imagined(() => applyDetailed(world, event)) ?? []);
  }

  #namesOf(verdict: Explained | undefined): readonly string[] {
    return verdict?.kind === 'actions' ? viewOf(this.#session).namesOf(verdict) : [];
  }
}

/** Undefined if the code or the model throws. A run that really gets there reports the error. */
export function imagined<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof ProgramError || error instanceof MappingError) return undefined;
    throw error;
  }
}
