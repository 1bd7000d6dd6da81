/**
 * A model of a few lines against a specification of a few lines, for tests of the mapping by name.
 */
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { mapByName } from '../../../../harness/conformance/model/by-name.ts';
import { defineModel } from '../../../../harness/conformance/model/define-model.ts';
import type { ByName } from '../../../../harness/conformance/model/mapping.ts';
import type { Fault } from '../../../../harness/simulation/fault.ts';
import type { World } from '../../../../harness/simulation/world.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';

// biome-ignore lint/suspicious/noExplicitAny: each test has its own states and messages.
type Data = any;

interface SmallProgram {
  readonly state: Data;
  /** The handlers return the new state, followed by the messages to send. */
  readonly input?: (state: Data, input: Data) => readonly Data[] | undefined;
  readonly receive?: (state: Data, message: Data) => readonly Data[] | undefined;
  /** The messages that the node sends at its start. */
  readonly sends?: readonly Data[];
  /** The timers that the node sets at its start, with their ticks. They are periodic. */
  readonly timers?: Readonly<Record<string, number>>;
  readonly timeout?: (state: Data, timer: string) => readonly Data[] | undefined;
  /** With this handler, the node saves each state, and gets the last of them when it restarts. */
  readonly restart?: (saved: Data) => readonly Data[];
}

export interface SmallSystem {
  /** The module without its first two lines and its last line. */
  readonly text: string;
  /** The configuration without INIT and NEXT. */
  readonly config?: string;
  /** Default: `INIT Init NEXT Next`. */
  readonly behaviour?: string;
  readonly programs: Readonly<Record<string, SmallProgram>>;
  /** The pairs of a node and an input that are offered during the first events. */
  readonly inputs: readonly (readonly [string, Data])[];
  readonly byName: ByName;
  readonly faults?: readonly Fault[];
  readonly options?: Data;
  /** Replaces `inputs`. */
  readonly workload?: (world: World) => readonly Data[];
  readonly crashesMax?: number;
  readonly histories?: number;
  readonly settleEventsMax?: number;
  /** Further fields of the model. */
  readonly model?: Data;
}

function programOf(source: string, program: SmallProgram) {
  const { state, sends = [], timers = {}, input, receive, restart, timeout } = program;
  const withTimers = (step: Data, names: readonly string[]) => {
    const effects = names.map((timer) => ({ kind: 'setTimer', timer, ticks: timers[timer] }));
    return step && { ...step, effects: [...step.effects, ...effects] };
  };
  const save = (record: Data) => (restart ? [{ kind: 'persist', record }] : []);
  const handler = (handle: SmallProgram['input']) => (old: Data, given: Data) => {
    const result = handle?.(old, given);
    const effects = result?.slice(1).map((m) => ({ kind: 'send', message: { source, ...m } }));
    return result && { state: result[0], effects: [...save(result[0]), ...(effects ?? [])] };
  };
  return {
    start: (_: string, records: readonly Data[]) =>
      records.length > 0
        ? handler(restart)(records.at(-1), undefined)
        : withTimers(handler(() => [state, ...sends])(state, undefined), Object.keys(timers)),
    input: handler(input),
    receive: handler(receive),
    timeout: (old: Data, timer: string) => withTimers(handler(timeout)(old, timer), [timer]),
  };
}

export function loadSystem(system: SmallSystem) {
  const {
    text,
    config = '',
    behaviour = 'INIT Init NEXT Next',
    programs,
    inputs,
    byName,
    model,
    ...rest
  } = system;
  const module = `---- MODULE Small ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n${text}\n====`;
  const spec = loadSpec({
    resolver: memoryResolver({ 'Small.tla': module }),
    specPath: 'Small.tla',
    config: { text: `${behaviour} ${config}`, file: 'Small.cfg' },
  });
  const program = (node: string) => programOf(node, programs[node] as SmallProgram) as never;
  const protocol = { name: 'small', nodes: Object.keys(programs), clients: [], program };
  const workload = ({ time }: World) =>
    time < 10 ? inputs.map(([node, input]) => ({ type: 'input' as const, node, input })) : [];
  const scope = { config: 'Small.cfg', protocol, workload, faults: [], histories: 10, ...rest };
  return {
    spec,
    model: defineModel({ name: 'small', replay: scope, mapping: mapByName(byName), ...model }),
  };
}

export function replaySystem(system: SmallSystem) {
  const { model, spec } = loadSystem(system);
  return replay(model, spec);
}
