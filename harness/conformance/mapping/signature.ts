/**
 * Checks a mapping's variables and declared actions against the specification before anything runs.
 * Otherwise a wrong name would be found only when a random run first used it.
 */
import type { World } from '../../simulation/world.ts';
import type { Spec } from '../../tla/spec.ts';
import type { Span } from '../../tla/syntax/ast.ts';
import type { Mapping } from '../model/mapping.ts';
import { abstractionOf, MappingError, nameOf } from './dictionary.ts';

/** Throws a MappingError that lists every mismatch, with the locations on both sides. */
export function checkSignature(spec: Spec, mapping: Mapping, world: World): void {
  const mismatches = [
    ...variableMismatches(spec, mapping, world),
    ...actionMismatches(spec, mapping),
  ];
  if (mismatches.length > 0)
    throw new MappingError(
      `${nameOf(mapping)} does not match the specification: ${mismatches.join('; ')}`,
    );
}

function variableMismatches(spec: Spec, mapping: Mapping, world: World): readonly string[] {
  const given = Object.keys(abstractionOf(mapping, world));
  const { hidden = [], vocabulary = { variables: [] } } = mapping;
  const missing = spec.variables.filter((name) => !given.includes(name) && !hidden.includes(name));
  const unknown = new Set(
    [...given, ...hidden, ...vocabulary.variables].filter((name) => !spec.variables.includes(name)),
  );
  const both = hidden.filter((name) => given.includes(name));
  return [
    ...missing.map((name) => {
      const declared = spec.spanOfVariable(name);
      const where = declared === undefined ? '' : `, declared at ${placeOf(declared)},`;
      return `variable ${name} of ${spec.module}${where} is missing from the abstraction`;
    }),
    ...[...unknown].map(
      (name) =>
        `${name} in the abstraction is not a variable of ${spec.module}, which has ${spec.variables.join(', ')}`,
    ),
    ...both.map((name) => `${name} is both hidden and in the abstraction`),
    ...(hidden.length > 0 && given.length === 0
      ? ['it hides every variable, so no state of the code would be compared']
      : []),
  ];
}

/**
 * Checks the declared actions. Two kinds may be missing: those of a module that a more abstract
 * spec does not include (refine may use one), and those that the configuration disables
 * (`Retire <- Never`).
 */
function actionMismatches(spec: Spec, { module, vocabulary }: Mapping): readonly string[] {
  return Object.entries(vocabulary?.actions ?? {}).flatMap(([name, parameters]) => {
    const action = spec.actions.get(name);
    if (action === undefined) {
      if (!spec.modules.includes(module) || spec.isDefined(name)) return [];
      return [`it names ${name}, which is not an action of ${spec.module}; ${actionsOf(spec)}`];
    }
    if (action.parameters.length === parameters.length) return [];
    const wanted = `${name}(${action.parameters.join(', ')}) at ${placeOf(action.span)}`;
    return [
      `it has ${name}(${parameters.join(', ')}), but ${wanted} takes ${action.parameters.length}`,
    ];
  });
}

function actionsOf(spec: Spec): string {
  return `it has ${[...spec.actions.keys()].join(', ')}`;
}

function placeOf({ file, line, column }: Span): string {
  return `${file}:${line}:${column}`;
}
