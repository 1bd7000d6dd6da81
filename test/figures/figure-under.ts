/**
 * Figures in READMEs are measured by tests: `expect(chart).toBe(figureUnder('specs/tcp/README.md',
 * 'A heading'))`.
 */
import { readFileSync } from 'node:fs';

/** The first block of text (```text) behind a heading of a page. */
export function figureUnder(page: string, heading: string): string {
  const lines = readFileSync(page, 'utf8').split('\n');
  const start = lines.findIndex((line) => line.replace(/^#+ /, '') === heading);
  if (start < 0) throw new Error(`${page} has no heading "${heading}"`);
  const first = lines.indexOf('```text', start) + 1;
  if (first === 0) throw new Error(`there is no text block under "${heading}" in ${page}`);
  return lines.slice(first, lines.indexOf('```', first)).join('\n');
}
