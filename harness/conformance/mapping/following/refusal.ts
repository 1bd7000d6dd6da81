/** Refuses a mapping by name with all its problems, and with the line that would solve them. */
import type { Envelope } from '../../../../impl/protocol.ts';
import type { Spec } from '../../../tla/spec.ts';
import type { Mapping } from '../../model/mapping.ts';
import type { Scope } from '../../model/model.ts';
import { MappingError } from '../dictionary.ts';
import { proposeNetwork } from '../network-shape.ts';
import { describeVariables, linkText, networkText } from './proposal.ts';
import { sampleStates } from './samples.ts';
import type { Origins } from './variable-origins.ts';

interface Refused {
  readonly spec: Spec;
  readonly mapping: Mapping;
  readonly scope: Scope;
  readonly messages: ReadonlyMap<string, readonly Envelope[]>;
}

export function refusal(refused: Refused, { problems, unused }: Origins): MappingError {
  const texts = [...new Set(problems.map(({ text }) => text))];
  const hides = [...new Set(problems.flatMap((problem) => problem.hides ?? []))];
  const lacksVariable = hides.some((name) =>
    refused.spec.variables.includes(name.split('.')[0] ?? ''),
  );
  return new MappingError(
    [
      `the variables of ${refused.mapping.module} cannot be mapped by name:`,
      ...texts.map((text) => `- ${text}`),
      ...(lacksVariable ? [`Fields without a variable: ${unused.join(', ') || 'none'}.`] : []),
      ...(hides.length === 0 ? [] : adviceLines(refused, hides)),
    ].join('\n'),
  );
}

function adviceLines(refused: Refused, hides: readonly string[]): readonly string[] {
  const { spec, mapping, scope, messages } = refused;
  const { network, hidden: listed = [] } = mapping.byName ?? {};
  const states = sampleStates(spec);
  const shapes = [...proposeNetwork(spec.variables, states)].filter(
    ([name]) => network === undefined && hides.includes(name),
  );
  const variables = describeVariables(spec, new Map(shapes), states);
  const hidden = [...listed, ...hides.filter((name) => !variables.some((v) => v.name === name))];
  const fields = [
    ...(variables.length > 0 ? [`network: ${networkText(variables, messages)}`] : []),
    ...(hidden.length > 0 ? [`hidden: [${hidden.map((name) => `'${name}'`).join(', ')}]`] : []),
  ];
  const link = scope.options.link ? undefined : linkText(variables, scope.faults.includes('loss'));
  const hasOthers = Object.keys(mapping.byName ?? {}).some((key) => key !== 'hidden');
  return [
    'Rename one side, or compute a variable with `mapByName({ variables: { name: (world) => value } })`.',
    `Hide only what the code does not have, because nothing hidden is compared. ${hasOthers ? 'Add to `mapByName`' : 'Give the model'}:`,
    hasOthers ? `  ${fields.join(', ')},` : `  mapping: mapByName({ ${fields.join(', ')} }),`,
    ...(link === undefined
      ? []
      : ['A queue needs ordered links, so add to `replay`:', `  ${link},`]),
  ];
}
