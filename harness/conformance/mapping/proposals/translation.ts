/** Writes the functions of `network` that give fields of the code the specification's names. */
import type { ByName, MessageForm } from '../../model/mapping.ts';
import { keyText } from '../following/proposal.ts';
import type { Problem } from '../following/variable-origins.ts';

type Renaming = NonNullable<Problem['renames']>;

/**
 * The value of `network` as source text. `types` are those that the code sends. Undefined if
 * nothing is renamed, or if the model has functions, whose text cannot be repeated.
 */
export function translationText(
  { network = 'messages' }: ByName,
  renamings: readonly Renaming[],
  types: readonly string[],
): string | undefined {
  const forms: [string, MessageForm | undefined][] =
    typeof network === 'string' ? [[network, undefined]] : Object.entries(network);
  const fields = forms.map(([variable, form]) => {
    if (form !== undefined && typeof form !== 'string' && !Array.isArray(form)) return undefined;
    const chosen: readonly string[] | undefined = form === undefined ? undefined : [form].flat();
    const ofVariable = renamings.filter((renaming) => renaming.variable === variable);
    if (ofVariable.length === 0) return `${keyText(variable)}: ${JSON.stringify(form)}`;
    const record = recordText(ofVariable, chosen ?? types);
    const result = chosen === undefined ? record : `${typeTest(chosen)} ? ${record} : undefined`;
    return `${keyText(variable)}: (m) => (${result})`;
  });
  if (renamings.length === 0 || fields.includes(undefined)) return undefined;
  return `{ ${fields.join(', ')} }`;
}

/** A renaming applies only to the types for which the values have shown it. */
function recordText(renamings: readonly Renaming[], types: readonly string[]): string {
  const typesOf = new Map<string, Set<string>>();
  for (const { field, source, type } of renamings) {
    const text = `${keyText(field)}: m.${source}`;
    typesOf.set(text, (typesOf.get(text) ?? new Set<string>()).add(type));
  }
  const parts = [...typesOf].map(([text, shown]) =>
    types.every((type) => shown.has(type))
      ? text
      : `...(${typeTest([...shown])} ? { ${text} } : {})`,
  );
  return `{ ...m, ${parts.join(', ')} }`;
}

function typeTest(types: readonly string[]): string {
  return types.map((type) => `m.type === '${type}'`).join(' || ');
}
