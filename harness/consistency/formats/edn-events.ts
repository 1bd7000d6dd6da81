/**
 * The fast path of the EDN reader, for an event as Jepsen prints it: a map on one line, with the
 * usual keys, whose values are natural numbers, nil, keywords and vectors of those. It gives up on
 * anything else, and edn.ts then reads the form. Both give the same value.
 */

/** An event with no other keys. One class for all of them keeps every access monomorphic. */
export class PlainEvent {
  index: unknown = undefined;
  time: unknown = undefined;
  type: unknown = undefined;
  process: unknown = undefined;
  f: unknown = undefined;
  value: unknown = undefined;
  key: unknown = undefined;
  error: unknown = undefined;
}

type Name = keyof PlainEvent;

/** The keys of an event in their order. The pattern matches them faster than a loop can. */
interface Layout {
  readonly names: readonly Name[];
  readonly pattern: RegExp;
}

const layoutsMax = 8;
const digitsMax = 15;
const depthMax = 4;

/** 1 for the characters of a keyword that the fast path reads. */
const inKeyword = Uint8Array.from({ length: 128 }, (_, code) =>
  Number(/[\w?!*./-]/.test(String.fromCharCode(code))),
);

/**
 * Character codes are literals in this class, because the bundle turns named constants into
 * variables, which are slower. These are the codes:
 *
 *     0x20 space    0x2c ,    0x30 to 0x39 digits    0x3a :    0x5b [    0x5d ]    0x7d }
 */
export class EventScanner {
  /** The position after what was read last. */
  end = 0;
  /** Recent keywords, by a hash. Returning the same string makes comparisons cheap. */
  readonly keywords: string[] = Array(256).fill('');
  readonly layouts: Layout[] = [];

  /** Prepares the fast path for forms with the keys of this one. */
  learn(form: unknown): void {
    if (typeof form !== 'object' || form === null || this.layouts.length === layoutsMax) return;
    const names = Object.keys(form) as Name[];
    const blank = new PlainEvent();
    if (!names.includes('type') || !names.every((name) => Object.hasOwn(blank, name))) return;
    if (this.layouts.some((layout) => layout.names.join() === names.join())) return;
    const parts = names.map(
      (name) => `:${name} ${name === 'type' ? ':(?:invoke|ok|fail|info)' : '[^,}\\n]+'}`,
    );
    this.layouts.push({ names, pattern: new RegExp(`\\{${parts.join(', ')}\\}`, 'y') });
  }

  /** The event that begins at `start`, or `undefined` if the fast path does not apply. */
  scan(text: string, start: number): PlainEvent | undefined {
    for (const { names, pattern } of this.layouts) {
      pattern.lastIndex = start;
      if (pattern.test(text)) return this.event(text, start, names);
    }
    return undefined;
  }

  /** Reads the values of an event whose layout has matched, so its keys need only be skipped. */
  event(text: string, start: number, names: readonly Name[]): PlainEvent | undefined {
    const event = new PlainEvent();
    let at = start + 1;
    for (const name of names) {
      // Skip the colon, the key and a space.
      at += name.length + 2;
      if (name === 'type') {
        const type = typeAt(text, at + 1);
        event.type = type;
        // Skip the colon, the type, a comma and a space.
        at += type.length + 3;
        continue;
      }
      const value = this.value(text, at, 0);
      const next = text.charCodeAt(this.end);
      if (value === undefined || (next !== 0x2c && next !== 0x7d)) return undefined;
      // An assignment by name is much faster than `event[name] = value`.
      if (name === 'index') event.index = value;
      else if (name === 'time') event.time = value;
      else if (name === 'process') event.process = value;
      else if (name === 'f') event.f = value;
      else if (name === 'value') event.value = value;
      else if (name === 'key') event.key = value;
      else event.error = value;
      at = this.end + 2;
    }
    this.end = at - 1;
    return event;
  }

  /**
   * Reads a keyword, a vector, nil or a natural number, and returns `undefined` for anything else.
   * The caller checks that a delimiter follows.
   */
  value(text: string, start: number, depth: number): unknown {
    let code = text.charCodeAt(start);
    if (code === 0x3a) return this.keyword(text, start + 1);
    if (code === 0x5b)
      return depth < depthMax ? this.vector(text, start + 1, depth + 1) : undefined;
    if (code < 0x30 || code > 0x39) {
      this.end = start + 3;
      return isAt(text, start, 'nil') ? null : undefined;
    }
    let at = start;
    let number = 0;
    for (; code >= 0x30 && code <= 0x39; code = text.charCodeAt(++at))
      number = number * 10 + (code - 0x30);
    this.end = at;
    return at > start && at - start <= digitsMax ? number : undefined;
  }

  keyword(text: string, start: number): string | undefined {
    let at = start;
    let hash = 0;
    for (
      let code = text.charCodeAt(at);
      code < 128 && inKeyword[code] === 1;
      code = text.charCodeAt(++at)
    )
      hash = (hash * 31 + code) & 0xff;
    this.end = at;
    if (at === start) return undefined;
    const cached = this.keywords[hash]!;
    if (cached.length === at - start && isAt(text, start, cached)) return cached;
    // As the name of a property, the string is interned.
    const [keyword] = Object.keys({ [text.slice(start, at)]: 0 });
    this.keywords[hash] = keyword!;
    return keyword;
  }

  /** Most vectors have one or two elements, and an array literal allocates just that much. */
  vector(text: string, start: number, depth: number): unknown[] | undefined {
    const first = this.value(text, start, depth);
    if (first === undefined) return undefined;
    if (text.charCodeAt(this.end) !== 0x20)
      return text.charCodeAt(this.end++) === 0x5d ? [first] : undefined;
    const second = this.value(text, this.end + 1, depth);
    if (second === undefined) return undefined;
    const elements: unknown[] = [first, second];
    while (text.charCodeAt(this.end) === 0x20) {
      const element = this.value(text, this.end + 1, depth);
      if (element === undefined) return undefined;
      elements.push(element);
    }
    if (text.charCodeAt(this.end++) !== 0x5d) return undefined;
    // `push` reserves room for 17 more elements, and the copy releases that room.
    return elements.length > 2 ? elements.slice() : elements;
  }
}

/** The layout has matched one of the four types, so one or two letters tell which it is. */
function typeAt(text: string, at: number): string {
  const first = text.charCodeAt(at);
  // 0x69 is i, 0x76 is v, and 0x6f is o.
  if (first === 0x69) return text.charCodeAt(at + 2) === 0x76 ? 'invoke' : 'info';
  return first === 0x6f ? 'ok' : 'fail';
}

function isAt(text: string, at: number, word: string): boolean {
  for (let i = 0; i < word.length; i++)
    if (text.charCodeAt(at + i) !== word.charCodeAt(i)) return false;
  return true;
}
