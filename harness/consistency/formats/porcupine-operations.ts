/**
 * Reads Porcupine's `Operation` as Go's encoding/json writes it, by renaming its fields to those of
 * ndjson:
 *
 *     {"ClientId":0,"Input":{"type":"get","key":"x"},"Call":100,"Output":1,"Return":200}
 *
 * Porcupine has no outcomes. A recorder gives an operation that never returned the largest
 * `Return`, math.MaxInt64.
 */
import type { Form } from './json-forms.ts';
import { asWritten } from './times.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * A `Return` of at least this means "never". It is just below math.MaxInt64, which may be rounded.
 */
const neverReturned = 2 ** 63 - 2 ** 12;

/** Converts Porcupine's operations to those of ndjson. Other forms are returned unchanged. */
export function fromPorcupine(forms: readonly Form[]): readonly Form[] {
  if (!forms.some(({ value }) => isOperation(value))) return forms;
  const lastReturnByClient = new Map<string, number>();
  return forms.map((form, index) => {
    if (!isOperation(form.value)) return form;
    const { clientid = 0, input, call, output, return: end } = withLowerCaseNames(form.value);
    const client = String(clientid);
    const returnTime = Number(asWritten(end));
    // Porcupine uses ClientId only to draw, so the operations of one client may overlap. Those of
    // one process must not, so an operation that overlaps gets a process of its own.
    const followsLastOfClient =
      Number(asWritten(call)) > (lastReturnByClient.get(client) ?? -Infinity);
    const process = followsLastOfClient ? client : `${client} (${index + 1})`;
    if (followsLastOfClient && returnTime < neverReturned)
      lastReturnByClient.set(client, returnTime);
    const ending =
      returnTime >= neverReturned ? { outcome: 'info' } : { outcome: 'ok', return: end, output };
    return { line: form.line, value: { process, input, invoke: call, ...ending } };
  });
}

/** Go's JSON field names are case-insensitive. */
function withLowerCaseNames(fields: Fields): Fields {
  return Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [name.toLowerCase(), value]),
  );
}

/** An operation of Porcupine has a `Call`, and lacks the `outcome` of ndjson. */
function isOperation(value: unknown): value is Fields {
  if (typeof value !== 'object' || value === null || 'outcome' in value) return false;
  return 'Call' in value || 'call' in value;
}
