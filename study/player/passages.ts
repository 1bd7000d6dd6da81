/**
 * The source of an action: its text, the comment above, and the categories of the variables that
 * each line changes. A line changes the variables that it primes, directly or through the
 * definitions that it uses.
 */
import type { Spec } from '../../harness/tla/spec.ts';
import type { Category, Line, Passage } from './data.ts';

export interface SpecificationTexts {
  readonly texts: ReadonlyMap<string, string>;
  readonly variables: ReadonlyMap<string, Category>;
}

export function passageOf(
  spec: Spec,
  name: string,
  { texts, variables }: SpecificationTexts,
): Passage | undefined {
  const info = spec.actions.get(name);
  const text = info && texts.get(info.span.file);
  if (info === undefined || text === undefined) return undefined;
  const { file, line, endLine } = info.span;
  const all = text.split('\n');
  const lines = all.slice(line - 1, endLine);
  return {
    name,
    file,
    line,
    prose: proseAbove(all, line - 1),
    lines: lines.map((each) => lineWithCategories(each, spec, texts, variables)),
  };
}

export function proseAbove(all: readonly string[], line: number): string {
  let from = line;
  while (/^\s*\\\*/.test(all[from - 1] ?? '')) from--;
  const lines = all.slice(from, line).map((each) => each.replace(/^\s*\\\* ?/, ''));
  return lines.join(' ').replace(/\s+/g, ' ').trim();
}

function lineWithCategories(
  text: string,
  spec: Spec,
  texts: ReadonlyMap<string, string>,
  variables: ReadonlyMap<string, Category>,
): Line {
  // Ignore comments, UNCHANGED, strings, and the name being defined.
  const relevant = text.replace(/\\\*.*$|UNCHANGED.*$|"[^"]*"|^\w+(\([^)]*\))?\s*==/g, '');
  const primed = primedIn(relevant, spec, texts, new Set());
  const inks = [...new Set([...primed].flatMap((name) => variables.get(name) ?? []))];
  return inks.length === 0 ? { text } : { text, inks };
}

/** The variables that are primed in a text, or in an action that it names. */
function primedIn(
  text: string,
  spec: Spec,
  texts: ReadonlyMap<string, string>,
  seen: Set<string>,
): ReadonlySet<string> {
  const found = new Set<string>();
  for (const [, name = '', prime] of text.matchAll(/\b([A-Za-z_]\w*)\b(')?/g)) {
    if (prime !== undefined && spec.variables.includes(name)) found.add(name);
    const action = spec.actions.get(name);
    if (action === undefined || seen.has(name)) continue;
    seen.add(name);
    const { file, line, endLine } = action.span;
    const lines =
      texts
        .get(file)
        ?.split('\n')
        .slice(line - 1, endLine) ?? [];
    const body = lines.map((each) => each.replace(/\\\*.*$|UNCHANGED.*$/, '')).join('\n');
    for (const inner of primedIn(body, spec, texts, seen)) found.add(inner);
  }
  return found;
}
