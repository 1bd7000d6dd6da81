/** Parts of a configuration that have no effect, or less effect than they seem to have. */
import type { Diagnostic } from '../diagnostic.ts';
import { definitionLevel } from '../semantics/levels.ts';
import type { ResolvedModule } from '../semantics/unfolding.ts';
import type { Identifier } from '../syntax/ast.ts';
import type { Config } from './config.ts';
import { isInitialPredicate } from './initial-predicates.ts';

/** `CONSTRAINT TRUE` has no effect: TLC reads the word as a value and skips it. */
export function withoutTrue(config: Config): Config {
  const effective = (names: readonly Identifier[]): readonly Identifier[] =>
    names.filter(({ name }) => name !== 'TRUE');
  return {
    ...config,
    invariants: effective(config.invariants),
    constraints: effective(config.constraints),
    actionConstraints: effective(config.actionConstraints),
    properties: effective(config.properties),
  };
}

export function remarksOn({ semicolon, emptySections = [] }: Config): readonly string[] {
  const remarks = emptySections.map(
    ({ name, span }) => `${name} in line ${span.line} is followed by no name, so it has no effect`,
  );
  if (semicolon !== undefined)
    remarks.push(
      `TLC reads the configuration only up to the ; in line ${semicolon.line}: leave it out`,
    );
  return remarks;
}

/**
 * The state predicates under PROPERTY that were probably meant as invariants. As temporal formulas,
 * they mean "at first".
 */
export function predicatesAsProperties(
  { properties, init }: Config,
  { scope, definitions }: ResolvedModule,
): readonly Identifier[] {
  return properties.filter(({ name }) => {
    const entity = scope.find(name);
    if (entity?.kind !== 'definitionEntity') return false;
    const { definition } = entity;
    return (
      definitionLevel(definition) === 1 && !isInitialPredicate(definition, definitions, init?.name)
    );
  });
}

export function initialOnlyWarning(name: string): { message: string; hint: string } {
  const message = `PROPERTY ${name} is a state predicate, so only the initial states are checked`;
  return { message, hint: `to check all states, write INVARIANT ${name}` };
}

export function initialOnlyProperties(config: Config, resolved: ResolvedModule): Diagnostic[] {
  return predicatesAsProperties(config, resolved).map(({ name, span }) => ({
    code: 'CFG501',
    span,
    ...initialOnlyWarning(name),
  }));
}
