/** A definition beside its function, where a README has the comment `<!-- pair: ... -->`. study/README.md has its form. */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { ConfigData, Passage, Patch } from '../player/data.ts';
import { definitionOf, functionOf, withNames } from '../player/definitions.ts';
import { fileOfModule, type Texts } from '../player/edits.ts';
import { markedView } from './step-view.ts';

interface Side {
  readonly passage: Passage;
  /** The index of the line that has the quoted text, or -1 if nothing is quoted. */
  readonly marked: number;
}

export interface LessonPair {
  readonly spec: Side;
  readonly code: Side;
  /** The configuration that shows what happens without the rule, and the edit that it needs for that. */
  readonly config: string | undefined;
  readonly patches: readonly Patch[];
}

const form =
  /^<!-- pair: (?<module>\w+)!(?<name>\w+)(?: `(?<guard>[^`]+)`)?(?:\s+code: (?<file>\S+) (?<func>\w+)(?: `(?<line>[^`]+)`)?)?(?:\s+without: (?<config>\S+)(?: `(?<instead>[^`]+)`)?)? -->/;

/** Undefined if the comment has another form, or if anything that it names is missing. */
export function readPair(
  comment: string,
  texts: Texts,
  configs: readonly ConfigData[],
): LessonPair | undefined {
  const {
    module = '',
    name,
    guard,
    file,
    func,
    line,
    config,
    instead,
  } = form.exec(comment)?.groups ?? {};
  if (name === undefined) return undefined;
  const definition = definitionOf(name, fileOfModule(module, texts) ?? '', texts);
  const spec = sideOf(definition && withNames(definition, texts), guard);
  const tag = new RegExp(
    `@spec ${module}!${name}\\b[^]*?\\*/\\s*(?:export )?(?:function|const) (\\w+)`,
  );
  const [code] = [...texts].flatMap(([path, text]) => {
    const own = file === undefined ? tag.exec(text)?.[1] : `/${path}`.endsWith(`/${file}`) && func;
    return (own && sideOf(functionOf(own, path, texts), line)) || [];
  });
  if (!spec || !code || (config && !configs.some((each) => each.name === config))) return undefined;
  if (instead === undefined) return { spec, code, config, patches: [] };
  if (guard === undefined) return undefined;
  const text = texts.get(spec.passage.file) ?? '';
  const from = text.indexOf(guard, text.split('\n', spec.passage.line - 1).join('\n').length);
  return {
    spec,
    code,
    config,
    patches: [{ file: spec.passage.file, from, to: from + guard.length, text: instead }],
  };
}

function sideOf(passage: Passage | undefined, quoted: string | undefined): Side | undefined {
  const marked = passage?.lines.findIndex(({ text }) => quoted && text.includes(quoted)) ?? -1;
  return passage && (quoted === undefined || marked >= 0) ? { passage, marked } : undefined;
}

export function pairView(pair: LessonPair | undefined, comment: string): Markup {
  if (pair === undefined)
    return markup`<p class="banner lost">This does not match the sources: <code>${comment}</code></p>`;
  const { spec, code, config, patches } = pair;
  const how = patches[0] ? markup` with <code>${patches[0].text}</code> in its place` : '';
  return markup`<figure class="pair${config && ' switches'}"><div class="twice">${markedView(spec.passage, spec.marked)}${markedView(code.passage, code.marked)}</div>${
    config &&
    markup`<div class="rule"><label><input type="checkbox" role="switch" value="${config}" data-patches="${JSON.stringify(patches)}" autocomplete="off" checked disabled><span>This rule</span><span>Switch it off, and the model checker runs${how || ' without it'}.</span></label><div class="checks"></div></div>`
  }</figure>`;
}
