/**
 * Decides what the mappings look at, by altering their input. Reading is not enough: a mapping may
 * copy a whole state, or pass it to the implementation, and keep one field of the result.
 */
import type { Envelope, NodeId } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';
import type { NodeWorld, World } from '../../simulation/world.ts';
import { type Mapping, type MappingContext, stutter } from '../model/mapping.ts';
import { type Change, differs, type Occurrence, timerKind } from './sample.ts';
import { lookUp, replaced } from './state-fields.ts';

function mappingsOf({ run: { model } }: Occurrence): readonly Mapping[] {
  return [model.mapping, ...(model.mappings ?? []).map(({ mapping }) => mapping)];
}

/**
 * Whether a mapping gives another abstract state, or other actions, if the field has its other
 * value.
 */
export function mapsField(change: Change): boolean {
  const { step, keys, other } = change;
  const { node, before, after } = step;
  const [was, is] = [before, after].map(({ nodes }) => nodes.get(node)?.state);
  const undone = withNode(after, node, { state: replaced(is, keys, other) });
  const [value] = lookUp(is, keys);
  const early =
    lookUp(was, keys).length === 0
      ? before
      : withNode(before, node, { state: replaced(was, keys, value) });
  return mappingsOf(change).some((mapping) => {
    if (differs(mapping.abstraction, after, undone)) return true;
    const alterations = [{ after: undone }, { before: early }];
    const actions = (altered: Applied) => actionsOf(mapping, altered);
    return (
      isAction(mapping, step) &&
      alterations.some((by) => differs(actions, step, { ...step, ...by }))
    );
  });
}

/**
 * Whether the delivery is an action of a specification, or the abstract state has messages of this
 * type.
 */
export function mapsMessage(type: string, occurrence: Occurrence): boolean {
  const { step } = occurrence;
  const { event, after } = step;
  const others = (messages: readonly Envelope[]) => messages.filter((each) => each.type !== type);
  const { network } = after;
  const without = {
    ...after,
    network: { ...network, inFlight: others(network.inFlight), everSent: others(network.everSent) },
  };
  const isDelivery = event.type === 'deliver' && event.message.type === type;
  return mappingsOf(occurrence).some(
    (mapping) =>
      (isDelivery && isAction(mapping, step)) || differs(mapping.abstraction, after, without),
  );
}

/**
 * Whether the timeout is an action of a specification, or the abstract state shows that the timer
 * is set.
 */
export function mapsTimer(kind: string, occurrence: Occurrence): boolean {
  const { step } = occurrence;
  const { event, after, node } = step;
  const isOfKind = (timer: string) => timerKind(timer, after.protocol.nodes) === kind;
  const timers = [...(after.nodes.get(node)?.timers ?? [])].filter(([timer]) => !isOfKind(timer));
  const without = withNode(after, node, { timers: new Map(timers) });
  const fires = event.type === 'timer' && isOfKind(event.timer);
  return mappingsOf(occurrence).some(
    (mapping) => (fires && isAction(mapping, step)) || differs(mapping.abstraction, after, without),
  );
}

/** Without hidden variables, only a step that changes the abstract state counts. */
function isAction(mapping: Mapping, step: Applied): boolean {
  // A crash in the middle of the step changes the abstract state by itself.
  if ('crashAfter' in step.event && step.event.crashAfter !== undefined) return false;
  const hides = (mapping.hidden ?? []).length > 0 && mapping.byName === undefined;
  if (!hides) return differs(mapping.abstraction, step.before, step.after);
  return differs((each) => (each === undefined ? [] : actionsOf(mapping, each)), undefined, step);
}

function actionsOf(mapping: Mapping, step: Applied): unknown {
  const rule = mapping.actions[step.event.type] ?? stutter;
  const mapped = rule === stutter ? rule : (rule as (context: MappingContext) => unknown)(step);
  return mapped === stutter ? [] : withoutSymbols(mapped);
}

/** `inferred` is a symbol, which is not plain data. */
function withoutSymbols(item: unknown): unknown {
  return Array.isArray(item) ? item.map(withoutSymbols) : typeof item === 'symbol' ? '?' : item;
}

function withNode(world: World, node: NodeId, change: Partial<NodeWorld>): World {
  const own = { ...(world.nodes.get(node) as NodeWorld), ...change };
  return { ...world, nodes: new Map(world.nodes).set(node, own) };
}
