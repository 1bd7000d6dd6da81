/**
 * A value in a history file that JavaScript cannot represent: an integer beyond 2^53, a ratio, a
 * Java object. It is harmless in an unused field, and causes an error that names it when it is
 * used.
 */

export class Unread {
  /** The source text. */
  readonly text: string;
  /** Why it is refused, and what to do. */
  readonly reason: string;
  constructor(text: string, reason: string) {
    this.text = text;
    this.reason = reason;
  }
}

/** The first `Unread` inside a value, at any depth. */
export function unreadIn(value: unknown): Unread | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (value instanceof Unread) return value;
  for (const part of Array.isArray(value) ? value : Object.values(value)) {
    const found = unreadIn(part);
    if (found !== undefined) return found;
  }
  return undefined;
}
