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
  const pairs = new PairCollector();
  token.lastIndex = start;
  for (let match = token.exec(text); match !== null; match = token.exec(text)) {
    const [whole, key, quoted, bare = ''] = match;
    const hasBrokenQuote = key === undefined && whole.includes('="');
    const startsSecondRecord = key === 'msg' && pairs.fields.has(key);
    if (hasBrokenQuote || startsSecondRecord) return { head, fields: undefined };
    if (key === undefined) pairs.addWord(whole);
    else pairs.addPair(key, quoted, bare);
  }
  const { fields, shadowed } = pairs;
  return {
    head,
    fields: Object.fromEntries(fields),
    shadowed: shadowed.size === 0 ? undefined : Object.fromEntries(shadowed),
  };
}

class PairCollector {
  readonly fields = new Map<string, string>();
  readonly shadowed = new Map<string, string>();
  /** The key of the last pair, if its value had no quotes and so may go on after a space. */
  #unquotedKey: string | undefined;

  addPair(key: string, quoted: string | undefined, bare: string): void {
    const earlier = this.fields.get(key);
    this.#unquotedKey = undefined;
    // The logger's own time comes before an attribute of that name.
    if (key === 'time' && earlier !== undefined) return;
    if (earlier !== undefined && !this.shadowed.has(key)) this.shadowed.set(key, earlier);
    this.fields.set(key, quoted === undefined ? bare : unescaped(quoted));
    if (quoted === undefined) this.#unquotedKey = key;
  }

  /** Some loggers do not quote a value with spaces. After a quoted value, a word is a flag. */
  addWord(word: string): void {
    const key = this.#unquotedKey;
    if (key !== undefined) this.fields.set(key, `${this.fields.get(key)}${word}`);
  }
}

/** Escapes that JSON lacks, such as Go's `\x00`, are left as they are. */
export function unescaped(text: string): string {
  if (!text.includes('\\')) return text;
  return text.replace(/\\(?:u[\da-fA-F]{4}|.)/g, (sequence) =>
    /^\\(?:u....|["\\/bfnrt])$/.test(sequence) ? JSON.parse(`"${sequence}"`) : sequence,
  );
}
