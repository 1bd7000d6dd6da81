/**
 * Prints values as TLA+ text for a generated module. A model value can be named there only through
 * a constant. Missing constants are declared, and the generated configuration binds them to their
 * model values.
 */
import type { Entity } from '../../tla/semantics/scope.ts';
import type { Specification } from '../../tla/specification.ts';
import { quote } from '../../tla/values/print.ts';
import {
  argumentAt,
  type Func,
  imagesOf,
  type ModelValue,
  type Rec,
  Tag,
  type Value,
} from '../../tla/values/value.ts';

export interface ValueTexts {
  textOf(value: Value): string;
  /** Constants to be declared, each with the name of its model value. */
  readonly declared: ReadonlyMap<string, string>;
}

export function valueTexts({ resolved }: Specification): ValueTexts {
  const declared = new Map<string, string>();
  const nameOf = ({ name }: ModelValue): string => {
    if (isModelValue(resolved.scope.find(name), name)) return name;
    const own = `Trace_${name}`;
    declared.set(own, name);
    return own;
  };
  const textOf = (value: Value): string => {
    if (typeof value === 'number') return value < 0 ? `(${value})` : String(value);
    if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
    switch (value.tag) {
      case Tag.str:
        return quote(value.text);
      case Tag.model:
        return nameOf(value);
      case Tag.set:
        return `{${value.items.map(textOf).join(', ')}}`;
      case Tag.tuple:
        return `<<${value.items.map(textOf).join(', ')}>>`;
      case Tag.record: {
        const { names } = value.shape;
        if (names.length === 0 || !names.every(({ text }) => isField(text)))
          return pairsText(value);
        const fields = names.map(
          ({ text }, i) => `${text} |-> ${textOf(value.values[i] as Value)}`,
        );
        return `[${fields.join(', ')}]`;
      }
      case Tag.func:
        return pairsText(value);
      case Tag.lazySet:
      case Tag.lazyFunction:
        return textOf(value.force());
    }
  };
  const pairsText = (f: Rec | Func): string => {
    const pairs = imagesOf(f).map((image, i) => `${textOf(argumentAt(f, i))} :> ${textOf(image)}`);
    return pairs.length === 0 ? '<<>>' : `(${pairs.join(' @@ ')})`;
  };
  return { textOf, declared };
}

/** Field names must be identifiers, which cannot start with WF_ or SF_. */
function isField(name: string): boolean {
  return /^(?!(?:WF|SF)_)\w*[A-Za-z]\w*$/.test(name);
}

/** Whether the entity is a constant bound to the model value of this name. */
function isModelValue(entity: Entity | undefined, name: string): boolean {
  if (entity?.kind !== 'constant') return false;
  const { value } = entity;
  return typeof value === 'object' && value.tag === Tag.model && value.name === name;
}
