/**
 * Decides what a record is: an event of the mapping, a line that is certainly none, or a line that
 * may be one and cannot be read. The last kind makes the verdict unknown, so any doubt is resolved
 * in its favour.
 */
import { pairsOf, unescaped } from './key-values.ts';
import { isTraceLine, type LogMapping, lineFields, type Rule } from './log-mapping.ts';
import { type Fields, fieldOf, type LogRecord, textOf, withoutEscapes } from './log-records.ts';
import { earliestMatchOf, isMentioned, matchOf, type Pattern, patternOf } from './pattern.ts';
import { delimiter, isProse, leadOf } from './prefix.ts';

export interface EventMeaning {
  readonly kind: 'event';
  /** The message or pattern of the mapping. */
  readonly key: string;
  /** The template of the trace's line, and the fields for its placeholders. */
  readonly template: Fields;
  readonly fields: Fields;
  /** The text before the message. */
  readonly prefix: string;
  /** The field with the message. Undefined in plain text. */
  readonly field: string | undefined;
  /** In plain text: the words before the message that the rule does not account for. */
  readonly lead?: string | undefined;
  /** The message's first word, if the pattern takes it as a value. */
  readonly subject?: string | undefined;
  /** The fields outside the message, if the message covers others, as SQL with `node=n2` does. */
  readonly outside?: Fields | undefined;
  /** The fields, if the pattern fits in a second way or a key is repeated. */
  readonly otherFields?: Fields | undefined;
}

export type Meaning =
  | EventMeaning
  | {
      readonly kind: 'other';
      readonly label: string;
      readonly hasRule?: true;
      /** The message, if its extent is certain. */
      readonly message?: string | undefined;
    }
  | { readonly kind: 'unread'; readonly why: string };

interface Entry {
  readonly key: string;
  readonly pattern: Pattern;
  /** The pattern for text that is `singleSpaced`, and for text that is `compact`. */
  readonly spaced: Pattern;
  readonly compacted: Pattern;
  readonly rules: readonly Rule[];
}

/** A text that may be the message. */
interface Candidate {
  readonly message: string;
  readonly prefix: string;
  readonly field?: string;
}

const messageFields: readonly string[] = [
  'msg',
  'message',
  'event',
  '@m',
  'fields.message',
  '@message',
];
const delimitersMax = 24;
/**
 * zap's console format has tabs between the time, the level, perhaps the logger and the caller, and
 * the message.
 */
const zapConsole = /^\S+\t[A-Za-z]+\t/;

export class Messages {
  readonly #names: readonly string[];
  readonly #entries: ReadonlyMap<string, Entry>;
  readonly #patterns: readonly Entry[];
  /** The entries that have rules. */
  readonly #events: readonly Entry[];

  constructor({ message, events }: LogMapping) {
    const entries = [...events].map(([key, rules]) => {
      const pattern = patternOf(cleaned(key));
      const spaced = patternOf(singleSpaced(cleaned(key)).trim());
      const compacted = { ...spaced, literals: spaced.literals.map(compact) };
      return { key, pattern, spaced, compacted, rules };
    });
    this.#names = message === undefined ? messageFields : [message];
    this.#entries = new Map([
      ...entries.map((entry) => [singleSpaced(cleaned(entry.key)).trim(), entry] as const),
      ...entries.map((entry) => [cleaned(entry.key), entry] as const),
    ]);
    this.#patterns = entries.filter(({ pattern }) => pattern.names.length > 0);
    this.#events = entries.filter(({ rules }) => rules.length > 0);
  }

  meaningOf(raw: LogRecord): Meaning {
    const record = raw.text.includes('\xa0')
      ? { ...raw, text: cleaned(raw.text), head: cleaned(raw.head) }
      : raw;
    const { text, head, damage } = record;
    if (damage !== undefined)
      return this.#mayBeEvent(record)
        ? { kind: 'unread', why: `is ${damage}` }
        : { kind: 'other', label: damage };
    // journald writes null for a long message, unless journalctl is given --all.
    if (record.fields.MESSAGE !== undefined && record.json !== undefined)
      return { kind: 'unread', why: 'has no readable message (try journalctl --all)' };
    const own = this.#messageOf(record, this.#names);
    const inHead = candidatesIn(head);
    const candidates =
      own === undefined
        ? [
            ...inHead,
            ...(head === text || raw.text === raw.json
              ? []
              : [...withoutColon(inHead), ...candidatesIn(text)]),
          ]
        : [own, ...inHead];
    const found = this.#entries.size === 0 ? traceLineOf(record) : this.#lookUp(record, candidates);
    if (found !== undefined) return found;
    const isZap = zapConsole.test(head);
    const message = isZap ? head.trimEnd().split('\t').at(-1) : own?.message;
    const why =
      this.#doubtAbout(record, message) ??
      this.#inOtherField(record, own) ??
      this.#inText(record, own);
    if (why !== undefined) return { kind: 'unread', why };
    return { ...other(message ?? inHead.at(-1)?.message), message };
  }

  /** Undefined unless a rule matches the record. */
  ruledMeaningOf(record: LogRecord): Meaning | undefined {
    const meaning = this.meaningOf(record);
    return meaning.kind === 'event' || 'hasRule' in meaning ? meaning : undefined;
  }

  #messageOf({ fields, outer, head }: LogRecord, names: readonly string[]): Candidate | undefined {
    for (const field of names) {
      const value = fieldOf(fields, field) ?? (outer && fieldOf(outer, field));
      if (typeof value === 'string' || typeof value === 'number')
        return { message: cleaned(String(value)).trim(), prefix: head, field };
    }
    return undefined;
  }

  #inOtherField(record: LogRecord, own: Candidate | undefined): string | undefined {
    const next =
      own &&
      this.#messageOf(
        record,
        this.#names.filter((name) => name !== own.field),
      );
    return next !== undefined && this.#lookUp(record, [next])?.kind === 'event'
      ? `matches a rule in the field ${next.field}, but not in ${own?.field} (choose with --message-field)`
      : undefined;
  }

  /**
   * What looks like the field with the message may be a part of a message that begins before it.
   */
  #inText(record: LogRecord, own: Candidate | undefined): string | undefined {
    const { text, head } = record;
    if (own === undefined || head === '' || this.#names !== messageFields) return undefined;
    const earlier = candidatesIn(text).filter(
      ({ prefix }) => prefix.length < head.trimEnd().length,
    );
    return this.#lookUp(record, earlier)?.kind === 'event'
      ? `matches a rule as plain text, but not in the field ${own.field} (choose with --message-field)`
      : undefined;
  }

  /** A rule that accounts for the words before a match takes precedence. */
  #lookUp(record: LogRecord, candidates: readonly Candidate[]): Meaning | undefined {
    const found = this.#firstMatch(record, candidates, this.#patterns);
    if (found?.kind !== 'event' || found.field !== undefined || !isProse(found.lead ?? ''))
      return found;
    const longer = candidates.filter(({ prefix }) => prefix.length < found.prefix.length);
    const anchored = this.#patterns.filter(({ pattern }) => !beginsOpen(pattern));
    return this.#firstMatch(record, longer, anchored) ?? found;
  }

  /**
   * Whole messages come before patterns. A pattern takes as little of a line's prefix as it can.
   */
  #firstMatch(
    record: LogRecord,
    candidates: readonly Candidate[],
    patterns: readonly Entry[],
  ): Meaning | undefined {
    // The tabs of zap separate columns.
    const isZap = zapConsole.test(record.head);
    const forms = candidates.map((candidate) => {
      const { message } = candidate;
      return {
        candidate,
        message: isZap && message.includes('\t') ? message : singleSpaced(message),
      };
    });
    for (const { candidate, message } of forms) {
      const entry = this.#entries.get(candidate.message) ?? this.#entries.get(message);
      if (entry !== undefined) return applied(entry, record, candidate, undefined);
    }
    forms.reverse();
    for (const entry of patterns) {
      for (const { candidate, message } of forms) {
        // The text as it was logged comes first, so that values keep their white space.
        const exact = matchOf(entry.pattern, candidate.message);
        if (exact !== undefined) return applied(entry, record, candidate, exact);
        const values = matchOf(entry.spaced, message);
        if (values !== undefined)
          return applied(
            { ...entry, pattern: entry.spaced },
            record,
            { ...candidate, message },
            values,
          );
      }
    }
    return undefined;
  }

  /**
   * Why a record that no rule matches may be an event all the same. `message` is given if its
   * extent is certain.
   */
  #doubtAbout({ text, json, fields }: LogRecord, message: string | undefined): string | undefined {
    if (this.#entries.size === 0)
      return json === undefined && /\bactions?["']?\s*[:=]/.test(text) ? 'is not JSON' : undefined;
    const short = compact(message ?? text);
    const near = this.#events.find(({ key, pattern, compacted }) => {
      if (isMentioned(pattern, message ?? text) || isMentioned(compacted, short)) return true;
      if (message === undefined) return false;
      if (Math.abs(message.length - key.length) <= 2 && letters(message) === letters(key))
        return true;
      // A repeated field has replaced the message.
      const quoted = `"${key}"`;
      return json?.includes(quoted) === true && !JSON.stringify(fields).includes(quoted);
    });
    if (near === undefined) return undefined;
    // winston, for one, appends the text of an error to the message.
    const isLonger = message?.startsWith(`${near.key} `) === true;
    const hint = isLonger ? ` (${JSON.stringify(`${near.key} {rest...}`)} would)` : '';
    return `resembles the event ${JSON.stringify(near.key)}, but does not match it${hint}`;
  }

  /** A damaged record is harmless only if enough of its message is left to rule out every event. */
  #mayBeEvent({ text, head }: LogRecord): boolean {
    if (this.#entries.size === 0) return true;
    const short = compact(unescaped(text));
    if (
      this.#events.some(
        ({ pattern, compacted }) => isMentioned(pattern, text) || isMentioned(compacted, short),
      )
    )
      return true;
    if (zapConsole.test(head)) return false;
    const pairs = text.matchAll(
      /(?<![\w@])([\w@]+)"?\s*[:=]\s*"([^"\\]*(?:\\.[^"\\]*)*)(?:("(?![^\s,}])|$)|)/g,
    );
    const isMessage = (name = ''): boolean =>
      name === this.#names[0] || (name === 'message' && this.#names.includes(name));
    const [, , rest = '', end] = [...pairs].find(([, name]) => isMessage(name)) ?? [];
    if (end === undefined) return true;
    const message = unescaped(rest).trim();
    return this.#events.some(({ pattern }) => {
      const [first = ''] = pattern.literals;
      if (end !== '') return matchOf(pattern, message, true) !== undefined;
      return first.startsWith(message) || message.startsWith(first);
    });
  }
}

/**
 * Removes what a terminal or a web page adds to a message: escape sequences and no-break spaces.
 */
function cleaned(text: string): string {
  return withoutEscapes(text.includes('\xa0') ? text.replace(/ ?\xa0 ?/g, ' ') : text);
}

function singleSpaced(text: string): string {
  return text.replace(/\s{2,}|[^\S ]/g, ' ');
}

/** Equal for `id = 1` and `id=1`. */
function compact(text: string): string {
  return singleSpaced(text).replace(/ (?=[=,;:()<>])|(?<=[=,;:()<>]) /g, '');
}

/** Equal for messages that differ only in case, spacing or a final full stop. */
function letters(message: string): string {
  return message.toLowerCase().replace(/\s|\.$/g, '');
}

function other(message: string | undefined): Meaning & { readonly kind: 'other' } {
  const label = message === undefined ? 'no message' : JSON.stringify(message.slice(0, 60));
  return { kind: 'other', label };
}

/**
 * The ends of a text, longest first. A prefix ends in the first line. klog puts the message in
 * quotes.
 */
function candidatesIn(text: string): readonly Candidate[] {
  if (text === '') return [];
  const starts = [0];
  for (const { index, 0: found } of text
    .slice(0, text.indexOf('\n') + 1 || undefined)
    .matchAll(delimiter))
    if (starts.push(index + found.length) > delimitersMax) break;
  return starts.flatMap((start) => {
    const message = text
      .slice(start)
      .trim()
      .replace(/^"([^"]*)"$/, '$1');
    return message === '' ? [] : [{ message, prefix: text.slice(0, start) }];
  });
}

/** hclog puts a colon between the message and its pairs. */
function withoutColon(candidates: readonly Candidate[]): readonly Candidate[] {
  return candidates.flatMap(({ message, prefix }) =>
    message.endsWith(':') ? [{ message: message.slice(0, -1), prefix }] : [],
  );
}

/** Whether the pattern allows any text before its first word. */
function beginsOpen({ literals, names }: Pattern): boolean {
  return literals[0] === '' && names[0]?.endsWith('...') === true;
}

function endsOpen({ literals, names }: Pattern): boolean {
  return literals.at(-1) === '' && names.at(-1)?.endsWith('...') === true;
}

function applied(
  { key, rules, pattern }: Entry,
  record: LogRecord,
  { message, prefix, field }: Candidate,
  values: Readonly<Record<string, string>> | undefined,
): Meaning {
  const { outer, shadowed } = record;
  const fields =
    (outer ?? values) === undefined ? record.fields : { ...outer, ...record.fields, ...values };
  const earliest = values && earliestMatchOf(pattern, message);
  const otherFields = (earliest ?? shadowed) && { ...fields, ...shadowed, ...values, ...earliest };
  const rule = ruleFor(rules, fields);
  if (otherFields !== undefined && ruleFor(rules, otherFields) !== rule)
    return { kind: 'unread', why: `fits the event ${JSON.stringify(key)} in two ways` };
  if (
    ruleFor(rules, fields, bare) !== rule &&
    (rule === undefined || Object.keys(rule.where).length === 0)
  )
    return {
      kind: 'unread',
      why: `differs from a "where" of ${JSON.stringify(key)} only in case or punctuation`,
    };
  if (rule === undefined) return { ...other(message), hasRule: true };
  const hasLead = field === undefined ? !beginsOpen(pattern) : prefix !== '';
  const lead = hasLead ? leadOf(prefix) : undefined;
  const coversFields =
    field === undefined &&
    record.head !== record.text &&
    (prefix.length + message.length > record.head.length || endsOpen(pattern));
  const subject = pattern.literals[0] === '' ? values?.[pattern.names[0] ?? ''] : undefined;
  return {
    kind: 'event',
    key,
    subject,
    template: rule.line,
    fields,
    prefix,
    field,
    lead,
    outside: coversFields ? { ...outer, ...pairsOf(prefix).fields, ...values } : undefined,
    otherFields,
  };
}

function ruleFor(rules: readonly Rule[], fields: Fields, text = textOf): Rule | undefined {
  return rules.find(({ where }) =>
    Object.entries(where).every(
      ([name, value]) => text(fieldOf(fields, name) ?? null) === text(value),
    ),
  );
}

/** Equal for `true`, `True` and `true,`. */
function bare(value: unknown): string {
  return textOf(value)
    .toLowerCase()
    .replace(/^["']|["']?[,;.)\]]?$/g, '');
}

/** Without rules, a JSON record with the fields of a trace is an event. */
function traceLineOf({ json, fields, head }: LogRecord): Meaning | undefined {
  if (json === undefined || !isTraceLine(fields)) return undefined;
  const names = lineFields.filter((name) => Object.hasOwn(fields, name));
  const template = Object.fromEntries(names.map((name) => [name, `{${name}}`]));
  return { kind: 'event', key: '', template, fields, prefix: head, field: names[0] };
}
