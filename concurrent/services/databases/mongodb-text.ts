/** Describes MongoDB's commands and replies for a report. */
import { hideSecrets, hideValue } from '../../redaction.ts';
import type { Document } from './bson.ts';
import { endsTransaction, listOf, type Message } from './mongodb-messages.ts';

/** `name` is that of the field. */
type Show = (value: unknown, name: string) => string;

function written(value: unknown, show: Show, name = ''): string {
  if (Array.isArray(value)) return `[${value.map((one) => written(one, show, name)).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return show(value, name);
  const fields = Object.entries(value).map(
    // The value of an operator, such as `$in`, belongs to the field around it.
    ([key, one]) => `${key}: ${written(one, show, key.startsWith('$') ? name : key)}`,
  );
  return `{${fields.join(', ')}}`;
}

/** An ObjectId or a long text is told from others by its end. */
export function shownValue(given: unknown, name = ''): string {
  if (typeof given !== 'string') return String(given);
  const value = hideSecrets(hideValue(name, given));
  if (/^[\da-f]{24}$/.test(value)) return `..${value.slice(-6)}`;
  return `'${value.length > 26 ? `${value.slice(0, 17)}..${value.slice(-6)}` : value}'`;
}

function argumentsOf({ name, body }: Message, show: Show): readonly string[] {
  const text = (value: unknown): string => written(value, show);
  const upsert = (given: unknown): readonly string[] => (given ? ['or insert'] : []);
  if (name === 'insert') return listOf(body.documents).map(text);
  if (name === 'delete') return listOf(body.deletes).map(({ q }) => text(q));
  if (name === 'update')
    return listOf(body.updates).flatMap((one) => [text(one.q), text(one.u), ...upsert(one.upsert)]);
  if (/^findAndModify$/i.test(name)) {
    const change = body.remove ? 'delete' : `update ${text(body.update)}`;
    return [text(body.query ?? {}), change, ...upsert(body.upsert)];
  }
  if (name === 'bulkWrite')
    return [...listOf(body.nsInfo).map(({ ns }) => `${ns}`), text(body.ops)];
  const main = body.filter ?? body.query ?? body.pipeline;
  return main === undefined ? [] : [text(main)];
}

/** Such as `users.find {email: 'a'}`. `show` writes each value. */
export function described(message: Message, show: Show): string {
  const { name, body } = message;
  if (endsTransaction(message)) return name;
  const collection = name === 'getMore' ? body.collection : body[name];
  const head = typeof collection === 'string' ? `${collection}.${name}` : name;
  const start = body.startTransaction ? 'start transaction; ' : '';
  return start + [head, ...argumentsOf(message, show)].join(' ');
}

export interface Outcome {
  readonly error?: { readonly code: unknown; readonly message: string };
  /** The documents that were returned, or else the number of those that matched. */
  readonly documents?: readonly Document[];
  readonly count?: number;
}

export function outcomeOf({ body }: Message): Outcome {
  const failure = body.ok ? listOf(body.writeErrors)[0] : body;
  if (failure !== undefined)
    return { error: { code: failure.codeName ?? failure.code, message: String(failure.errmsg) } };
  const { firstBatch, nextBatch } = Object(body.cursor);
  const batch = 'value' in body ? [body.value].filter(Boolean) : (firstBatch ?? nextBatch);
  if (batch !== undefined) return { documents: listOf(batch), count: listOf(batch).length };
  return typeof body.n === 'number' ? { count: body.n } : {};
}

export const counted = (count: number | undefined): string =>
  count === undefined ? '' : `${count} document${count === 1 ? '' : 's'}`;

/** Without `_id`, which would fill the little room. */
export function shownOutcome({ error, documents = [], count }: Outcome): string {
  const shown = documents.slice(0, 8).map(({ _id, ...rest }) => written(rest, shownValue));
  return error?.message ?? (shown.join(' ') || counted(count));
}
