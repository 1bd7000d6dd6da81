/** The text of a race, and the summary of what was covered. */
import type { PairAccount } from '../../concurrent/race/coverage.ts';
import type { Race, RaceStep } from '../../concurrent/race/describe-race.ts';
import type { Place } from '../../concurrent/race/protocol.ts';
import type { RaceRow } from '../../concurrent/race/race-rows.ts';
import { excerpt } from '../../concurrent/services/world.ts';
import { printable } from '../../harness/printable.ts';
import { bracket, plural } from '../command/output.ts';
import { shortPath } from '../repository.ts';
import { isRaced, type RaceResult, type ReportedRace } from './race-result.ts';

/** A longer run shows only its first and last statements. */
const stepsMax = 60;
const rowLengthMax = 240;
const idleRoutesMax = 10;

export const letterOf = (request: number): string => 'AB'[request]!;

export function summaryOf({ name, crash, refusal }: Race): string {
  if (refusal !== undefined)
    return `${name}: two requests at once are both accepted, but every serial order refuses one`;
  const effect = crash ? 'crash the process' : 'leave rows that no serial order gives';
  return `${name}: two requests at once ${effect}`;
}

function placeLines(places: readonly Place[], indent: string): readonly string[] {
  const lines = places.slice(0, 2).map(({ file, line }) => `${shortPath(file)}:${line}`);
  return lines.length > 0 ? [`${indent}     ${lines.join(', from ')}`] : [];
}

function stepLines({ request, statement, result, hasWaited, places }: RaceStep): string[] {
  const indent = ' '.repeat(2 + 4 * request);
  const outcome = [hasWaited ? 'waits for a lock' : '', result].filter(Boolean).join(', then ');
  return [
    `${indent}${letterOf(request)}  ${statement}${outcome && `  -> ${outcome}`}`,
    ...placeLines(places, indent),
  ];
}

/** The columns that tell it from the other rows come first, because a long row is cut. */
function rowText({ table, row }: RaceRow, all: readonly RaceRow[]): string {
  const others = all.filter((other) => other.table === table).map((other) => other.row as object);
  const rank = ([name, value]: [string, unknown]): number => {
    const text = JSON.stringify(value);
    if (others.some((other) => JSON.stringify(Reflect.get(other, name)) !== text)) return 0;
    return value === null || /^\*+$/.test(String(value)) ? 2 : 1;
  };
  const columns = Object.entries(row as object)
    .sort((one, other) => rank(one) - rank(other))
    .map(([name, value]) => `${name}: ${excerpt(JSON.stringify(value), 60)}`);
  return `${table} {${excerpt(columns.join(', '), rowLengthMax)}}`;
}

/** An added row and a missing row that look the same are shown as one row that has changed. */
function rowLines(rows: readonly RaceRow[]): readonly string[] {
  const counts = new Map<string, { added: number; missing: number }>();
  for (const row of rows) {
    const text = rowText(row, rows);
    const count = counts.get(text) ?? { added: 0, missing: 0 };
    count[row.surplus > 0 ? 'added' : 'missing'] += Math.abs(row.surplus);
    counts.set(text, count);
  }
  const lines = [...counts].flatMap(([text, { added, missing }]) => {
    const changed = Math.min(added, missing);
    const amounts = Object.entries({ '+': added - changed, '-': missing - changed, '~': changed });
    return amounts.flatMap(([sign, amount]) => (amount > 0 ? `  ${sign}${amount} ${text}` : []));
  });
  const hasChanged = lines.some((line) => line.startsWith('  ~'));
  return hasChanged ? [...lines, 'A row with ~ differs in a value that is hidden or cut.'] : lines;
}

function effectLines({ rows, crash, refusal }: Race): readonly string[] {
  if (refusal !== undefined)
    return [
      `One at a time, the second request is refused with ${refusal < 400 ? 'an error' : refusal}. The rows do not show this race.`,
    ];
  if (crash !== undefined)
    return [
      'Nothing catches this error, so Node ends the process, unless that has a global handler:',
      `  ${crash.message}`,
      ...placeLines(crash.places, ''),
    ];
  if (rows.length === 0)
    return ['The rows differ from those of every serial order in their times.'];
  return ['Compared with the closest serial order, this run leaves:', ...rowLines(rows)];
}

/** Without the first line, which has the verdict. */
export function detailLines(race: ReportedRace): readonly string[] {
  const { requests, steps, recorded } = race;
  const lines = steps.map(stepLines);
  const omitted = lines.length - stepsMax;
  if (omitted > 1) lines.splice(stepsMax / 2, omitted, [`  ... ${omitted} more statements ...`]);
  return [
    '',
    ...requests.map(
      ({ route, status }, at) =>
        `  ${letterOf(at)}: ${route} ${status ? `answers ${status}` : 'does not answer'}`,
    ),
    '',
    ...lines.flat(),
    '',
    ...effectLines(race),
    '',
    ...race.advice.split('\n'),
    ...(recorded.length > 0
      ? [`Both requests got the first answer of ${recorded.join(', ')}.`]
      : []),
    `Repeat it:  ${race.repeat}`,
    `Accept it:  ${race.accept}`,
  ].map(printable);
}

/** One log can be wrong for every route, so only the first race in a log is shown in full. */
export function raceLines(race: ReportedRace, earlier: readonly Race[]): readonly string[] {
  const first = earlier.find(({ table, isInLog }) => isInLog && table === race.table);
  const details =
    race.isInLog && first !== undefined
      ? [
          `Only the table ${race.table} differs, as for ${first.name}.`,
          `Repeat it:  ${race.repeat}`,
        ].map(printable)
      : detailLines(race);
  return [`${bracket('violation')} ${printable(summaryOf(race))}`, ...details];
}

function pairLines({
  name,
  outcome,
  reason,
  runs,
  remarks,
  untriedSchedules,
  isShallow,
}: PairAccount): readonly string[] {
  const counts = [
    plural(runs, 'run'),
    ...(isShallow ? ['only the shallow pass'] : []),
    ...(untriedSchedules ? [`${plural(untriedSchedules, 'schedule')} left out`] : []),
  ];
  const cause = outcome === 'same cause' ? `as ${reason}` : reason;
  const first = `  ${outcome.padEnd(10)}  ${name}: ${cause ?? counts.join(', ')}`;
  return [first, ...remarks.map((note) => `${' '.repeat(16)}${note}`)];
}

export function summaryLines(result: RaceResult): readonly string[] {
  const { verdict, requests, routes, pairs, races, problems, remarks } = result;
  const raced = pairs.filter(isRaced);
  const skipped = pairs.filter((pair) => !isRaced(pair));
  const more = routes.idle.length - idleRoutesMax;
  const idle = [...routes.idle.slice(0, idleRoutesMax), ...(more > 0 ? [`and ${more} more`] : [])];
  const counts = [
    plural(races.length, 'race'),
    `${plural(raced.length, 'pair')} raced, ${skipped.length} skipped`,
    `${routes.raced.length} of ${plural(routes.writing.length, 'route')} that changed rows`,
    plural(requests, 'request'),
  ];
  const lines = [
    ...[...raced, ...skipped].flatMap(pairLines),
    ...(idle.length > 0 ? [`No change of a row was seen for ${idle.join(', ')}.`] : []),
    ...remarks,
    ...problems,
  ];
  return ['', ...lines.map(printable), `${bracket(verdict)} ${counts.join('; ')}`];
}
