/** The text report of `analyze`: one section for each analysis. */
import {
  type AnalysisResult,
  type Availability,
  type ErrorPaths,
  type Guarantees,
  type Leaks,
  type Outage,
  rounded,
  type ScalingCurve,
} from '../../harness/conformance/api.ts';
import { printable } from '../../harness/printable.ts';
import { colors, count, plain, plural, table } from '../command/output.ts';

type Lines = readonly string[];

export function analysisLines(result: AnalysisResult): Lines {
  const { setting, seed, guarantees, availability, errors, leaks, scaling, problems } = result;
  const drawn = setting === undefined ? '' : `, soak setting ${printable(JSON.stringify(setting))}`;
  return [
    `seed ${seed}${drawn}`,
    '',
    ...section('Guarantees', guarantees && guaranteeLines(guarantees)),
    ...section('With one node stopped', availability && availabilityLines(availability)),
    ...section('At rest', leaks && leakLines(leaks)),
    ...section('Scaling', scaling?.map(curveTable)),
    ...section('Error paths', errors && errorLines(errors)),
    ...problems.map((problem) => colors.magenta(printable(problem))),
  ];
}

function section(title: string, lines: Lines | undefined): Lines {
  return lines === undefined ? [] : [colors.bold(title), ...lines, ''];
}

const listed = (items: Lines): string => printable(items.join(', ')) || 'none';

/** A table with a column of text, and then columns of figures. */
function figures([first = '', ...titles]: Lines, rows: readonly (readonly unknown[])[]): string {
  const cell = (value: unknown): string => {
    if (typeof value !== 'number') return printable(String(value ?? '-'));
    return value >= 100 ? count(value) : String(rounded(value));
  };
  return table(
    [{ title: printable(first) }, ...titles.map((title) => ({ title, align: 'right' as const }))],
    rows.map((row) => row.map(cell)),
  );
}

function guaranteeLines({ consistency, availableDuring, recoversFrom }: Guarantees): Lines {
  const isLimited = [...availableDuring, ...recoversFrom].some((name) => name.endsWith('*'));
  return [
    `checks of client histories: ${listed(consistency)}`,
    `available during: ${listed(availableDuring)}`,
    `recovers from: ${listed(recoversFrom)}`,
    ...(isLimited ? ['* only at certain nodes, or for certain clients'] : []),
  ];
}

function availabilityLines({ outages, singlePoints }: Availability): Lines {
  const services = ['available', 'degraded', 'unavailable', 'not tried'].filter((service) =>
    outages.some(({ operations }) => Object.values<string>(operations).includes(service)),
  );
  const row = ({ node, operations, throughput }: Outage): Lines => [
    printable(node),
    `${Math.round(100 * throughput)} %`,
    ...services.map((service) =>
      printable(
        Object.keys(operations)
          .filter((type) => operations[type] === service)
          .join(', '),
      ),
    ),
  ];
  const undecided = outages
    .filter(({ operations }) => Object.values(operations).includes('not tried'))
    .map(({ node }) => node)
    .filter((node) => !singlePoints.includes(node));
  const columns = [{ title: 'node' }, { title: 'throughput', align: 'right' as const }];
  return services.length === 0
    ? ['nothing succeeds even without an outage, so there is nothing to compare']
    : [
        table([...columns, ...services.map((title) => ({ title }))], outages.map(row)),
        `single points of failure: ${listed(singlePoints)}`,
        ...(undecided.length > 0 ? [`undecided, for lack of calls: ${listed(undecided)}`] : []),
      ];
}

function leakLines({ rests, growing }: Leaks): Lines {
  const titles = ['after', 'state bytes', 'disk bytes', 'timers', 'open calls', 'messages/tick'];
  const rows = rests.map((rest) => [
    plural(rest.successes, 'success', 'successes'),
    rest.stateBytes,
    rest.diskBytes,
    rest.timers,
    rest.openCalls,
    rest.messagesPerTick,
  ]);
  const parts = growing.map(({ place, name, bytes, reason }) => {
    const why = reason === undefined ? '' : ` (${reason})`;
    return printable(`grows with the load: ${place} ${name}, ${bytes.join(' -> ')} bytes${why}`);
  });
  return [figures(titles, rows), ...(parts.length > 0 ? parts : ['nothing grows with the load'])];
}

function curveTable({ field, points }: ScalingCurve): string {
  const titles = ['nodes', 'ops/tick', 'messages/op', 'bytes/op', 'median ticks', 'p99 ticks'];
  const rows = points.map((point) => [
    field === null ? 'fixed' : JSON.stringify(point.value),
    point.nodes,
    point.operationsPerTick,
    point.messagesPerOperation,
    point.bytesPerOperation,
    point.medianTicks,
    point.p99Ticks,
  ]);
  return figures([field ?? 'size', ...titles], rows);
}

function errorLines({ events, paths, failure }: ErrorPaths): Lines {
  const titles = ['fault', 'tried', 'seen by clients', 'violations', 'unknown', 'excluded'];
  const rows = paths.map((path) => [
    path.name,
    path.tried,
    path.seenByClients,
    path.violations,
    path.unknown,
    path.excluded,
  ]);
  return [
    `one fault at a time, in a history of ${plural(events, 'event')}`,
    figures(titles, rows),
    ...(failure === undefined ? [] : ['', ...failure.story.split('\n').map(plain)]),
  ];
}
