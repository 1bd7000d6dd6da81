/**
 * Reads the `key=value` pairs at the end of a line, as logfmt, slog, logrus and klog write them.
 * All values are text.
 */

export interface Pairs {
  /** The text before the first pair. */
  readonly head: string;
  /**
   * Undefined if a quote is not closed or is followed by other text, or if two records share the
   * line.
   */
  readonly fields: Readonly<Record<string, string>> | undefined;
  /** The first values of the keys that are repeated. `fields` has the last. */
  readonly shadowed?: Readonly<Record<string, string>> | undefined;
}

const firstKey = /(?<!\S)[A-Za-z_@][\w.@/-]*=/;
/** A pair with a quoted value, a pair with a bare one, or a word. */
const token = /\s*(?:([A-Za-z_@][\w.@/-]*)=(?:"([^"\\]*(?:\\.[^"\\]*)*)"(?!\S)|(?!")(\S*))|(\S+))/y;

export function pairsOf(text: string): Pairs {
  const start = text.includes('=') ? text.search(firstKey) : -1;
  if (start < 0) return { head: text, fields: {} };
  const head = text.slice(0, start);
  const fields = new Map<string, string>();
  const shadowed = new Map<string, string>();
  let open: string | undefined;
  token.lastIndex = start;
  for (let found = token.exec(text); found !== null; found = token.exec(text)) {
    const [whole, key, quoted, bare = ''] = found;
    if (key === undefined) {
      // Some loggers do not quote a value with spaces. After a quoted value, a word is a flag.
      if (whole.includes('="')) return { head, fields: undefined };
      if (open !== undefined) fields.set(open, `${fields.get(open)}${whole}`);
    } else if (key === 'msg' && fields.has(key)) return { head, fields: undefined };
    // The logger's own time comes before an attribute of that name.
    else if (key === 'time' && fields.has(key)) open = undefined;
    else {
      if (fields.has(key) && !shadowed.has(key)) shadowed.set(key, fields.get(key) as string);
      fields.set(key, quoted === undefined ? bare : unescaped(quoted));
      open = quoted === undefined ? key : undefined;
    }
  }
  return {
    head,
    fields: Object.fromEntries(fields),
    shadowed: shadowed.size === 0 ? undefined : Object.fromEntries(shadowed),
  };
}

/** Escapes that JSON lacks, such as Go's `\x00`, are left as they are. */
export function unescaped(text: string): string {
  if (!text.includes('\\')) return text;
  return text.replace(/\\(?:u[\da-fA-F]{4}|.)/g, (sequence) =>
    /^\\(?:u....|["\\/bfnrt])$/.test(sequence) ? JSON.parse(`"${sequence}"`) : sequence,
  );
}
