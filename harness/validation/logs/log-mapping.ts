/**
 * Translates the records of a service's log into lines of a trace. A mapping gives, for each
 * message of the service, the line that it stands for. In a line, `{name}` is replaced by the
 * record's field of that name.
 */
import { parseJson } from '../../json.ts';
import { TraceError } from '../trace/header.ts';
import type { Fields } from './log-records.ts';

/**
 * A line of a trace, with placeholders. It applies to the records whose fields equal those of
 * `where`.
 */
export interface Rule {
  readonly where: Fields;
  readonly line: Fields;
}

export interface LogMapping {
  /** The names of the service's fields. Absent: the usual ones. */
  readonly message?: string | undefined;
  readonly time?: string | undefined;
  readonly node?: string | undefined;
  /** The largest difference between two nodes' clocks, in milliseconds. */
  readonly skew?: number | undefined;
  /** The unit of times that are neither dates nor Unix times. Absent: most likely milliseconds. */
  readonly timeUnit?: 's' | 'ms' | undefined;
  /** Whether all times without a zone are in one, which is UTC if others have a zone. */
  readonly sameZone?: boolean | undefined;
  /** Whether one process wrote each file, whatever nodes and hosts its lines name. */
  readonly fileOrder?: boolean | undefined;
  /**
   * By message or pattern. The first rule that applies is used. A message without rules is no
   * event.
   */
  readonly events: ReadonlyMap<string, readonly Rule[]>;
  /** Replacements for the values of fields, by their text. */
  readonly values: ReadonlyMap<string, unknown>;
  /** Fields of a trace's header. */
  readonly header: Fields;
}

export const noMapping: LogMapping = { events: new Map(), values: new Map(), header: {} };

export const lineFields: readonly string[] = ['action', 'args', 'actions', 'state', 'before'];
const ownFields: readonly string[] = [
  'message',
  'time',
  'node',
  'skew',
  'timeUnit',
  'sameZone',
  'fileOrder',
  'events',
  'values',
];
const headerFields: readonly string[] = [
  'config',
  'constants',
  'unmentioned',
  'hidden',
  'unlogged',
  'unloggedMax',
  'initial',
  'init',
  'midRun',
];

/** Reads a mapping file. Throws TraceError. */
export function parseMapping(text: string, file: string): LogMapping {
  try {
    const json = objectOf(parseJson(text), 'a mapping', [...ownFields, ...headerFields]);
    const { message, time, node, skew, timeUnit, sameZone, fileOrder, ...rest } = json;
    const { events = {}, values = {}, ...header } = rest;
    if (skew !== undefined && !(typeof skew === 'number' && skew >= 0 && Number.isFinite(skew)))
      throw new TypeError('skew must be a number of milliseconds, at least 0');
    if (fileOrder !== undefined && typeof fileOrder !== 'boolean')
      throw new TypeError('fileOrder must be true or false');
    if (sameZone !== undefined && typeof sameZone !== 'boolean')
      throw new TypeError('sameZone must be true or false');
    if (timeUnit !== undefined && timeUnit !== 's' && timeUnit !== 'ms')
      throw new TypeError('timeUnit must be "s" or "ms"');
    const rules = Object.entries(objectOf(events, 'events')).map(
      ([name, each]) => [name, rulesOf(each, name)] as const,
    );
    return {
      message: nameOf(message, 'message'),
      time: nameOf(time, 'time'),
      node: nameOf(node, 'node'),
      skew,
      timeUnit,
      sameZone,
      fileOrder,
      events: new Map(rules),
      values: new Map(Object.entries(objectOf(values, 'values'))),
      header,
    };
  } catch (error) {
    if (!(error instanceof TypeError || error instanceof SyntaxError)) throw error;
    const line = 'line' in error ? `:${error.line}` : '';
    throw new TraceError(`${file}${line}: ${error.message}`);
  }
}

/** Adds rules of the form `lease acquired=Acquire(node)`. Throws TraceError. */
export function withEvents(mapping: LogMapping, options: readonly string[]): LogMapping {
  const events = new Map(mapping.events);
  for (const option of options) {
    const [, message, call] = /^(.+)=\s*(\w+\s*(?:\(.*\))?)\s*$/s.exec(option) ?? [];
    if (message === undefined || call === undefined)
      throw new TraceError(`--event ${option}: expected the form 'message=Action(field, ...)'`);
    events.set(message.trim(), rulesOf(call.trim(), message));
  }
  return { ...mapping, events };
}

function rulesOf(json: unknown, message: string): readonly Rule[] {
  return json === '_' ? [] : [json].flat().map((rule) => ruleOf(rule, message));
}

function ruleOf(json: unknown, message: string): Rule {
  if (typeof json === 'string') return { where: {}, line: callOf(json) };
  const what = `the event ${JSON.stringify(message)}`;
  const { where = {}, ...line } = objectOf(json, what, ['where', ...lineFields]);
  if (!isTraceLine(line)) throw new TypeError(`${what} has neither an action nor a state`);
  return { where: objectOf(where, `where of ${what}`), line };
}

/** `Vote(node, 3, "yes", _)`: a field, two literals and an argument that is not logged. */
function callOf(text: string): Fields {
  const [, action = text, inside] = /^\s*(\w+)\s*(?:\((.*)\))?\s*$/s.exec(text) ?? [];
  if (inside === undefined) return { action };
  const args = (inside.match(/"[^"]*"|[^\s,]+/g) ?? []).map((word) => {
    if (word === '_') return null;
    if (word === 'TRUE' || word === 'FALSE') return word === 'TRUE';
    if (/^-?\d+$/.test(word)) return Number(word);
    if (word.startsWith('"')) return word.slice(1, -1);
    return word.startsWith('{') ? word : `{${word}}`;
  });
  return { action, args };
}

function objectOf(json: unknown, what: string, allowed?: readonly string[]): Fields {
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    throw new TypeError(`${what} must be a JSON object`);
  const unknown = Object.keys(json).find((name) => allowed?.includes(name) === false);
  if (unknown === undefined) return json as Fields;
  throw new TypeError(
    `${what} has no field ${JSON.stringify(unknown)}; the fields are ${allowed?.join(', ')}`,
  );
}

function nameOf(json: unknown, what: string): string | undefined {
  if (json === undefined || typeof json === 'string') return json;
  throw new TypeError(`${what} must be the name of a field`);
}

export function isTraceLine(fields: Fields): boolean {
  return ['action', 'actions', 'state', 'before'].some((name) => Object.hasOwn(fields, name));
}

/** Replaces placeholders in values, and in paths such as `term[{node}]`. */
export function filled(template: unknown, valueAt: (name: string) => unknown): unknown {
  if (typeof template === 'string') {
    const name = /^\{([^{}]+)\}$/.exec(template)?.[1];
    return name === undefined ? template : valueAt(name);
  }
  if (Array.isArray(template)) return template.map((item) => filled(item, valueAt));
  if (typeof template !== 'object' || template === null) return template;
  const argument = (_: string, name: string): string => {
    const value = valueAt(name);
    return typeof value === 'boolean' ? String(value).toUpperCase() : JSON.stringify(value);
  };
  return Object.fromEntries(
    Object.entries(template).map(([key, value]) => [
      key.replace(/\{([^{}]+)\}/g, argument),
      filled(value, valueAt),
    ]),
  );
}
