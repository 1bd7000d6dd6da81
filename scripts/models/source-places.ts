/**
 * In a checkout, the bundled models run from one generated script, so the stack of an error names
 * the lines of that script. bin/bundle.js writes a source map beside it, which leads back.
 */
import { SourceMap } from 'node:module';
import { join } from 'node:path';
import { textOf } from '../../harness/files.ts';
import { root } from '../repository.ts';

/** The folder of the bundle. Undefined if the sources are loaded directly. */
declare const __dirname: string;

/** Rewrites the stacks of an error and of its cause, so that they name the source files. */
export function restoreSourcePlaces(error: unknown): void {
  if (!(error instanceof Error) || typeof __dirname !== 'string') return;
  const bundle = join(__dirname, 'lockstep.cjs');
  const text = textOf(`${bundle}.map`);
  if (text === undefined) return;
  const map = new SourceMap(JSON.parse(text));
  const inSource = (frame: string): string => {
    const [before, after = ''] = frame.split(bundle);
    const [, line, column, rest] = /^:(\d+):(\d+)(.*)$/.exec(after) ?? [];
    if (line === undefined) return frame;
    const entry = map.findEntry(Number(line) - 1, Number(column) - 1);
    if (!('originalSource' in entry)) return frame;
    const file = join(root, entry.originalSource);
    return `${before}${file}:${entry.originalLine + 1}:${entry.originalColumn + 1}${rest}`;
  };
  for (const thrown of [error, error.cause])
    if (thrown instanceof Error && thrown.stack !== undefined)
      thrown.stack = thrown.stack.split('\n').map(inSource).join('\n');
}
