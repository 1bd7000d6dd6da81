/** Exercises, made from a protocol's bugs. The same bugs always give the same exercises. */
import type { Bug, PropertyText, Script } from './data.ts';
import { isFault } from './options.ts';

export type Exercise = { readonly id: string; readonly bug: Bug } & (
  | /** Which property does the model checker report? */
  { readonly kind: 'predict'; readonly choices: readonly PropertyText[]; readonly answer: number }
  /** Which change causes this harm? */
  | { readonly kind: 'find'; readonly choices: readonly Bug[]; readonly answer: number }
  /** Make a check fail, by choosing the events. */
  | { readonly kind: 'break'; readonly faultsMax: number }
  /** Edit the code until all checks pass. */
  | { readonly kind: 'repair' }
);

const eachMax = 2;

export function exercisesOf(
  bugs: readonly Bug[],
  properties: readonly PropertyText[],
): readonly Exercise[] {
  const small = bugs.filter(({ code }) => code?.functions.length === 1);
  const playable = small
    .filter(({ script, ending }) => script && /clients|invariant|code/.test(ending?.kind ?? ''))
    .sort((a, b) => (a.script?.events.length ?? 0) - (b.script?.events.length ?? 0));
  const breakable = playable.filter(({ script }) => script?.settles !== true);
  const common = <Kind extends Exercise['kind']>(kind: Kind, bug: Bug) => ({
    kind,
    bug,
    id: `${kind}-${bug.slug}`,
  });
  const predictions = bugs.flatMap((bug, index) => {
    const right = properties.find(({ names }) => names.includes(bug.spec?.killedBy ?? ''));
    const others = properties.filter((each) => each !== right);
    return right && others.length > 0
      ? { ...common('predict', bug), ...among(right, others, index) }
      : [];
  });
  const searches = [...small].reverse().flatMap((bug, index) => {
    const others = small.filter((each) => placeOf(each) !== placeOf(bug) && each.harm !== bug.harm);
    return bug.harm && others.length > 0
      ? { ...common('find', bug), ...among(bug, others, index) }
      : [];
  });
  return [
    ...predictions.slice(0, eachMax),
    ...searches.slice(0, eachMax),
    ...breakable
      .slice(0, eachMax)
      .map((bug) => ({ ...common('break', bug), faultsMax: faultsIn(bug.script) })),
    ...playable
      .slice(-eachMax - 1)
      .slice(0, eachMax)
      .map((bug) => common('repair', bug)),
  ];
}

const placeOf = ({ code }: Bug): string =>
  `${code?.functions[0]?.file} ${code?.functions[0]?.name}`;

/** The right choice among up to two others. `turn` varies them, and its position. */
function among<T>(right: T, others: readonly T[], turn: number) {
  const from = (2 * turn + others.length) % others.length;
  const wrong = [...others.slice(from), ...others.slice(0, from)].slice(0, 2);
  const answer = (turn + others.length) % (wrong.length + 1);
  return { choices: [...wrong.slice(0, answer), right, ...wrong.slice(answer)], answer };
}

export function faultsIn(script: Pick<Script, 'events'> | undefined): number {
  return (script?.events ?? []).filter((event) => isFault(event) || 'crashAfter' in event).length;
}

/** The number of events that the reader has to find in a `break` exercise. */
const eventsLeft = 5;

/** The events that are given in a `break` exercise. They include all that have no button. */
export function openingOf({ events }: Script, harmIndex: number): Script['events'] {
  const hidden = events
    .slice(0, harmIndex + 1)
    .findLastIndex(
      (event) => 'crashAfter' in event || /startClock|drift|jump|pause/.test(event.type),
    );
  return events.slice(
    0,
    Math.max(1, Math.min(harmIndex, Math.max(hidden + 1, harmIndex + 1 - eventsLeft))),
  );
}
