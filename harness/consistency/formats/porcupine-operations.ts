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

const never = 2 ** 63 - 2 ** 12;

/** Other forms are returned unchanged. */
export function fromPorcupine(forms: readonly Form[]): readonly Form[] {
  if (!forms.some(({ value }) => isOperation(value))) return forms;
  const lastReturns = new Map<string, number>();
  return forms.map((form, index) => {
    if (!isOperation(form.value)) return form;
    // Go's JSON field names are case-insensitive.
    const named = Object.entries(form.value).map(([name, part]) => [name.toLowerCase(), part]);
    const { clientid = 0, input, call, output, return: end } = Object.fromEntries(named) as Fields;
    const client = String(clientid);
    // Porcupine uses ClientId only to draw, so the operations of one client may overlap.
    const isInTurn = Number(asWritten(call)) > (lastReturns.get(client) ?? -Infinity);
    const process = isInTurn ? client : `${client} (${index + 1})`;
    const returned = Number(asWritten(end));
    if (isInTurn && returned < never) lastReturns.set(client, returned);
    const ending = returned >= never ? { outcome: 'info' } : { outcome: 'ok', return: end, output };
    return { line: form.line, value: { process, input, invoke: call, ...ending } };
  });
}

function isOperation(value: unknown): value is Fields {
  if (typeof value !== 'object' || value === null || 'outcome' in value) return false;
  return 'Call' in value || 'call' in value;
}
