/** Findings in the page's words, and the properties of a run as lamps. */
import { type Finding, summaryOf } from '../../harness/conformance/mapping/finding.ts';
import { furtherSessions } from '../../harness/conformance/mapping/further-mappings.ts';
import { hasSpecification } from '../../harness/conformance/model/no-specification.ts';
import type { Falsehood, State } from '../../harness/tla/spec.ts';
import type { PropertyText } from './data.ts';
import { contradiction } from './false-conjuncts.ts';
import { historyOf, operationText, outputText } from './history.ts';
import { falseInvariants, type Located } from './observe.ts';
import type { FalsePlace, Lamp, Verdict } from './playback.ts';
import type { Play } from './player.ts';
import { code, sentence, value, type Words } from './words.ts';

const titles: Readonly<Record<Finding['kind'], string>> = {
  step: 'The specification refuses this step.',
  initial: 'The specification refuses the initial state.',
  invariant: 'A property is violated.',
  property: 'A requirement on the code is violated.',
  consistency: 'Clients see the bug.',
  condition: 'Clients see the bug.',
  settled: 'The system does not recover.',
  scenario: 'A client sees the bug.',
  exception: 'The code throws an exception.',
};

export function wordsOfProperty(name: string, properties: readonly PropertyText[]): string {
  const words = properties.find(({ names }) => names.includes(name))?.words ?? '';
  // That label orders the README's table, and is not part of the property.
  return words.replace(/^Textbook version: (.*)/s, (_, rest: string) => sentence(rest));
}

export function verdictOf({ kind, found }: Located, play: Play): Verdict {
  const { data, model } = play;
  if (kind === 'cost' && 'message' in found) return { kind, title: `${found.message}.`, words: [] };
  const isUnmapped = found.kind === 'exception' && kind === 'specification';
  const title = isUnmapped ? 'The specification has no such state.' : titleOf(found, play);
  const falsehood = 'falsehood' in found ? found.falsehood : undefined;
  const at = falsehood && { at: placeOf(falsehood, found.name) };
  if (found.kind === 'invariant')
    return { ...violationOf(found.name, falsehood, data.properties), ...at };
  if (found.kind === 'step' && found.nearest?.losesState)
    return { kind, title, words: [`${sentence(found.nearest.summary)}.`] };
  if (falsehood !== undefined)
    return {
      kind,
      title,
      words: [code(found.name), ': ', ...contradiction(falsehood, found.name)],
      ...at,
    };
  return { kind, title, words: wordsOf(found, model) };
}

/** A condition may be about more than answers, such as the load on a server. */
function titleOf({ kind }: Finding, { run, counterpart, model }: Play): string {
  const [faulty, correct] = [run, counterpart?.run].map(
    (each) => each && String(historyOf(each.world, model.lesson).map(({ outcome }) => outcome)),
  );
  const isUnseen =
    faulty === correct || run.world.history.every(({ outcome }) => outcome?.type !== 'ok');
  return kind === 'condition' && isUnseen ? 'A guarantee is broken.' : titles[kind];
}

/**
 * A check's message is written for the model's author. Its first sentence is shown, unless it
 * contains data.
 */
function readable(message: string): string | undefined {
  const [first = ''] = message.split(/\n\n|\n(?= )|\.\s/);
  return /[{}[\]]/.test(first) ? undefined : first.replace(/\s+/g, ' ').replace(/[.:]$/, '');
}

function wordsOf(found: Finding, { lesson }: Play['model']): Words {
  switch (found.kind) {
    case 'property':
      return [`It says: “${sentence(found.name)}.”`];
    case 'scenario':
      return [`${found.message}.`];
    case 'condition': {
      // Some checkers begin with the names and definitions of the guarantee and the anomaly.
      const text = readable(found.words);
      const why =
        text && found.broken.startsWith(text.replace(/:.*/, '')) ? text.split(': ').at(-1) : text;
      return [`The guarantee “${found.broken}” is broken${why ? `: ${why}` : ''}.`];
    }
    case 'settled': {
      const why = readable(
        found.message.replace(/(: \w+(Prop|Inv))?( \(the system does not .*)?$/, ''),
      );
      return [`After the faults have stopped, ${why ?? 'its state stays wrong'}.`];
    }
    case 'consistency': {
      const stuck = found.history[found.verdict.stuck];
      if (stuck?.outcome !== 'ok') return ['Their history is not linearizable.'];
      // A client's name gains a prime with each call whose outcome is unknown.
      const client = String(stuck.process).replace(/'+$/, '');
      const why = `no order of the operations explains why ${client}'s `;
      const operation = value(operationText(stuck.input, lesson));
      const result = value(outputText(stuck.input, stuck.output, lesson));
      return [`Their history is not linearizable: ${why}`, operation, ' returns ', result, '.'];
    }
    default: {
      // A reader who edits the code needs the whole message of its exception.
      const isOwn = found.kind === 'exception' && found.thrower === 'implementation';
      const text = isOwn
        ? summaryOf(found)
            .replace(/^.*ProgramError: (\S+): (the program threw )?/, 'on $1: ')
            .replace(/ at mutant\/node\.ts\S*|mutant\//g, '')
        : readable(summaryOf(found));
      return text === undefined ? [] : [`${sentence(text)}.`];
    }
  }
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
      words: wordsOfProperty(name, data.properties),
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
