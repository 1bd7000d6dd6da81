/**
 * Header fields as data: pairs of a name and a value, in any case and order, as they were sent.
 * This module only parses them; their meaning for a cache is in impl/http-cache/policy.ts.
 */

export type Field = readonly [name: string, value: string];
export type Fields = readonly Field[];

/** All values of one name, joined as RFC 9110, section 5.3, allows. */
export function fieldOf(fields: Fields, name: string): string | undefined {
  const values = fields.flatMap(([other, value]) => (other.toLowerCase() === name ? [value] : []));
  return values.length === 0 ? undefined : values.join(', ');
}

/** `newer` replaces the fields of its names. */
export function withFields(fields: Fields, newer: Fields): Fields {
  const names = new Set(newer.map(([name]) => name.toLowerCase()));
  return [...fields.filter(([name]) => !names.has(name.toLowerCase())), ...newer];
}

const hopByHop =
  /^(connection|keep-alive|te|transfer-encoding|upgrade|proxy-(connection|authenticate|authentication-info|authorization))$/i;

/** Without the fields that concern only one connection (RFC 9110, section 7.6.1). */
export function withoutHopByHop(fields: Fields): Fields {
  const named = new Set(listOf(fieldOf(fields, 'connection')?.toLowerCase()));
  return fields.filter(([name]) => !hopByHop.test(name) && !named.has(name.toLowerCase()));
}

/** The members of a list. A comma in a quoted string separates nothing. */
export function listOf(text = ''): readonly string[] {
  const members = text.match(/(?:[^,"]|"(?:\\.|[^"\\])*"?)+/g) ?? [];
  return members.map((member) => member.trim()).filter((member) => member !== '');
}

/**
 * The directives of Cache-Control, by name. Of two with one name the first counts (RFC 9111,
 * section 4.2.1).
 */
export function directivesOf(fields: Fields): ReadonlyMap<string, string> {
  const directives = new Map<string, string>();
  for (const member of listOf(fieldOf(fields, 'cache-control'))) {
    const [name = '', ...value] = member.split('=');
    const key = name.trim().toLowerCase();
    if (!directives.has(key)) directives.set(key, unquoted(value.join('=').trim()));
  }
  return directives;
}

function unquoted(text: string): string {
  return /^".*"$/.test(text) ? text.slice(1, -1) : text;
}

/** The value that stands for any larger number (RFC 9111, section 1.2.2). */
const secondsMax = 2_147_483_648;

/** Undefined if the text is not a number of seconds. */
export function secondsOf(text: string | undefined): number | undefined {
  return text !== undefined && /^\d+$/.test(text) ? Math.min(Number(text), secondsMax) : undefined;
}
