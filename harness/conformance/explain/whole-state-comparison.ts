/** Compares a refused step with the specification if each world gives the whole state. */
import type { Applied } from '../../simulation/apply.ts';
import type { State } from '../../tla/spec.ts';
import { show } from '../../tla/values/print.ts';
import { Tag, type Value } from '../../tla/values/value.ts';
import type { Comparison, Disagreement } from '../mapping/comparison.ts';
import { placesApart } from '../mapping/difference.ts';
import type { Forbidden } from '../mapping/explained.ts';
import { fieldsOf } from '../mapping/network-shape.ts';
import { mayBeOwnChange } from '../mapping/own-change.ts';
import type { Session } from '../mapping/session.ts';

/** The indexes of the variables that hold messages. */
export function networkVariables({ spec, mapping }: Session): readonly number[] {
  return spec.variables.flatMap((name, at) => {
    const kind = mapping.origins?.[at]?.kind ?? 'model';
    const isNetwork = kind === 'model' ? name === 'messages' : /^(messages|network)$/.test(kind);
    return isNetwork ? [at] : [];
  });
}

export function wholeStateComparison(
  session: Session,
  { event, node }: Applied,
  { before, after }: Forbidden,
): Comparison {
  const { spec, mapping } = session;
  const network = networkVariables(session).filter((at) => isSet(after[at] as Value));
  const messagesIn = (state: State): readonly Value[] =>
    network.flatMap((at) => itemsOf(state[at] as Value));
  const onlyIn = (one: State, other: State): readonly Value[] => {
    const others = new Set(messagesIn(other));
    return messagesIn(one).filter((message) => !others.has(message));
  };
  const self = spec.toValue(node);
  const isOwnValue = (between: Value, at: number): boolean => {
    const origin = mapping.origins?.[at];
    const ends = { beforeStep: before[at] as Value, afterStep: after[at] as Value };
    if (between === ends.beforeStep || between === ends.afterStep) return true;
    if (origin === undefined || origin.kind === 'model' || network.includes(at)) return true;
    return mayBeOwnChange(origin, node, { node: self, between, ...ends });
  };
  const isSentBySelf = (message: Value): boolean => (sourceOf(message) ?? self) === self;
  const earlier = new Set(messagesIn(before));
  const delivered =
    event.type === 'deliver' ? valueIfAny(spec.toValue.bind(spec), event.message) : undefined;
  return {
    start: before,
    isOwn: (from, to) => to.every(isOwnValue) && onlyIn(to, from).every(isSentBySelf),
    withCodeValues: (state) =>
      after.map((value, at) => (network.includes(at) ? (state[at] as Value) : value)),
    messageDisagreements: (state) => paired(onlyIn(state, after), onlyIn(after, state)),
    isOtherMessage: (value) =>
      earlier.has(value) && value !== delivered && (!delivered || earlier.has(delivered)),
    toValue: (plain) => spec.toValue(plain),
  };
}

/**
 * The step as if its node had not yet sent the earlier messages that resemble its new ones. An
 * action that sends a message again changes nothing in a set, so it would not be a suspect for a
 * repetition with a wrong field.
 */
export function withoutResembling(session: Session, forbidden: Forbidden): Forbidden {
  const { spec } = session;
  const before = [...forbidden.before];
  const after = [...forbidden.after];
  for (const at of networkVariables(session).filter((each) => isSet(after[each] as Value))) {
    const earlier = itemsOf(before[at] as Value);
    const now = itemsOf(after[at] as Value);
    const sent = now.filter((message) => !earlier.includes(message));
    const differsInOnePlace = (one: Value, other: Value): boolean =>
      typeOf(one) === typeOf(other) &&
      sourceOf(one) === sourceOf(other) &&
      placesApart(one, other).length === 1;
    const isKept = (message: Value): boolean =>
      sent.includes(message) || !sent.some((other) => differsInOnePlace(message, other));
    before[at] = spec.toValue(new Set(earlier.filter(isKept)));
    after[at] = spec.toValue(new Set(now.filter(isKept)));
  }
  return { ...forbidden, before, after };
}

function sourceOf(message: Value): Value | undefined {
  return fieldsOf(message)?.get('source');
}

/** Undefined for data that has no value in TLA+. */
export function valueIfAny(toValue: Comparison['toValue'], plain: unknown): Value | undefined {
  try {
    return toValue(plain);
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

/** Pairs each message of the specification with the code's most similar one of the same type. */
function paired(bySpec: readonly Value[], byCode: readonly Value[]): readonly Disagreement[] {
  const left = new Set(byCode);
  const ofSpec = bySpec.map((message): Disagreement => {
    const subject = typeOf(message);
    const lines = [`the specification sends ${show(message)}`];
    const [nearest] = [...left]
      .filter((other) => typeOf(other) === subject)
      .map((other) => ({ other, places: placesApart(message, other).map(({ path }) => path) }))
      .sort((a, b) => a.places.length - b.places.length);
    if (nearest === undefined)
      return { kind: 'unsent', subject, brief: `the code does not send ${subject}`, lines };
    left.delete(nearest.other);
    const fields = nearest.places.map((path) => path.replace(/^\./, '')).join(' and ');
    lines.push(`the code sends ${show(nearest.other)}`);
    return { kind: 'field', subject, brief: `${subject} differs in ${fields}`, lines };
  });
  const ofCode = [...left].map((message): Disagreement => {
    const subject = typeOf(message);
    const lines = [`the code sends ${show(message)}`];
    return { kind: 'unexplained', subject, brief: `only the code sends ${subject}`, lines };
  });
  return [...ofSpec, ...ofCode];
}

function typeOf(message: Value): string {
  const type = fieldsOf(message)?.get('type');
  return type === undefined ? 'a message' : show(type).replaceAll('"', '');
}

function isSet(value: Value): boolean {
  return typeof value === 'object' && value.tag === Tag.set;
}

function itemsOf(value: Value): readonly Value[] {
  return typeof value === 'object' && value.tag === Tag.set ? value.items : [];
}
