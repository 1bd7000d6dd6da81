/** The lines of a learner's draft that a frame of the playback has run. */
import type { Frame } from '../player/playback.ts';

export type Lines = readonly [first: number, last: number];

/** `classes` has the class of each node. Lines are counted from 1. */
export function linesOfFrame(
  { handler, pairs }: Frame,
  draft: { readonly file: string; readonly text: string },
  classes: Readonly<Record<string, string>>,
): Lines | undefined {
  const action = pairs.find(({ spec }) => spec?.file === draft.file)?.spec;
  if (action !== undefined) return [action.line, action.line + action.lines.length - 1];
  if (handler === undefined) return undefined;
  const lines = draft.text.split('\n');
  const nameAt = (pattern: RegExp, index: number) => pattern.exec(lines[index] ?? '')?.[1];
  let within: string | undefined;
  for (const [index, line] of lines.entries()) {
    within = nameAt(/\bclass (\w+)/, index) ?? within;
    const name = nameAt(/^\s*on(\w+)\(/, index);
    if (name !== handler.input || within !== classes[handler.node]) continue;
    // The method ends at the next brace that is indented no further.
    const end = lines.findIndex(
      (each, at) => at > index && each.trim() !== '' && each.search(/\S/) <= line.search(/\S/),
    );
    return [index + 1, lines[end]?.trim().startsWith('}') ? end + 1 : index + 1];
  }
  return undefined;
}
