/** Finds the messages of the code that a model has not related to those of its specification. */
import type { Envelope } from '../../../../impl/protocol.ts';
import type { LoadedSpec } from '../../../tla/engine.ts';
import type { Spec } from '../../../tla/spec.ts';
import { show } from '../../../tla/values/print.ts';
import { ModelValue } from '../../../tla/values/value.ts';
import { meantBy } from '../../model/validation/rule.ts';
import { type Evidence, type FieldSource, fieldSources } from '../proposals/field-sources.ts';
import { choiceOf, type Entry } from './network.ts';
import type { Problem } from './variable-origins.ts';

/** `entries` are some messages of the specification. A type that they lack is not examined. */
export function messageProblems(
  { spec, network, conventions }: Omit<Evidence, 'messages'> & { readonly spec: Spec },
  message: Envelope,
  entries: readonly Entry[],
  messages: Evidence['messages'] = new Map(),
): readonly Problem[] {
  const { type } = message;
  const variables = network.variablesOf(message);
  if (variables.length === 0)
    return [{ text: `the code sends ${type}, which \`network\` puts in no variable`, hides: type }];
  return variables.flatMap((variable) => {
    const inVariable = entries.filter((entry) => entry.variable === variable);
    const ofSameType = inVariable
      .map((entry) => ({ entry, mismatches: network.mismatches(message, entry) }))
      .filter(({ mismatches }) => !mismatches.some(({ kind }) => kind === 'type'))
      .map(({ entry, mismatches }) => ({ entry, kinds: mismatches.map(({ kind }) => kind) }));
    const [first] = ofSameType;
    if (first !== undefined) {
      if (ofSameType.every(({ kinds }) => kinds.includes('form')))
        return [formProblem(message, first.entry)];
      const records = ofSameType.flatMap(({ entry, kinds }) =>
        kinds.includes('form') ? [] : entry,
      );
      return fieldSources({ network, conventions, messages }, message, records).map((source) =>
        fieldProblem(message, first.entry, source),
      );
    }
    // No sampled entry has this type. The samples may have missed it, so the type is reported only
    // if the specification does not mention it at all.
    const isByName = typeof choiceOf(variable.form) !== 'function';
    if (inVariable.length === 0 || !isByName || isMentioned(spec, type)) return [];
    const types = [...new Set(inVariable.flatMap((entry) => entry.type ?? []))];
    const near = meantBy(type, types);
    const hint = near === undefined ? ` (it has ${types.join(', ')})` : `; did you mean ${near}?`;
    const text = `the code sends ${type}, which is no type in ${variable.name}${hint}`;
    return [near === undefined ? { text, hides: type } : { text }];
  });
}

function formProblem(message: Envelope, { variable, message: value }: Entry): Problem {
  const payload = Object.keys(message).filter((name) => !['type', 'source', 'dest'].includes(name));
  const example = `\`network: { ${variable.name}: (m) => [${payload.map((name) => `m.${name}`).join(', ')}] }\``;
  const text = `${variable.name} holds values such as ${show(value)}, so ${message.type} needs a translation such as ${example}`;
  return { text };
}

/** Hiding is proposed only if no field of the message could hold the missing field. */
function fieldProblem(
  { type }: Envelope,
  entry: Entry,
  { field, candidates, source }: FieldSource,
): Problem {
  const variable = entry.variable.name;
  const lack = `${type} has no field ${field}, which it has in ${variable}`;
  if (source !== undefined) {
    const text = `${lack}; its values are those of ${source}, so a translation can add \`${field}: m.${source}\``;
    return { text, renames: { variable, type, field, source } };
  }
  if (candidates.length === 0)
    return {
      text: `${lack}, and none of its other fields has such values`,
      hides: `${entry.type ?? variable}.${field}`,
    };
  const text = `${lack}; the values do not show whether it is ${candidates.map((name) => `m.${name}`).join(' or ')}, or a field that the code lacks. Add it in a translation, as in \`network: { ${variable}: (m) => ({ ...m, ${field}: ... }) }\``;
  return { text };
}

function isMentioned(spec: Spec, type: string): boolean {
  const { texts } = (spec as LoadedSpec).specification;
  const isString = [...texts.values()].some((text) => text.includes(JSON.stringify(type)));
  return isString || spec.toValue(type) instanceof ModelValue;
}
