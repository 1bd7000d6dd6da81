/** The generated files of docs/data/, in CSV. They omit times, which depend on the machine. */
import {
  guaranteesOf,
  type Model,
  type ProtocolResult,
  type RefineScope,
} from '../../harness/conformance/api.ts';
import { anomalies } from '../../harness/consistency/api.ts';
import { statesOf } from '../verify/protocol-table.ts';

/** A protocol's result, with the model that produced it. */
export interface Verified {
  readonly model: Model;
  readonly result: ProtocolResult;
}

/** The consistency that each model checks, and the lasting faults of its soak. */
export function guaranteesFile(models: readonly Model[]): string {
  return csv(
    models.map((model) => {
      const { consistency, availableDuring, recoversFrom } = guaranteesOf(model);
      return {
        protocol: model.name,
        'client histories are': consistency.join('; '),
        'available during': availableDuring.join('; '),
        'recovers from': recoversFrom.join('; '),
      };
    }),
  );
}

/** The counts of check, over the configurations that pass, and those of replay and mutants. */
export function resultsFile(protocols: readonly Verified[]): string {
  return csv(
    protocols.map(({ result }) => {
      const { name, check, replay, mutants, verdict } = result;
      const passing = check.filter((each) => each.verdict === 'ok');
      return {
        protocol: name,
        'distinct states': statesOf(result),
        'greatest depth': Math.max(0, ...passing.map(({ depth }) => depth)),
        properties: new Set(passing.flatMap(({ properties }) => properties)).size,
        'random runs': replay.histories,
        events: replay.events,
        'effective faults': Object.values(replay.faults).reduce(
          (sum, { effective }) => sum + effective,
          0,
        ),
        'client operations': replay.operations,
        'named mutants': mutants.total,
        killed: mutants.killed,
        verdict,
      };
    }),
  );
}

/** One row for each scope that refine explored. */
export function refinementFile(protocols: readonly Verified[]): string {
  return csv(
    protocols.flatMap(({ model, result: { name, refine } }) =>
      [model.refine, ...(model.refineAlso ?? [])].flatMap((scope) =>
        (refine.scopes ?? [refine])
          .filter(({ config }) => config === scope.config)
          .map((counts) => ({
            protocol: name,
            configuration: scope.config,
            'nodes including clients': scope.protocol.nodes.length,
            crashes: crashesOf(scope),
            'code steps': counts.steps,
            allowed: counts.explained,
            'spec edges': counts.edges,
            covered: counts.realised,
            'optional or waived': counts.excused,
          })),
      ),
    ),
  );
}

function crashesOf({ faults, crashesMax }: RefineScope): number {
  return faults.some((fault) => /^crash|^disk loss|^torn write/.test(fault)) ? crashesMax : 0;
}

export function anomaliesFile(): string {
  return csv(
    Object.entries(anomalies).map(([anomaly, { meaning, forbiddenBy }]) => ({
      anomaly,
      meaning,
      'weakest level that forbids it': forbiddenBy.join('; '),
    })),
  );
}

/**
 * The book's sections with a new third column: the protocols whose models name the section, or a
 * part of it.
 */
export function bookFile(old: string, models: readonly Model[]): string {
  return old.replace(/^([\d.]+),([^,]*),[^,]*/gm, (_, section: string, title: string) => {
    const names = models
      .filter(({ book = [] }) => book.some((each) => `${each}.`.startsWith(`${section}.`)))
      .map(({ name }) => name);
    return `${section},${title},${names.sort().join('; ')}`;
  });
}

/** The header has the fields of the first row. Cells are quoted as in RFC 4180. */
function csv(rows: readonly Readonly<Record<string, string | number>>[]): string {
  const quoted = (cell: string) => (/[",\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  return [Object.keys(rows[0] ?? {}), ...rows.map(Object.values)]
    .map((cells) => `${cells.map(String).map(quoted).join(',')}\n`)
    .join('');
}
