/** The result of `lockstep race`, as `--json` prints it. */
import { type Coverage, outOfTime, type PairAccount } from '../../concurrent/race/coverage.ts';
import type { Race } from '../../concurrent/race/describe-race.ts';
import type { Racer } from '../../concurrent/race/racer.ts';
import type { Verdict } from '../../harness/conformance/api.ts';
import { codeFor, type ReasonCode } from '../../harness/reasons.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { command, plural } from '../command/output.ts';
import { exitCodeOf } from '../command/verdict-codes.ts';
import { type Setting, whyNothingWasRaced } from './nothing-raced.ts';
import type { RaceOptions } from './race-options.ts';
import type { Ending } from './suite.ts';

/** The commands that repeat a race, and that accept it. */
interface Commands {
  readonly repeat: string;
  readonly accept: string;
}

export type ReportedRace = Race & Commands;

export interface RaceResult {
  readonly verdict: Verdict;
  readonly exitCode: number;
  /** How the user's command ended. */
  readonly command: Ending;
  readonly requests: number;
  readonly routes: {
    /** Those that changed rows, and those of them that were part of a race. */
    readonly writing: readonly string[];
    readonly raced: readonly string[];
    /** Those with a method such as POST that never changed a row. */
    readonly idle: readonly string[];
  };
  readonly pairs: readonly PairAccount[];
  readonly races: readonly ReportedRace[];
  /** What keeps the verdict from being `ok`, besides races. */
  readonly problems: readonly string[];
  readonly remarks: readonly string[];
}

interface Circumstances extends Setting {
  readonly ending: Ending;
  commands(name: string): Commands;
}

const sameCauseRemark =
  'A pair with the same cause may have a race of its own. Race it again after the fix.';

export const isRaced = ({ outcome }: PairAccount): boolean => outcome !== 'skipped';

/** The accounts of the routes that were skipped, and were raced in no pair. */
function skippedRoutesOf(pairs: readonly PairAccount[]): readonly PairAccount[] {
  const raced = new Set(pairs.filter(isRaced).flatMap(({ routes }) => routes));
  return pairs.filter(({ name, routes }) => routes.length === 1 && !raced.has(name));
}

/** A lack of time, and a pair that the user has chosen, are problems of their own. */
function uncheckedRoutes(pairs: readonly PairAccount[], options: RaceOptions): readonly string[] {
  const { skip = [], only = [] } = options;
  const names = skippedRoutesOf(pairs)
    .filter(({ name, reason }) => reason !== outOfTime && ![...skip, ...only].includes(name))
    .map(({ name }) => name);
  if (names.length === 0) return [];
  const flags = command(...names.flatMap((name) => ['--skip', name]));
  return [
    `${plural(names.length, 'route')} could not be raced, for the reasons above. To pass without that check, add ${flags}.`,
  ];
}

/** Pairs are left out before the time is over, unless the user has chosen them. See `Budget`. */
function lackOfTime({ seconds, only = [] }: RaceOptions): string {
  const problem = `Not all pairs fitted into --seconds ${seconds}`;
  if (only.length > 0) return `${problem}. Raise --seconds, or name fewer pairs.`;
  return `${problem}, part of which is kept for routes that may still follow. Raise --seconds, or name pairs with --only.`;
}

function problemsOf(racer: Racer, { ending, options }: Circumstances): readonly string[] {
  const { pairs } = racer.coverage;
  const hasFailed = ending.exitCode !== 0 && !ending.isInterrupted;
  const missed = (options.only ?? []).filter(
    (name) => !pairs.has(name) || !isRaced(pairs.get(name)!),
  );
  return [
    racer.damage && `The rows could not be put back: ${racer.damage}. Reset the database.`,
    racer.traffic.hasLateWrites &&
      'A repeated request tried to write long after its answer. Its connection was closed, which may have disturbed the tests.',
    racer.interference,
    racer.memoryDamage && `The service's memory could not be put back: ${racer.memoryDamage}.`,
    ending.isInterrupted && 'The command was interrupted.',
    hasFailed &&
      `The command failed with ${ending.signal ?? `exit code ${ending.exitCode}`}.${
        pairs.size > 0
          ? ' If it passes alone, its tests may depend on timing, or on memory that a race does not put back.'
          : ''
      }`,
    racer.coverage.isOutOfTime && lackOfTime(options),
    ...missed.map((name) => `${name} was not raced.`),
  ].filter((text) => typeof text === 'string');
}

/** A line for each table that is all that is wrong in several races, or in a log. */
function groupRemarks(races: readonly Race[]): readonly string[] {
  return [...new Set(races.flatMap(({ table }) => table ?? []))].flatMap((table) => {
    const group = races.filter((race) => race.table === table);
    if (group.length === 1 && !group[0]!.isInLog) return [];
    const names = group.map(({ name }) => name).join(', ');
    return `Only the table ${table} differs in ${names}. If that does no harm, add ${command('--accept-table', table)}.`;
  });
}

/** The doubts about the source lines, which matter only if a race is reported. */
function lineRemarks({ blindSpots }: Coverage, races: readonly Race[]): readonly string[] {
  if (races.length === 0) return [];
  return blindSpots.filter(({ hides }) => hides === 'lines').map(({ text }) => text);
}

function depthRemarks(pairs: readonly PairAccount[]): readonly string[] {
  const unfinished = pairs.filter((pair) => pair.outcome === 'ok' && pair.untriedSchedules);
  if (unfinished.length === 0) return [];
  return [
    `${plural(unfinished.length, 'pair')} got only some schedules, to keep time for other routes. For the rest, raise --seconds or use --only.`,
  ];
}

function remarksOf({ pairs, changedTables }: Coverage, options: RaceOptions): readonly string[] {
  const { accept = [], acceptTable = [], skip = [] } = options;
  const unused = accept.filter((name) => pairs.get(name)?.outcome !== 'accepted');
  const hasSameCause = [...pairs.values()].some(({ outcome }) => outcome === 'same cause');
  const skipped = skippedRoutesOf([...pairs.values()]).map(({ name }) => name);
  return [
    ...(hasSameCause ? [sameCauseRemark] : []),
    ...unused.map((name) => `${name} is accepted, but no race of that name was found.`),
    ...skip
      .filter((name) => !skipped.includes(name))
      .map((name) => `${name} was not skipped. Remove it from --skip.`),
    ...acceptTable
      .filter((table) => !changedTables.has(table))
      .map(
        (table) => `The table ${table} is accepted, but no request changed a table of that name.`,
      ),
    ...depthRemarks([...pairs.values()]),
  ];
}

/** If no statement was seen, nothing is known about what the routes have changed. */
function idleRoutesOf({ coverage, traffic }: Racer): readonly string[] {
  const { routesWithWriteMethod, routesThatWrote, pairs } = coverage;
  if (traffic.statementCount === 0) return [];
  return [...routesWithWriteMethod].filter(
    (route) => !routesThatWrote.has(route) && !pairs.has(route),
  );
}

export function resultOf(racer: Racer, circumstances: Circumstances): RaceResult {
  const { ending, options, commands } = circumstances;
  const { coverage } = racer;
  const pairs = [...coverage.pairs.values()];
  const raced = pairs.filter(isRaced);
  const outcomeOf = (name: string): unknown => coverage.pairs.get(name)?.outcome;
  const races = coverage.races.filter(({ name }) => outcomeOf(name) === 'violation');
  const problems = [
    ...(raced.length === 0
      ? [whyNothingWasRaced(racer, circumstances)]
      : uncheckedRoutes(pairs, options)),
    ...problemsOf(racer, circumstances),
  ];
  const isDoubtful = problems.length > 0 || pairs.some(({ outcome }) => outcome === 'unknown');
  const passed = raced.length === 0 ? 'vacuous' : isDoubtful ? 'unknown' : 'ok';
  const verdict = races.length > 0 ? 'violation' : passed;
  const isCutShort = ending.isInterrupted && verdict !== 'violation';
  return {
    verdict,
    exitCode: isCutShort ? exitCodes.interrupted : exitCodeOf(verdict),
    command: ending,
    requests: coverage.requestCount,
    routes: {
      writing: [...coverage.routesThatWrote],
      raced: [...new Set(raced.flatMap(({ routes }) => routes))],
      idle: idleRoutesOf(racer),
    },
    pairs,
    races: races.map((race) => ({ ...race, ...commands(race.name) })),
    problems,
    remarks: [
      ...lineRemarks(coverage, races),
      ...groupRemarks(races),
      ...remarksOf(coverage, options),
    ],
  };
}

export function reasonOfRace(verdict: Verdict): ReasonCode | undefined {
  return codeFor(verdict, { unknown: 'undecided-race', vacuous: 'nothing-raced' });
}
