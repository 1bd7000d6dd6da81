/** What a specification and its configuration name, in the terms of the `Spec` interface. */

import { writesOf, writesOfAction } from './compile/reads.ts';
import { stepBranches } from './explore/action-restriction.ts';
import { otherConjuncts } from './extra-conjuncts.ts';
import type { Definition, Expr } from './semantics/ir.ts';
import { definitionLevel } from './semantics/levels.ts';
import type { ActionInfo, Spec } from './spec.ts';
import { callOf, type NamedFormula, type Specification } from './specification.ts';

interface Outline extends Pick<Spec, 'actions' | 'properties' | 'undecided' | 'stepsWriting'> {
  readonly definitions: ReadonlyMap<string, Definition>;
}

/** Stands for an initial predicate or a next-state relation that the configuration lacks. */
export const nothing: Expr = {
  kind: 'value',
  value: false,
  span: { file: '', line: 1, column: 1, endLine: 1, endColumn: 1 },
};

export function outlineOf(specification: Specification): Outline {
  const definitions = actionDefinitions(specification);
  return {
    definitions,
    actions: actionInfos(definitions),
    stepsWriting: writersByVariable(specification),
    properties: namesOf([...specification.initialProperties, ...specification.actionProperties]),
    undecided: undecided(specification),
  };
}

/** The definitions that contain a prime or UNCHANGED, by name. */
function actionDefinitions({ resolved }: Specification): ReadonlyMap<string, Definition> {
  const definitions = new Map<string, Definition>();
  for (const [name, entity] of resolved.scope.entries()) {
    if (entity.kind !== 'definitionEntity' || entity.definition.native !== undefined) continue;
    if (definitionLevel(entity.definition) === 2) definitions.set(name, entity.definition);
  }
  return definitions;
}

function actionInfos(
  definitions: ReadonlyMap<string, Definition>,
): ReadonlyMap<string, ActionInfo> {
  return new Map(
    [...definitions].map(([name, definition]) => {
      const { parameters, span } = definition;
      let written: readonly number[] | undefined;
      const writes = (): readonly number[] => {
        written ??= writesOfAction(definition);
        return written;
      };
      return [
        name,
        { name, parameters: parameters.map((parameter) => parameter.name), span, writes },
      ];
    }),
  );
}

function writersByVariable({ next }: Specification): Spec['stepsWriting'] {
  const writers = new Map<number, readonly string[]>();
  return (variable) => {
    let names = writers.get(variable);
    if (names === undefined) {
      const branches = next === undefined ? [] : stepBranches(next);
      const writing = branches.filter(({ expr }) => writesOf(expr).includes(variable));
      names = [...new Set(writing.map(({ label }) => label.name))];
      writers.set(variable, names);
    }
    return names;
  };
}

/** Throws TypeError if the module has no such definition. */
export function statePredicate({ module, resolved }: Specification, name: string): Expr {
  const entity = resolved.scope.find(name);
  const definition = entity?.kind === 'definitionEntity' ? entity.definition : undefined;
  if (definition?.parameters.length === 0 && definitionLevel(definition) === 1)
    return callOf(definition);
  throw new TypeError(`${module} has no state predicate ${name}`);
}

function undecided(specification: Specification): readonly string[] {
  const { liveness, postconditions, possible, periodic, fairness, texts } = specification;
  const statements = {
    PROPERTY: liveness,
    POSTCONDITION: postconditions,
    _POSSIBLE: possible,
    _PERIODIC: periodic === undefined ? [] : [periodic],
  };
  return [
    ...Object.entries(statements).flatMap(([keyword, formulas]) =>
      namesOf(formulas).map((name) => `${keyword} ${name}`),
    ),
    ...otherConjuncts(fairness, texts).map((text) => `${text} in SPECIFICATION`),
  ];
}

function namesOf(formulas: readonly NamedFormula[]): readonly string[] {
  return [...new Set(formulas.map(({ name }) => name))];
}
