/**
 * An exhaustive scope for a state machine without messages: one node that applies every input,
 * enabled or not.
 */
import {
  input,
  type Mapping,
  type Program,
  type RefineScopeDefinition,
  type World,
} from 'lockstep/model';

interface Machine<State, Input> {
  readonly config: string;
  readonly mapping: Mapping;
  readonly initial: () => State;
  readonly inputs: readonly Input[];
  /** Undefined if the input is refused. */
  readonly next: (state: State, input: Input) => State | undefined;
}

const node = 'machine';

export const machineIn = <State>({ nodes }: World): State => nodes.get(node)?.state as State;

export function oneNodeScope<State, Input>(machine: Machine<State, Input>): RefineScopeDefinition {
  const program: Program<State, never, never, never, Input> = {
    start: () => ({ state: machine.initial(), effects: [] }),
    receive: () => undefined,
    input(before, given) {
      const state = machine.next(before, given);
      return state === undefined ? undefined : { state, effects: [] };
    },
  };
  const events = machine.inputs.map((given) => input(node, given));
  return {
    config: machine.config,
    mapping: machine.mapping,
    protocol: { name: node, nodes: [node], clients: [], program: () => program },
    workload: () => events,
    options: {},
    faults: [],
    crashesMax: 0,
    worldsMax: 5_000,
  };
}
