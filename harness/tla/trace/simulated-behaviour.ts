/**
 * The behaviour that a simulation is in, with TLC's actions, for `Trace`, `TLCGet("action")` and
 * `-simulate file=`. Steps are named only when somebody asks, and each only once.
 */
import type { Walked } from '../explore/simulation.ts';
import { type Host, host } from '../modules/host.ts';
import type { Specification } from '../specification.ts';
import { valueOfCode } from '../values/intern.ts';
import { makeTuple, recordOf } from '../values/make.ts';
import type { Value } from '../values/value.ts';
import { actionRecord, type TlcAction, TlcActions } from './tlc-actions.ts';
import { stateFields } from './tlc-counterexample.ts';

export interface NamedState {
  readonly state: readonly Value[];
  /** The action that led to the state. */
  readonly action: TlcAction;
}

interface Known extends NamedState {
  readonly codes: Int32Array;
  readonly choice: number;
  readonly isStuttering: boolean;
}

export class SimulatedBehaviour {
  private readonly spec: Specification;
  private actions: TlcActions | undefined;
  private readonly known: Known[] = [];
  private walked: (isNext: boolean) => Walked | undefined = () => undefined;
  /** The level of the state whose step is being named. That step may itself read the behaviour. */
  private naming: number | undefined;

  constructor(spec: Specification) {
    this.spec = spec;
  }

  readonly watch = (walked: (isNext: boolean) => Walked | undefined): void => {
    this.walked = walked;
  };

  /** What a specification can ask about the behaviour. */
  services(): Pick<Host, 'get' | 'trace'> {
    const { get } = host();
    const ask = (isNext: boolean, answer: (walked: Walked) => Value): Value | undefined => {
      const walked = this.walked(isNext && this.naming === undefined);
      return walked && answer({ ...walked, length: this.naming ?? walked.length });
    };
    return {
      get: (name, isNext = false) =>
        name === 'action' ? ask(isNext, (walked) => this.action(walked)) : get(name, isNext),
      trace: (isNext) => ask(isNext, (walked) => this.trace(walked)),
    };
  }

  /** As in TLC, a step that changes nothing is left out. */
  states(walked: Walked): readonly NamedState[] {
    return this.named(walked).filter(({ isStuttering }) => !isStuttering);
  }

  private trace(walked: Walked): Value {
    const records = this.states(walked).map(({ state, action }) =>
      recordOf({ _action: actionRecord(action), ...stateFields(this.spec, state) }),
    );
    return makeTuple(records);
  }

  private action(walked: Walked): Value {
    return actionRecord((this.named(walked).at(-1) as Known).action);
  }

  private named({ length, stateAt, choiceAt }: Walked): readonly Known[] {
    const { known } = this;
    this.actions ??= new TlcActions(this.spec);
    for (let i = 0; i < length; i++) {
      const codes = stateAt(i);
      const choice = choiceAt(i);
      const before = known[i - 1];
      if (known[i]?.choice === choice && isSame(codes, known[i]?.codes)) continue;
      known.length = i;
      this.naming = i;
      const taken = before && this.actions.between(before.codes, codes, i, choice);
      this.naming = undefined;
      const action = taken ?? before?.action ?? this.actions.initial;
      const isStuttering = isSame(codes, before?.codes);
      const state = Array.from(codes, valueOfCode);
      known.push({ codes: codes.slice(), choice, action, isStuttering, state });
    }
    return known.slice(0, length);
  }
}

function isSame(codes: Int32Array, other: Int32Array | undefined): boolean {
  return other !== undefined && codes.every((code, i) => code === other[i]);
}
