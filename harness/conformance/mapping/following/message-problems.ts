/** Finds the messages of the code that a model has not related to those of its specification. */
import type { Envelope } from '../../../../impl/protocol.ts';
import type { LoadedSpec } from '../../../tla/engine.ts';
import type { Spec } from '../../../tla/spec.ts';
import { show } from '../../../tla/values/print.ts';
import { ModelValue } from '../../../tla/values/value.ts';
import { meantBy } from '../../model/validation/rule.ts';
import { fieldsOf } from '../network-shape.ts';
import { choiceOf, type Entry, type Mismatch, type Network } from './network.ts';
import type { Problem } from './variable-origins.ts';

/** `entries` are some messages of the specification. A type that they lack is not examined. */
export function messageProblems(
  { spec, network }: { readonly spec: Spec; readonly network: Network },
  message: Envelope,
  entries: readonly Entry[],
): readonly Problem[] {
  const { type } = message;
  const variables = network.variablesOf(message);
  if (variables.length === 0)
    return [{ text: `the code sends ${type}, which \`network\` puts in no variable`, hides: type }];
  return variables.flatMap((variable) => {
    const own = entries.filter((entry) => entry.variable === variable);
    const alike = own
      .map((entry) => ({ entry, mismatches: network.mismatches(message, entry) }))
      .filter(({ mismatches }) => !mismatches.some(({ kind }) => kind === 'type'))
      .map(({ entry, mismatches }) => formProblems(message, entry, mismatches));
    if (alike.length > 0) return alike.sort((a, b) => a.length - b.length)[0] ?? [];
    const isByName = typeof choiceOf(variable.form) !== 'function';
    if (own.length === 0 || !isByName || isMentioned(spec, type)) return [];
    const types = [...new Set(own.flatMap((entry) => entry.type ?? []))];
    const near = meantBy(type, types);
    const hint = near === undefined ? ` (it has ${types.join(', ')})` : `; did you mean ${near}?`;
    return [
      { text: `the code sends ${type}, which is no type in ${variable.name}${hint}`, hides: type },
    ];
  });
}

function formProblems(
  message: Envelope,
  { variable, type, message: value }: Entry,
  mismatches: readonly Mismatch[],
): readonly Problem[] {
  const free = Object.keys(message).filter((name) => !fieldsOf(value)?.has(name));
  return mismatches.flatMap(({ kind, field }): Problem[] => {
    const translate = (result: string): string =>
      `\`network: { ${variable.name}: (m) => ${result} }\``;
    if (kind === 'form') {
      const payload = free.filter((name) => !['type', 'source', 'dest'].includes(name));
      const example = translate(`[${payload.map((name) => `m.${name}`).join(', ')}]`);
      const text = `${variable.name} holds values such as ${show(value)}, so ${message.type} needs a translation such as ${example}`;
      return [{ text }];
    }
    if (kind !== 'missing') return [];
    const near = meantBy(field, free);
    const example = translate(`({ ...m, ${field}: m.${near ?? 'source'} })`);
    const hint = near === undefined ? '' : `; did you mean ${near}?`;
    const text = `${message.type} has no field ${field}, which it has in ${variable.name}${hint} (a translation can add it, as in ${example})`;
    return [{ text, hides: `${type ?? variable.name}.${field}` }];
  });
}

function isMentioned(spec: Spec, type: string): boolean {
  const { texts } = (spec as LoadedSpec).specification;
  const isString = [...texts.values()].some((text) => text.includes(JSON.stringify(type)));
  return isString || spec.toValue(type) instanceof ModelValue;
}
