/** The mutants of a textbook version, each with the three texts by which its README lists it. */
import { join } from 'node:path';
import {
  applyEdit,
  type NamedEdit,
  named,
} from '../../../../harness/conformance/mutants/automatic/edit.ts';
import { withImports } from '../../../../harness/conformance/mutants/imported-file.ts';
import { loadCompiler } from '../../../../harness/conformance/mutants/patch.ts';
import { grammarFiles, locateModule, readSource, textOf } from '../../../../harness/files.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { modelPathOf, root } from '../../../repository.ts';
import { codeWeakenings } from './code-weakenings.ts';
import { specWeakenings } from './spec-weakenings.ts';
import type { Weakening } from './weakening.ts';

export interface GuardMutant extends Weakening, Pick<NamedEdit, 'original'> {
  readonly side: 'spec' | 'code';
  /** The first three cells of its row in the README. */
  readonly key: string;
  /** The whole file with the change. */
  readonly text: string;
}

/** The files of the textbook version, relative to the repository, with their texts. */
export function textbookFiles(protocol: string): ReadonlyMap<string, string> {
  const model = modelPathOf(`${protocol}/textbook`);
  const read = (file: string): string | undefined =>
    file === model || file.startsWith(`impl/${protocol}/`) ? textOf(join(root, file)) : undefined;
  const code = [...withImports([model], read)].filter(([file]) => file !== model);
  const tagged = code.flatMap(([, text]) => text.match(/(?<=@spec )\w+(?=!)/g) ?? []);
  const modules = [...new Set(tagged)].sort().map((name) => `specs/${protocol}/${name}.tla`);
  const textOfModule = (file: string): string => readSource(locateModule(join(root, file)));
  return new Map([...modules.map((file) => [file, textOfModule(file)] as const), ...code]);
}

/** In the order of the text. A guard comes before the comparisons in it. */
export async function mutantsOf(
  files: ReadonlyMap<string, string>,
): Promise<readonly GuardMutant[]> {
  await loadGrammar(grammarFiles);
  const compiler = await loadCompiler();
  const ofModules = specWeakenings(new Map([...files].filter(([file]) => file.endsWith('.tla'))));
  const counts = new Map<string, number>();
  return [...files].flatMap(([file, text]) => {
    const side = file.endsWith('.tla') ? 'spec' : 'code';
    const edits =
      side === 'spec'
        ? ofModules.filter((edit) => edit.file === file)
        : codeWeakenings(file, text, compiler);
    const sorted = named(text, edits).toSorted((a, b) => a.start - b.start || b.end - a.end);
    return sorted.map((edit): GuardMutant => {
      const cells = [edit.within, edit.original, edit.replacement].map(cellOf).join(' | ');
      const count = (counts.get(cells) ?? 0) + 1;
      counts.set(cells, count);
      const key = count === 1 ? cells : `${cells} (no. ${count})`;
      return { ...edit, side, key, text: applyEdit(text, edit) };
    });
  });
}

const cellMax = 70;

/** The text on one line, as code in a Markdown table. */
function cellOf(text: string): string {
  const line = text
    .replace(/(\\\*|\/\/ ).*/g, '')
    .replace(/\s+/g, ' ')
    .trim();
  const short = line.length > cellMax ? `${line.slice(0, cellMax).trim()} ...` : line;
  return `\`${short.replaceAll('|', '\\|').replaceAll('`', "'")}\``;
}

/** Whether `inner` only changes a part of the guard that `outer` drops. */
export function isPartOf(inner: GuardMutant, outer: GuardMutant): boolean {
  const isInside =
    inner.file === outer.file && inner.start >= outer.start && inner.end <= outer.end;
  // The condition of an IF is dropped twice, once as true and once as false.
  const isTwin = inner.operator === 'dropped' && inner.original === outer.original;
  return outer.operator === 'dropped' && isInside && !isTwin;
}
