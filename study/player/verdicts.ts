/**
 * The harness's findings as the verdicts and lamps of a frame. The page adds only the words that a
 * README has for a property.
 */
import { foundLines } from '../../harness/conformance/explain/explain.ts';
import { functionFinder } from '../../harness/conformance/explain/function-of-action.ts';
import { sentence as fullSentence } from '../../harness/conformance/lib/text.ts';
import { summaryOf } from '../../harness/conformance/mapping/finding.ts';
import { furtherSessions } from '../../harness/conformance/mapping/further-mappings.ts';
import { hasSpecification } from '../../harness/conformance/model/no-specification.ts';
import type { Violation } from '../../harness/tla/explore/violation.ts';
import type { Falsehood, Spec, State } from '../../harness/tla/spec.ts';
import type { PropertyText } from './data.ts';
import { falseInvariants, type Located } from './observe.ts';
import type { FalsePlace, Lamp, Verdict } from './playback.ts';
import type { Play } from './player.ts';
import { sentence, type Words } from './words.ts';

export function wordsOfProperty(
  name: string,
  spec: Pick<Spec, 'module'>,
  properties: readonly PropertyText[],
): string {
  const fits = ({ names, module = spec.module }: PropertyText): boolean =>
    names.includes(name) && module === spec.module;
  const words = properties.find(fits)?.words ?? '';
  // That label orders the README's table, and is not part of the property.
  return words.replace(/^Textbook version: (.*)/s, (_, rest: string) => sentence(rest));
}

function promiseOf(name: string, spec: Spec, properties: readonly PropertyText[]): Words {
  const promise = wordsOfProperty(name, spec, properties).replace(/[`*]/g, '');
  return promise === '' ? [] : [`It says: “${promise}”`];
}

/**
 * A model's own messages are written for its author, and may quote JSON. A frame has the picture
 * and the history in place of that data, so its verdict ends before the data.
 */
export function verdictOf(located: Located, play: Play): Verdict {
  const { title, lines = [], ...verdict } = wholeVerdictOf(located, play);
  const start = title.search(json);
  const clauses = title.slice(0, start).replace(/[:;,][^:;,]*$/, '');
  return {
    ...verdict,
    title: start < 0 ? title : fullSentence(clauses.trim()),
    lines: lines.some((line) => json.test(line)) ? [] : lines,
  };
}

const json = /\[*\{"[^"]*":|\[object /;

/** With all that the terminal says about the finding. */
export function wholeVerdictOf({ kind, found }: Located, { data, model, session }: Play): Verdict {
  // Only the page compares a bug's answers and costs with those of the correct code.
  if (found.kind === 'scenario') return { kind, title: `${found.message}.`, words: [] };
  const own = (found.further && furtherSessions(session, model)[found.further.index]) ?? session;
  const files = data.texts.filter(([path]) => path.endsWith('.ts'));
  const functionOf = functionFinder(() => files.map(([path, text]) => ({ path, text })), own);
  const falsehood = 'falsehood' in found ? found.falsehood : undefined;
  return {
    kind,
    title: fullSentence(summaryOf(found)),
    words: found.kind === 'invariant' ? promiseOf(found.name, own.spec, data.properties) : [],
    lines: textLines(foundLines(own, found, functionOf)),
    ...(falsehood && { at: placeOf(falsehood, found.name) }),
  };
}

/** A stack trace also has frames of the page's own script, which mean nothing to a reader. */
export function textLines(lines: readonly string[]): readonly string[] {
  return lines.filter((line) => !/^\s*(at .*|\S*@)(blob:|\S*study\.js:)/.test(line));
}

/** A violation that the model checker has found, or a step by hand. */
export function violationOf(
  { name, message }: Violation,
  spec: Spec,
  properties: readonly PropertyText[],
): Verdict {
  return {
    kind: 'invariant',
    title: fullSentence(message),
    words: promiseOf(name, spec, properties),
  };
}

function placeOf({ span, path }: Falsehood, action: string): FalsePlace {
  const { file, line, endLine } = span;
  const within = path[path.findIndex(({ name }) => name === action) + 1]?.name;
  return { file, line, endLine, ...(within === undefined ? {} : { within }) };
}

/** A lamp stays red from the step of its finding on. */
export function lampsAt(play: Play, index: number, state: State | undefined): readonly Lamp[] {
  const { model, session, findings, data } = play;
  const past = findings.filter((each) => each.index <= index);
  const has = (kind: Located['kind']): boolean => past.some((each) => each.kind === kind);
  const broken = new Set([
    ...past.flatMap(({ kind, found }) => (kind === 'invariant' ? found.name : [])),
    ...(past.length === 0 ? [] : falseInvariants(session.spec, state)),
  ]);
  const modules = [session, ...furtherSessions(session, model)].map(
    ({ mapping }) => mapping.module,
  );
  const conditions = [model.object && 'linearizable', model.condition?.name].filter(Boolean);
  const invariants = new Set([
    ...session.spec.invariants.filter((name) => name !== 'TypeOK'),
    ...broken,
  ]);
  const allowed = {
    name: 'Steps allowed',
    words: `Every step of the code is a step of ${modules.join(', ')}.`,
    isBroken: has('specification'),
  };
  return [
    ...(hasSpecification(model.replay) ? [allowed] : []),
    ...[...invariants].map((name) => ({
      name,
      words: wordsOfProperty(name, session.spec, data.properties),
      isBroken: broken.has(name),
    })),
    ...past
      .filter(({ kind }) => kind === 'code' || kind === 'cost')
      .map(({ kind, found }) => ({
        name: kind === 'cost' ? 'Cost' : 'Checks of the code',
        words: found.name,
        isBroken: true,
      })),
    {
      name: 'Clients',
      words: `Their guarantee: ${conditions.join('; ') || 'an answer to every call'}.`,
      isBroken: has('clients'),
    },
  ];
}
