/** The values that the objects in this folder hold, and the formatting of their operations. */
import type { OutcomeType } from '../history.ts';
import { contentKey } from '../plain.ts';

/** A value that a client stores. `null` means absent. */
export type Value = string | number | boolean | null;

/** Formats a value. Only strings that could be misread are quoted. */
export function text(value: unknown): string {
  if (typeof value === 'string' && /^(?!(?:null|true|false)$)[A-Za-z_][\w./:-]*$/.test(value))
    return value;
  return contentKey(value);
}

/**
 * Formats an operation: `get x -> 1`, `put x 2`, `put x 3 (unknown)`. An output of `null` is
 * omitted if it has no meaning.
 */
export function phrase(
  words: readonly unknown[],
  { output, outcome, tells }: { output: unknown; outcome: OutcomeType; tells: boolean },
): string {
  const said = words.map(text).join(' ');
  if (outcome === 'fail') return `${said} (failed)`;
  if (outcome === 'info') return `${said} (unknown)`;
  return tells ? `${said} -> ${text(output)}` : said;
}
