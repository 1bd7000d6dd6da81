/**
 * Patterns for messages with values in them: `{node} became leader at term {term}`. `{name}`
 * matches one word, and `{name...}` any text. They are not compiled to regular expressions, whose
 * backtracking a long message could make slow.
 */

export interface Pattern {
  /** The text around the placeholders: one more than there are names. */
  readonly literals: readonly string[];
  readonly names: readonly string[];
}

/** A way to match the pattern up to the end of a literal. */
interface Prefix {
  readonly end: number;
  readonly values: readonly string[];
}

export function patternOf(text: string): Pattern {
  const parts = text.split(/\{([\w.@-]+)\}/);
  return {
    literals: parts.filter((_, i) => i % 2 === 0),
    names: parts.filter((_, i) => i % 2 === 1),
  };
}

/**
 * The values of the placeholders, if the whole text matches. `isLoose` lets every placeholder match
 * any text.
 */
export function matchOf(
  { literals, names }: Pattern,
  text: string,
  isLoose = false,
): Record<string, string> | undefined {
  const [first = ''] = literals;
  if (!text.startsWith(first) || !text.endsWith(literals.at(-1) as string)) return undefined;
  if (!literals.every((literal) => text.includes(literal))) return undefined;
  let prefixes: readonly Prefix[] = [{ end: first.length, values: [] }];
  for (const [i, name] of names.entries())
    prefixes = extended(prefixes, text, literals[i + 1] as string, isLoose || name.endsWith('...'));
  const whole = prefixes.at(-1);
  if (whole?.end !== text.length) return undefined;
  return Object.fromEntries(
    whole.values.map((value, i) => [names[i]?.replace(/\.{3}$/, ''), value]),
  );
}

/**
 * `matchOf` takes the last place for each literal. This takes the first, if a literal has several.
 */
export function earliestMatchOf(
  { literals, names }: Pattern,
  text: string,
): Record<string, string> | undefined {
  const inner = literals.slice(1, -1);
  if (inner.includes('') || inner.every((each) => text.indexOf(each) === text.lastIndexOf(each)))
    return undefined;
  const mirrored = (part: string): string => part.split('').reverse().join('');
  const values = matchOf(
    { literals: literals.map(mirrored).reverse(), names: names.toReversed() },
    mirrored(text),
  );
  return (
    values &&
    Object.fromEntries(Object.entries(values).map(([name, value]) => [name, mirrored(value)]))
  );
}

/**
 * Adds a placeholder and the literal after it. At each place, the prefix that ends last leaves the
 * shortest value.
 */
function extended(
  prefixes: readonly Prefix[],
  text: string,
  literal: string,
  isAny: boolean,
): readonly Prefix[] {
  const longer: Prefix[] = [];
  let next = 0;
  let space = -1;
  for (let at = 0; at <= text.length; at++) {
    while ((prefixes[next]?.end ?? Infinity) <= (isAny ? at : at - 1)) next++;
    const before = next === 0 ? undefined : prefixes[next - 1];
    if (before !== undefined && (isAny || space < before.end) && text.startsWith(literal, at))
      longer.push({
        end: at + literal.length,
        values: [...before.values, text.slice(before.end, at)],
      });
    if (text[at] === ' ' || text[at] === '\t' || text[at] === '\n' || text[at] === '\r') space = at;
  }
  return longer;
}

/** Whether the text has all the pattern's words in order, and not as parts of longer words. */
export function isMentioned({ literals }: Pattern, text: string): boolean {
  const isJoined = (at: number): boolean => at > 0 && /^\w\w/.test(text.slice(at - 1, at + 1));
  let from = 0;
  for (const literal of literals.map((each) => each.trim())) {
    let at = text.indexOf(literal, from);
    while (at >= 0 && literals.length === 1 && (isJoined(at) || isJoined(at + literal.length)))
      at = text.indexOf(literal, at + 1);
    if (at < 0) return false;
    from = at + literal.length;
  }
  return true;
}
