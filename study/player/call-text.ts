/** An action with its arguments, short enough for a heading: `HandleRequestVoteRequest(s1, RequestVoteRequest)`. */
import { show } from '../../harness/tla/values/print.ts';
import type { Value } from '../../harness/tla/values/value.ts';

export function callText(action: string, args: readonly (Value | undefined)[]): string {
  return args.length === 0 ? action : `${action}(${args.map(inShort).join(', ')})`;
}

const shownMax = 24;

/** A long message is named by its type, and a record by its `id`. Any other long value is left out. */
function inShort(value: Value | undefined): string {
  if (value === undefined) return '?';
  const text = show(value);
  if (text.length <= shownMax) return text;
  const [, name] = /\btype \|-> "(\w+)"/.exec(text) ?? /^\[id \|-> "([^"]+)"/.exec(text) ?? [];
  return name ?? '…';
}
