/**
 * Builds the error for a mapping by name that cannot be bound. The message has three parts: all
 * problems, remarks on the variables that match no field, and the options of `mapByName` that would
 * solve the problems, ready to paste.
 */
import type { Envelope } from '../../../../impl/protocol.ts';
import type { Spec } from '../../../tla/spec.ts';
import type { ByName, Mapping } from '../../model/mapping.ts';
import type { Scope } from '../../model/model.ts';
import { meantBy } from '../../model/validation/rule.ts';
import { describeVariables, keyText, linkText, networkText } from '../following/proposal.ts';
import { sampleStates } from '../following/samples.ts';
import type { Origins, Problem } from '../following/variable-origins.ts';
import { UnmatchedError } from '../named-variables.ts';
import { translationText } from './translation.ts';
import { doubtAbout, type Survey, surveyVariables } from './variable-kinds.ts';

interface Refused {
  readonly spec: Spec;
  readonly mapping: Mapping;
  readonly scope: Scope;
  /** Examples of the code's messages, by their type. */
  readonly messages: ReadonlyMap<string, readonly Envelope[]>;
}

export function refusal(refused: Refused, origins: Origins): UnmatchedError {
  const texts = [...new Set(origins.problems.map(({ text }) => text))];
  return new UnmatchedError(
    [
      `the variables of ${refused.mapping.module} cannot be mapped by name:`,
      ...texts.map((text) => `- ${text}`),
      ...adviceLines(refused, origins),
    ].join('\n'),
    origins.problems.flatMap(({ withoutField }) => withoutField ?? []),
  );
}

/**
 * A problem may have two solutions, to hide a name or to translate a message. No proposal hides all
 * types of message or all senders, because the network would then be compared with nothing.
 */
function withOneSolution(
  { spec, mapping, messages }: Refused,
  problems: readonly Problem[],
): readonly Problem[] {
  const hidden = [
    ...(mapping.byName?.hidden ?? []),
    ...problems.flatMap(({ hides }) => hides ?? []),
  ];
  const envelopeNames = [...messages.values()].flat().map(({ type, source }) => [type, source]);
  const hidesAll = envelopeNames.every((names) => names.some((name) => hidden.includes(name)));
  return problems.map(({ hides, renames, ...rest }) =>
    hides === undefined ||
    (hidesAll && envelopeNames.flat().includes(hides) && !spec.variables.includes(hides))
      ? { ...rest, ...(renames && { renames }) }
      : { ...rest, hides },
  );
}

function adviceLines(refused: Refused, { origins, unused, ...found }: Origins): readonly string[] {
  const problems = withOneSolution(refused, found.problems);
  const { spec, mapping, messages } = refused;
  const { byName = {} } = mapping;
  // These are whole variables, fields such as `Vote.mlog`, and types of messages.
  const hideable = [...new Set(problems.flatMap((problem) => problem.hides ?? []))];
  const unmatched = hideable.filter((name) => spec.variables.includes(name));
  const advice = unmatched.length === 0 ? undefined : variableAdvice(refused, unmatched, unused);
  // Hiding a whole variable is proposed only if nothing suggests that the code has that variable.
  const newlyHidden = hideable.filter(
    (name) => !unmatched.includes(name) || advice?.hidden.includes(name),
  );
  const renamed = problems.flatMap((problem) => problem.renames ?? []);
  const network = advice?.network ?? translationText(byName, renamed, [...messages.keys()]);
  // An unmatched variable has the origin `hidden` too.
  const comparesNothing = network === undefined && origins.every(({ kind }) => kind === 'hidden');
  const proposal = comparesNothing
    ? []
    : proposalLines(byName, network, newlyHidden, advice?.doubtful ?? []);
  const lines = [...(advice?.lines ?? []), ...proposal];
  if (advice?.link !== undefined)
    lines.push('A queue needs ordered links, so add to `replay`:', `  ${advice.link},`);
  return lines;
}

/**
 * The options to paste. A model that has other options already gets only the new ones. Options that
 * left out the `doubtful` variables would be refused again, so those are listed with a mark.
 */
function proposalLines(
  byName: ByName,
  network: string | undefined,
  newlyHidden: readonly string[],
  doubtful: readonly string[],
): readonly string[] {
  if (network === undefined && newlyHidden.length === 0) return [];
  const hidesMore = newlyHidden.length + doubtful.length > 0;
  const hidden = [
    ...[...(byName.hidden ?? []), ...newlyHidden].map((name) => `'${name}'`),
    ...doubtful.map((name) => `'${name}' /* to decide */`),
  ];
  const options = [
    ...(network === undefined ? [] : [`network: ${network}`]),
    ...(hidesMore ? [`hidden: [${hidden.join(', ')}]`] : []),
  ].join(', ');
  const warning = hidesMore
    ? 'Hide only what the code does not have, because nothing hidden is compared. '
    : '';
  const hasOtherOptions = Object.keys(byName).some((key) => key !== 'hidden');
  return hasOtherOptions
    ? [`${warning}Write in \`mapByName\`:`, `  ${options},`]
    : [`${warning}Give the model:`, `  mapping: mapByName({ ${options} }),`];
}

interface VariableAdvice {
  readonly lines: readonly string[];
  /** The variables that can be hidden without a doubt. */
  readonly hidden: readonly string[];
  /** The variables that the code may have in another form. */
  readonly doubtful: readonly string[];
  /** The source text of the option `network`. */
  readonly network: string | undefined;
  /** The source text of the `options` that make links ordered. */
  readonly link: string | undefined;
}

/** `unmatched` are the variables without a field, and `unused` the fields without a variable. */
function variableAdvice(
  { spec, mapping, scope, messages }: Refused,
  unmatched: readonly string[],
  unused: readonly string[],
): VariableAdvice {
  const survey = surveyVariables(spec);
  const shapes = new Map([...survey.network].filter(([name]) => unmatched.includes(name)));
  const variables = describeVariables(spec, shapes, sampleStates(spec));
  const needsNetwork = variables.length > 0 && mapping.byName?.network === undefined;
  const network = needsNetwork ? networkText(variables, messages) : undefined;
  const undecided = variables.map(({ name }) => `${keyText(name)}: [] /* to decide */`).join(', ');
  // An unused field is listed with its nodes, as in `seat (b1, b2)`.
  const fields = unused
    .map((text) => text.split(' ')[0] as string)
    .filter((field) => field !== 'self');
  const doubtOf = (name: string): string | undefined => {
    if (!shapes.has(name)) return doubtOfHiding(spec, survey, name, fields);
    if (network !== undefined) return undefined;
    return `${name} holds messages. Say in \`network\` which types of the code it holds.`;
  };
  const isLossy = scope.faults.includes('loss');
  return {
    lines: [
      `Fields without a variable: ${unused.join(', ') || 'none'}.`,
      'Rename one side, or compute a variable with `mapByName({ variables: { name: (world) => value } })`.',
      ...unmatched.flatMap((name) => doubtOf(name) ?? []),
    ],
    hidden: unmatched.filter((name) => !shapes.has(name) && doubtOf(name) === undefined),
    doubtful: unmatched.filter((name) => !shapes.has(name) && doubtOf(name) !== undefined),
    network: needsNetwork ? (network ?? `{ ${undecided} }`) : undefined,
    link: scope.options.link ? undefined : linkText(variables, isLossy),
  };
}

/**
 * A reason not to hide this variable, because the code may have it in another form. `fields` are
 * the code's fields without a variable.
 */
function doubtOfHiding(
  spec: Spec,
  { kinds, guarding }: Survey,
  name: string,
  fields: readonly string[],
): string | undefined {
  const kind = kinds[spec.variables.indexOf(name)];
  if (kind === 'slots' || kind === 'shared') return doubtAbout(name, kind);
  if (fields.length === 0) return undefined;
  const words = name.split(/_|(?=[A-Z])/).map((word) => word.toLowerCase());
  const near = meantBy(name, fields) ?? fields.find((field) => words.includes(field));
  if (near !== undefined) return `${name} may be the field ${near}. Hide it only if it is not.`;
  if (kind === 'history' || kind === 'output') return doubtAbout(name, kind);
  const reason = guarding.has(name) ? `Guards depend on ${name}, so it` : name;
  return `${reason} may be one of these fields. Hide it only if it is not.`;
}
