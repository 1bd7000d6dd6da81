/**
 * The messages of Maelstrom's protocol: one JSON object per line, with `src`, `dest` and `body`.
 */
import { parseExactJson, Unread } from '../../../harness/consistency/api.ts';

export type Body = { readonly type: string } & Readonly<Record<string, unknown>>;

export interface Message {
  readonly src: string;
  readonly dest: string;
  readonly body: Body;
}

export const errorCodes = {
  notSupported: 10,
  keyDoesNotExist: 20,
  preconditionFailed: 22,
} as const;

/**
 * The codes that guarantee that a request had no effect. Timeouts (0), crashes (13) and custom
 * codes do not.
 */
export const definiteCodes: ReadonlySet<unknown> = new Set([1, 10, 11, 12, 14, 20, 21, 22, 30]);

/**
 * `undefined` if the line is not a message. Numbers that a double would round, such as 64-bit
 * identifiers, stay exact.
 */
export function parseMessage(line: string): Message | undefined {
  try {
    const { src, dest, body } = parseExactJson(line) as Message;
    const isValid =
      [src, dest].every((name) => typeof name === 'string') && typeof body === 'object';
    return isValid && body !== null ? { src, dest, body } : undefined;
  } catch {
    return undefined;
  }
}

/** JSON in which such numbers are written as they were read. */
export function exactJson(value: unknown): string {
  const text = JSON.stringify(value, (_, part) =>
    part instanceof Unread ? `\u0001${part.text}` : part,
  );
  return text.replace(/"\\u0001(-?\d[\d.eE+-]*)"/g, '$1');
}
