/** Names the cause of a run in which no pair was raced. */
import type { Adapter } from '../../concurrent/race/databases/adapter.ts';
import type { BlindSpot } from '../../concurrent/race/protocol.ts';
import type { Racer } from '../../concurrent/race/racer.ts';
import { showAddress } from '../../concurrent/services/network.ts';
import type { RaceOptions } from './race-options.ts';

export interface Setting {
  /** The database that the user has named. */
  readonly named: Adapter | undefined;
  /** Whether any Node process has loaded the agent. */
  readonly hasAgent: boolean;
  readonly options: RaceOptions;
}

const targetsMax = 5;

function blindSpots({ coverage }: Racer, ...kinds: readonly BlindSpot['hides'][]): string[] {
  const spots = coverage.blindSpots.filter(({ hides }) => kinds.includes(hides));
  return spots.map(({ text }) => text);
}

function whyNoRequest(racer: Racer, { hasAgent }: Setting): readonly string[] {
  if (racer.traffic.statementCount > 0)
    return [
      'The tests used a database, but no HTTP request was seen.',
      ...blindSpots(racer, 'requests'),
      "Calls without HTTP, and those of Hapi's inject, cannot be raced.",
    ];
  const spots = blindSpots(racer, 'agent', 'requests', 'statements');
  const seen = hasAgent
    ? 'No HTTP request was seen in the Node processes of the command.'
    : 'No Node process of the command was seen.';
  const advice = 'The command must start the service too, in Node and outside any container.';
  return [seen, ...(spots.length > 0 ? spots : [advice])];
}

function whyNoStatement(racer: Racer, { named }: Setting): readonly string[] {
  const database = named ? `${named.database} at ${showAddress(named.address)}` : 'a database';
  const seen = `No statement for ${database} was seen.`;
  const spots = blindSpots(racer, 'statements');
  const servers = [...racer.coverage.outsideTargets].filter((target) => /:\d+$/.test(target));
  if (spots.length > 0) return [seen, ...spots];
  if (servers.length > 0)
    return [
      seen,
      `The requests connect to ${servers.slice(0, targetsMax).join(', ')}.`,
      'If the database is there, name it with --database.',
    ];
  return [
    seen,
    'The tests may use a mock, TLS, or a driver that needs --database.',
    'SQLite is not supported: run them on a database server.',
  ];
}

function whyNoPair({ coverage, traffic }: Racer, { named, options }: Setting): readonly string[] {
  const others = [...traffic.otherDatabases].join(', ');
  if (named !== undefined && others !== '')
    return [
      `The requests write to ${others}, and not to ${named.database} at ${showAddress(named.address)}.`,
      `Name that with --database, or ${options.database ? 'leave the option out' : 'unset DATABASE_URL'}.`,
    ];
  const hasWrites = coverage.routesThatWrote.size > 0 || coverage.pairs.size > 0;
  return [hasWrites ? 'No pair could be raced.' : 'No request changed a row.'];
}

export function whyNothingWasRaced(racer: Racer, setting: Setting): string {
  if (racer.coverage.requestCount === 0) return whyNoRequest(racer, setting).join(' ');
  if (racer.traffic.statementCount === 0) return whyNoStatement(racer, setting).join(' ');
  return [...whyNoPair(racer, setting), ...blindSpots(racer, 'statements')].join(' ');
}
