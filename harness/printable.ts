/**
 * Escapes users' text for terminals and CI logs, so that it cannot move the cursor, reverse the
 * line, pose as a verdict or give a command to a CI system. Escaping twice changes nothing.
 */

/**
 * Control characters but the tab, lone surrogates, line separators, and the controls of writing
 * direction.
 */
const unprintable = /(?!\t)[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
/**
 * GitHub Actions obeys `::name` after any indentation, and `##[name]` anywhere, as Azure Pipelines
 * does `##vso[name]`.
 */
const ciCommand = /:(?=:[a-z])(?<=^\s*:)|#(?=#(?:vso)?\[)/gi;
const verdict = /^\[(?=(?:ok|violation|unknown|vacuous|error)\])/;

/** A name, key or message, on one line. */
export function printable(text: string): string {
  return text.replace(unprintable, escaped).replace(ciCommand, escaped);
}

/** A text that keeps its line breaks, such as a report. No line of it starts with a verdict. */
export function printableLines(text: string): string {
  return text
    .split('\n')
    .map((line) => printable(line).replace(verdict, escaped))
    .join('\n');
}

function escaped(character: string): string {
  if (character === '\n') return '\\n';
  const hex = character.charCodeAt(0).toString(16);
  return hex.length > 2 ? `\\u${hex.padStart(4, '0')}` : `\\x${hex.padStart(2, '0')}`;
}
