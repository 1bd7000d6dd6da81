/**
 * Runs many instances of a protocol that decides only once, so that it can be soaked. Messages,
 * records, timers, operations and inputs carry the number of their instance. A node starts an
 * instance when it first hears of it, and never drops one. Files are not supported.
 */
import type {
  Effect,
  Envelope,
  NodeId,
  Program,
  Protocol,
  SequentialObject,
  Step,
} from 'lockstep/model';
import { withEntry } from '../../impl/lib/collections/sorted-map.ts';
import { timerParts } from '../../impl/lib/timer-name.ts';

export interface Instances<State = unknown> {
  readonly self: NodeId;
  readonly instances: ReadonlyMap<number, State>;
}

export interface Numbered {
  readonly instance: number;
}

type Inner = Program<unknown>;
type NumberedRecord = Numbered & { readonly record: unknown };
type Outer = Program<Instances, Envelope & Numbered, NumberedRecord, Numbered, Numbered, Effect>;

/** `clients` are the nodes that call operations. */
export function manyInstances(protocol: Protocol, clients: readonly NodeId[]): Protocol {
  const { name, nodes, options } = protocol;
  const program = (node: NodeId): Outer => multiplexed(protocol.program(node));
  return { name, nodes, clients, program, ...(options && { options }) };
}

/** One independent copy of the object for each instance. */
export function perInstance<State, Input, Output>(
  object: SequentialObject<State, Input, Output>,
): SequentialObject<State, Input & Numbered, Output> {
  return { ...object, partition: ({ instance }) => `${instance}` };
}

function multiplexed(inner: Inner): Outer {
  const handle = (
    state: Instances,
    instance: number,
    take: (own: unknown) => Step<unknown> | undefined,
  ): Step<Instances> | undefined => {
    const known = state.instances.get(instance);
    const begun = known === undefined ? inner.start(state.self, [], new Map()) : undefined;
    const step = take(known ?? begun?.state);
    const last = step ?? begun;
    if (last === undefined) return undefined;
    const effects = [...(begun?.effects ?? []), ...(step?.effects ?? [])];
    return withInstance({ state, effects: [] }, instance, { state: last.state, effects });
  };
  const { compacted } = inner;
  return {
    start: (self, records) =>
      [...byInstance(records)].reduce<Step<Instances>>(
        (all, [instance, own]) => withInstance(all, instance, inner.start(self, own, new Map())),
        { state: { self, instances: new Map() }, effects: [] },
      ),
    receive: (state, { instance, ...message }) =>
      handle(state, instance, (own) => inner.receive(own, message)),
    call: (state, { instance, ...operation }) =>
      handle(state, instance, (own) => inner.call?.(own, operation)),
    input: (state, { instance, ...input }) =>
      handle(state, instance, (own) => inner.input?.(own, input)),
    timeout(state, timer) {
      const [instance, name] = timerParts(timer);
      return handle(state, Number(instance), (own) => inner.timeout?.(own, name));
    },
    ...(compacted && {
      compacted: (self: NodeId, records: readonly NumberedRecord[]) =>
        [...byInstance(records)].flatMap(([instance, own]) =>
          compacted(self, own).map((record) => ({ instance, record })),
        ),
    }),
  };
}

function withInstance(
  all: Step<Instances>,
  instance: number,
  step: Step<unknown>,
): Step<Instances> {
  return {
    state: { ...all.state, instances: withEntry(all.state.instances, instance, step.state) },
    effects: [...all.effects, ...step.effects.map((effect) => numbered(effect, instance))],
  };
}

function numbered(effect: Effect, instance: number): Effect {
  switch (effect.kind) {
    case 'send':
      return { ...effect, message: { ...effect.message, instance } as Envelope };
    case 'persist':
      return { ...effect, record: { instance, record: effect.record } };
    case 'setTimer':
    case 'cancelTimer':
      return { ...effect, timer: `${instance} ${effect.timer}` };
    default:
      return effect;
  }
}

function byInstance(records: readonly NumberedRecord[]): ReadonlyMap<number, readonly unknown[]> {
  const groups = new Map<number, unknown[]>();
  for (const { instance, record } of records) {
    const group = groups.get(instance) ?? [];
    group.push(record);
    groups.set(instance, group);
  }
  return groups;
}
