/**
 * A definition beside its function, where a README has the comment `<!-- pair: ... -->`.
 * study/README.md has its form.
 */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { ConfigData, Passage, Patch } from '../player/data.ts';
import { definitionOf, functionOf, taggedFunctionOf, withNames } from '../player/definitions.ts';
import { fileOfModule, type Texts } from '../player/edits.ts';
import { markedView } from './passage-view.ts';
import { type Difference, editOf, variantOf, variantView } from './variant-view.ts';

interface Side {
  readonly passage: Passage;
  /** The index of the line that has the quoted text, or -1 if nothing is quoted. */
  readonly marked: number;
}

export interface LessonPair {
  readonly spec: Side;
  readonly code: Side;
  /**
   * The configuration that shows what happens without the rule, and the edit that it needs for
   * that.
   */
  readonly config: string | undefined;
  readonly patches: readonly Patch[];
  /** What is checked while the switch is off. */
  readonly variant: readonly Difference[];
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
  const functions =
    func === undefined
      ? [taggedFunctionOf(module, name, texts)]
      : [...texts.keys()]
          .filter((path) => `/${path}`.endsWith(`/${file}`))
          .map((path) => functionOf(func, path, texts));
  const [code] = functions.flatMap((passage) => sideOf(passage, line) ?? []);
  if (!spec || !code || (config && !configs.some((each) => each.name === config))) return undefined;
  if (instead === undefined)
    return { spec, code, config, patches: [], variant: variantOf(config ?? '', texts, configs) };
  if (guard === undefined) return undefined;
  const text = texts.get(spec.passage.file) ?? '';
  const from = text.indexOf(guard, text.split('\n', spec.passage.line - 1).join('\n').length);
  return {
    spec,
    code,
    config,
    patches: [{ file: spec.passage.file, from, to: from + guard.length, text: instead }],
    variant: [editOf(spec.passage, guard, instead)],
  };
}

function sideOf(passage: Passage | undefined, quoted: string | undefined): Side | undefined {
  const marked = passage?.lines.findIndex(({ text }) => quoted && text.includes(quoted)) ?? -1;
  return passage && (quoted === undefined || marked >= 0) ? { passage, marked } : undefined;
}

export function pairView(pair: LessonPair | undefined, comment: string): Markup {
  if (pair === undefined)
    return markup`<p class="banner lost">This does not match the sources: <code>${comment}</code></p>`;
  const { spec, code, config, patches, variant } = pair;
  const how = patches[0]
    ? markup`with <code>${patches[0].text}</code> in its place`
    : 'a variant that lacks it';
  return markup`<figure class="pair${config && ' switches'}${patches.length > 0 && ' edits'}"><div class="twice">${markedView(spec.passage, spec.marked)}${markedView(code.passage, code.marked)}</div>${
    config &&
    markup`<div class="rule"><label><input type="checkbox" role="switch" value="${config}" data-patches="${JSON.stringify(patches)}" autocomplete="off" checked disabled><span>This rule</span><span>Switch it off, and the model checker runs ${how}.</span></label>${variantView(variant)}<div class="checks"></div></div>`
  }</figure>`;
}
