/**
 * Writes into a protocol's README what a Markdown viewer cannot compute: the source text of each
 * pair, and the links to the files that the lesson is about. The site draws both by itself, so
 * `sourcesOf` removes these blocks again.
 */
import { posix } from 'node:path';
import { fileName } from '../harness/file-name.ts';
import { generatedBlock, type Sources } from './collect/sources.ts';
import { type LessonPair, readPair } from './page/pair-view.ts';
import type { Passage } from './player/data.ts';
import { SiteError } from './site-error.ts';

const pairComment = /<!-- pair:[\s\S]*?-->/g;
/** The title and the first paragraph, with the table of its guarantee if that follows. */
const opening = /^# .+\n\n(?:.+\n)+(?:\n(?:\|.+\n)+)?/;

/** `target` is the argument of `lockstep verify`. Throws SiteError if a pair names no source. */
export function readmeWithExcerpts(sources: Sources, target: string): string {
  const { readme, folder, texts, configs } = sources;
  const pairOf = (comment: string): LessonPair => {
    const pair = readPair(comment, texts, configs);
    if (pair !== undefined) return pair;
    throw new SiteError(`${folder}/README.md has a pair that its sources lack: ${comment}`);
  };
  const linkTo = ({ file }: Passage): string =>
    `[${fileName(file)}](${posix.relative(folder, file)})`;
  const excerpt = (passage: Passage, language: string): string => {
    const text = passage.lines.map((line) => line.text).join('\n');
    return `\`${passage.name}\` in ${linkTo(passage)}:\n\n\`\`\`${language}\n${text}\n\`\`\``;
  };
  const [first] = readme.match(pairComment) ?? [];
  if (first === undefined) return readme;
  const { spec, code } = pairOf(first);
  const links = [
    `- Specification: ${linkTo(spec.passage)}`,
    `- Code: ${linkTo(code.passage)}`,
    `- To check both: \`npx lockstep verify ${target}\``,
  ];
  return readme
    .replace(opening, (top) => `${top}\n${generatedBlock(links.join('\n'))}\n`)
    .replace(pairComment, (comment) => {
      const pair = pairOf(comment);
      const sides = [excerpt(pair.spec.passage, 'tla'), excerpt(pair.code.passage, 'ts')];
      return `${comment}\n\n${generatedBlock(sides.join('\n\n'))}`;
    });
}
