/**
 * Decides whether a refused step has only outgrown a bound that keeps model checking finite. A
 * range or a guard can also be a rule of the protocol, so in case of doubt the model must say which
 * it is.
 */
import { orError } from '../../../tla/diagnostic.ts';
import type { ModelBound } from '../../../tla/open-relation.ts';
import type { Spec, State } from '../../../tla/spec.ts';
import { type Correspondence, isNamedBy } from './correspondence.ts';
import type { StepGoal } from './step-goal.ts';
import { explanationWith, type Starts } from './step-search.ts';

export interface Outgrown {
  readonly text: string;
  /** Set if the bound may be a rule of the protocol: what the model should say about it. */
  readonly question?: string;
}

/** The bound of Next without which the step would be allowed, if any. */
export function outgrownBound(
  correspondence: Correspondence,
  starts: Starts,
  goal: StepGoal,
): Outgrown | undefined {
  const { spec, byName } = correspondence;
  const isListed = (bound: ModelBound): boolean =>
    byName.bounds?.some((name) => isNamedBy(bound, name)) === true;
  for (const lifted of suspectedBounds(correspondence, goal, isListed)) {
    const reached = explanationWith(correspondence, starts, goal, { lifted });
    if (reached === undefined) continue;
    const unlisted = lifted.find((bound) => !isListed(bound));
    const { text } = unlisted ?? (lifted[0] as ModelBound);
    if (unlisted === undefined) return { text };
    const broken = brokenRequirement(spec, reached.state);
    if (isConfiguredRange(unlisted) && broken === undefined) return { text };
    // A model that lists its bounds has said that every other one is a rule of the protocol.
    if (byName.bounds === undefined) return { text, question: questionAbout(unlisted, broken) };
  }
  return undefined;
}

function isConfiguredRange({ range, isLiteral }: ModelBound): boolean {
  return range !== undefined && !isLiteral;
}

/** The sets of bounds to lift: each bound alone, the most certain first, and then all guards. */
function suspectedBounds(
  { relation, byName }: Correspondence,
  goal: StepGoal,
  isListed: (bound: ModelBound) => boolean,
): readonly (readonly ModelBound[])[] {
  const highest = goal.integers().at(-1) ?? 0;
  const isLikely = (bound: ModelBound): boolean => isListed(bound) || isConfiguredRange(bound);
  const bounds = relation
    .bounds()
    .filter(({ range }) => range === undefined || highest > (range.at(-1) as number))
    .filter((bound) => isLikely(bound) || byName.bounds === undefined)
    .sort((a, b) => Number(isLikely(b)) - Number(isLikely(a)));
  const guards = bounds.filter(({ range }) => range === undefined);
  return [...bounds.map((bound) => [bound]), ...(guards.length > 1 ? [guards] : [])];
}

/** A false invariant, except for a type invariant, which every value beyond a range violates. */
function brokenRequirement(spec: Spec, state: State): string | undefined {
  return spec.invariants.find((name) => {
    const falsehood = orError(() => spec.explainInvariant(name, state));
    if (falsehood === undefined || falsehood instanceof Error) return false;
    return ![name, ...falsehood.path.map((outer) => outer.name)].some((each) => /type/i.test(each));
  });
}

function questionAbout({ text, range }: ModelBound, broken: string | undefined): string {
  const names = text.split(/\W+/).filter((word) => /^[a-z]/i.test(word));
  const name = names.findLast((word) => /max|limit|bound/i.test(word)) ?? names.at(-1) ?? text;
  const effect = broken === undefined ? '' : `, which also violates ${broken}`;
  return `only the ${range ? 'range' : 'guard'} ${text} forbids the step${effect}. If the ${range ? 'range' : 'guard'} just keeps model checking finite, add \`bounds: ['${name}']\` to \`mapByName\`. If it is a rule of the protocol, add \`bounds: []\` to see the violation`;
}
