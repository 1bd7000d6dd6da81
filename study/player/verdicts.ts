/** Findings in the page's words, and the properties of a run as lamps. */
import { type Finding, summaryOf } from '../../harness/conformance/explain/finding.ts';
import { furtherSessions } from '../../harness/conformance/mapping/further-mappings.ts';
import { showValue } from '../../harness/simulation/describe.ts';
import { orError } from '../../harness/tla/diagnostic.ts';
import type { Falsehood, Spec, State } from '../../harness/tla/spec.ts';
import type { PropertyText } from './data.ts';
import { contradiction } from './false-conjuncts.ts';
import type { Located } from './observe.ts';
import type { FalsePlace, Lamp, Verdict } from './playback.ts';
import type { Play } from './player.ts';
import { code, sentence, showAsked, value, type Words } from './words.ts';

const titles: Readonly<Record<Finding['kind'], string>> = {
  step: 'The specification refuses this step.',
  initial: 'The specification refuses the initial state.',
  invariant: 'A property is violated.',
  property: 'A property of the code is violated.',
  consistency: 'Clients see the bug.',
  condition: 'Clients see the bug.',
  settled: 'The run ends badly.',
  scenario: 'The scenario does not end as expected.',
  exception: 'The code throws an exception.',
};

export function wordsOfProperty(name: string, properties: readonly PropertyText[]): string {
  return properties.find(({ names }) => names.includes(name))?.words ?? '';
}

export function verdictOf({ kind, found }: Located, properties: readonly PropertyText[]): Verdict {
  const isUnmapped = found.kind === 'exception' && kind === 'specification';
  const title = isUnmapped ? 'The specification has no such state.' : titles[found.kind];
  const falsehood = 'falsehood' in found ? found.falsehood : undefined;
  const at = falsehood && { at: placeOf(falsehood, found.name) };
  if (found.kind === 'invariant')
    return { ...violationOf(found.name, falsehood, properties), ...at };
  if (falsehood !== undefined)
    return {
      kind,
      title,
      words: [code(found.name), ': ', ...contradiction(falsehood, found.name)],
      ...at,
    };
  // How the settling ended matters to a model's author only.
  const summary = summaryOf(found).replace(/ \(the system does not become quiescent: \w+\)$/, '');
  const words: Words = [`${sentence(summary)}.`];
  if (found.kind === 'condition') return { kind, title, words, details: found.words };
  if (found.kind !== 'consistency') return { kind, title, words };
  const stuck = found.history[found.verdict.stuck];
  if (stuck?.outcome !== 'ok') return { kind, title, words };
  const [input, output] = [value(showAsked(stuck.input)), value(showValue(stuck.output))];
  const why = [
    ` No order of the operations explains that ${stuck.process}'s `,
    input,
    ' returns ',
    output,
  ];
  return { kind, title, words: [...words, ...why] };
}

/** The violation of a property of the specification, in the README's words if it has them. */
export function violationOf(
  name: string,
  falsehood: Falsehood | undefined,
  properties: readonly PropertyText[],
): Verdict {
  const promise = wordsOfProperty(name, properties).replace(/[`*]/g, '');
  const why = falsehood === undefined ? [] : contradiction(falsehood, name);
  const words = promise === '' ? why : [`It says: “${promise}”`];
  return { kind: 'invariant', title: `${name} is violated.`, words };
}

export function placeOf({ span, path }: Falsehood, action: string): FalsePlace {
  const { file, line, endLine } = span;
  const within = path[path.findIndex(({ name }) => name === action) + 1]?.name;
  return { file, line, endLine, ...(within === undefined ? {} : { within }) };
}

/** The invariants that are false in a state. One that cannot be evaluated there counts as false. */
export function falseInvariants(spec: Spec, state: State | undefined): readonly string[] {
  if (state === undefined || orError(() => spec.violatedInvariant(state)) === undefined) return [];
  return spec.invariants.filter((name) => orError(() => spec.explainInvariant(name, state)));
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
  const ofCode = [
    ...(model.invariants ?? []),
    ...(model.stepProperties ?? []),
    ...(model.timed ?? []),
  ];
  const invariants = new Set([...session.spec.invariants, ...broken]);
  return [
    {
      name: 'Steps allowed',
      words: `Every step of the code is a step of ${modules.join(', ')}.`,
      isBroken: has('specification'),
    },
    ...[...invariants].map((name) => ({
      name,
      words: wordsOfProperty(name, data.properties),
      isBroken: broken.has(name),
    })),
    {
      name: 'Checks of the code',
      words: ['Nothing throws', ...ofCode.map(({ name }) => name)].join('; '),
      isBroken: has('code'),
    },
    {
      name: 'Clients',
      words: `What clients see is ${conditions.join(' and ') || 'an answer to every call'}.`,
      isBroken: has('clients'),
    },
  ];
}
