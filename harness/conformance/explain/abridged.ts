/**
 * Steps and states as the brief report shows them: what changed, and the outline of long messages
 * and records. `...` stands for the rest of a value, which the whole report has.
 */
import type { Effect, Envelope } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';
import { describeEffect, describeStep, showValue } from '../../simulation/describe.ts';
import { dataDifferences } from '../lib/data-difference.ts';
import { cut } from '../lib/text.ts';

/** The characters of a value in a state or a record, and of one in a message. */
const valueMax = 32;
const fieldMax = 16;
/** The characters of the fields of a message that arrives, and of one that is sent. */
const arrivedMax = 44;
const sentMax = 16;
/** The characters of all changes of one step. */
const changesMax = 170;

type Fields = Readonly<Record<string, unknown>>;

const isRecord = (value: unknown): value is Fields => value?.constructor === Object;

/** As many of the parts as fit, and at least one. */
function fitting(parts: readonly string[], max: number): readonly string[] {
  let length = -2;
  return parts.filter((part, index) => {
    length += part.length + 2;
    return index === 0 || length <= max;
  });
}

/** The value in about `max` characters: its first fields, or the number of its items. */
function abridged(value: unknown, max: number): string {
  const whole = showValue(value);
  if (whole.length <= max) return whole;
  if (typeof value !== 'object' || value === null) return cut(whole, max);
  if (isRecord(value)) return max <= fieldMax ? '{...}' : someFields(value, max);
  const count = Array.isArray(value)
    ? value.length
    : (Object(value).size ?? Object.keys(value).length);
  const items = count === 1 ? '1 item' : `${count} items`;
  return Array.isArray(value) ? `[${items}]` : `{${items}}`;
}

function someFields(record: Fields, max: number, isPart = false): string {
  const all = Object.entries(record).map(
    ([name, item]) => `${showValue(name)}: ${abridged(item, fieldMax)}`,
  );
  const shown = fitting(all, max);
  return `{${[...shown, ...(isPart || shown.length < all.length ? ['...'] : [])].join(', ')}}`;
}

/** A long record is shown by the fields in which it differs from the node's previous one. */
function abridgedRecord(record: unknown, previous: unknown): string {
  const isLong = showValue(record).length > valueMax;
  if (!isLong || !isRecord(record) || !isRecord(previous) || record.type !== previous.type)
    return abridged(record, valueMax);
  const changed = Object.entries(record).filter(
    ([name, item]) => name === 'type' || showValue(item) !== showValue(previous[name]),
  );
  const isPart = changed.length < Object.keys(record).length;
  return someFields(Object.fromEntries(changed), valueMax, isPart);
}

function fieldsOf({ type: _type, source: _source, dest: _dest, ...content }: Envelope): Fields {
  return Object.fromEntries(Object.entries(content).filter(([, value]) => value !== undefined));
}

function fieldTexts(message: Envelope, max: number): readonly string[] {
  return Object.entries(fieldsOf(message)).map(
    ([name, value]) => `${name}=${abridged(value, max)}`,
  );
}

function arrived(message: Envelope): string {
  const whole = fieldTexts(message, Infinity).join(' ');
  if (whole.length <= arrivedMax) return whole;
  const count = Object.keys(fieldsOf(message)).length;
  const all = fieldTexts(message, count === 1 ? valueMax : fieldMax);
  const shown = fitting(all, arrivedMax);
  return [...shown, ...(shown.length < all.length ? ['...'] : [])].join(' ');
}

/** A broadcast is one effect. The content of a long message is shown only where it arrives. */
function effectTexts(effects: readonly Effect[], previousRecord: unknown): readonly string[] {
  const texts: string[] = [];
  let previous = previousRecord;
  let dests: string[] = [];
  for (const [index, effect] of effects.entries()) {
    if (effect.kind === 'persist') {
      texts.push(`persist ${abridgedRecord(effect.record, previous)}`);
      previous = effect.record;
    } else if (effect.kind === 'send') {
      const { type, source, dest } = effect.message;
      const content = sent(effect.message);
      const next = effects[index + 1];
      dests.push(dest);
      if (next?.kind === 'send' && next.message.type === type && sent(next.message) === content)
        continue;
      texts.push(`send ${type} ${source} -> ${dests.join(',')} ${content}`.trimEnd());
      dests = [];
    } else texts.push(describeEffect(effect));
  }
  return texts;
}

function sent(message: Envelope): string {
  const whole = fieldTexts(message, Infinity).join(' ');
  return whole.length <= sentMax ? whole : '';
}

/**
 * Leaves out the cancelling of a timer that is not set and, without a clock, the setting of one
 * that is.
 */
function withoutIdleTimers({ event, effects, node, before }: Applied): readonly Effect[] {
  const set = new Set(before.nodes.get(node)?.timers.keys());
  if (event.type === 'timer') set.delete(event.timer);
  return effects.filter((effect) => {
    if (effect.kind === 'cancelTimer') return set.delete(effect.timer);
    if (effect.kind !== 'setTimer') return true;
    return set.size < set.add(effect.timer).size || before.clock !== undefined;
  });
}

/** Like `describeStep`. */
export function abridgedStep(step: Applied): string {
  const { event, skipped, node, before } = step;
  const previous = before.nodes.get(node)?.records.at(-1);
  // The number of the effect after which a node crashed counts all of them.
  const effects = 'crashAfter' in event ? step.effects : withoutIdleTimers(step);
  const rest = describeStep({ ...step, event: { type: 'heal' }, effects: [], skipped: [] });
  const done = [
    ...effectTexts(effects, previous),
    ...(skipped.length === 0 ? [] : [`not done: ${effectTexts(skipped, previous).join(', ')}`]),
    ...(rest === '' ? [] : [rest.replace('=> ', '')]),
  ];
  const content = 'message' in event ? arrived(event.message) : '';
  return `${content} ${done.length === 0 ? '' : `=> ${done.join(', ')}`}`.trim();
}

/** The innermost places that differ. A list's length follows from its items. */
function differences(was: unknown, is: unknown) {
  const isShort = (value: unknown): boolean =>
    Array.isArray(value) && showValue(value).length <= valueMax;
  return [...dataDifferences(was, is, '', isShort)]
    .map(({ path, values }) => ({
      path: path.replace(/^\./, '').replace(/\["([\w.-]+)"\]/g, '[$1]') || 'state',
      values,
    }))
    .filter(({ path }, index, all) => {
      const list = path.replace(/\.length$/, '[');
      return (
        list === path ||
        ![all[index - 1], all[index + 1]].some((near) => near?.path.startsWith(list))
      );
    });
}

function changeText([was, is]: readonly [unknown, unknown]): string {
  if (was instanceof Set && is instanceof Set && showValue(is).length > valueMax) {
    const only = (sign: string, a: Set<unknown>, b: Set<unknown>): readonly string[] => {
      const others = new Set([...b].map(showValue));
      const items = [...a].filter((item) => !others.has(showValue(item)));
      return items.length === 0 ? [] : [`${sign}${abridged(new Set(items), valueMax)}`];
    };
    return [...only('+', is, was), ...only('-', was, is)].join(' ');
  }
  const show = (value: unknown, max: number): string =>
    value === undefined ? 'absent' : abridged(value, max);
  return `${show(was, is === undefined ? fieldMax : valueMax)} -> ${show(is, valueMax)}`;
}

function counted(parts: readonly string[], max: number): string {
  const shown = fitting(parts, max);
  const more = parts.length - shown.length;
  return [...shown, ...(more === 0 ? [] : [`and ${more} more`])].join(', ');
}

/** `[total: 0 -> 1, log[2]: absent -> {term: 1, ...}]`, or empty. */
export function abridgedChanges(was: unknown, is: unknown): string {
  const changes = differences(was, is).map(({ path, values }) => `${path}: ${changeText(values)}`);
  return changes.length === 0 ? '' : `[${counted(changes, changesMax)}]`;
}

/** A state by the places in which it differs from the initial one. */
export function abridgedState(initial: unknown, state: unknown): string {
  const changed = differences(initial, state).map(
    ({ path, values: [, is] }) =>
      `${path}: ${is === undefined ? 'absent' : abridged(is, 2 * valueMax)}`,
  );
  return changed.length === 0
    ? 'as at the start'
    : `as at the start, but ${counted(changed, 2 * changesMax)}`;
}
