/**
 * All protocols side by side, from result types only: the table at the end of `verify`, and its
 * slowest parts.
 */
import {
  byTopic,
  outcomesOf,
  type ProtocolResult,
  type RefineResult,
  secondsOf,
  uncoveredWords,
} from '../../harness/conformance/api.ts';
import { printable } from '../../harness/printable.ts';
import { bracket, colors, count, duration, fraction, table } from '../command/output.ts';

/** One row for each protocol, in 80 columns, under its topic where there are several. */
export function protocolTable(protocols: readonly ProtocolResult[]): string {
  const isSorted = new Set(protocols.map(({ topic }) => topic)).size > 1;
  const rows = byTopic(protocols).flatMap((result, index, all) => {
    const [name = '', ...figures] = rowOf(result);
    if (!isSorted) return [[name, ...figures]];
    const isFirst = index === 0 || result.topic !== all[index - 1]?.topic;
    const heading = isFirst ? [printable(result.topic ?? 'Others')] : [];
    return [...heading, [`  ${name}`, ...figures]];
  });
  return table(
    [
      { title: 'protocol' },
      { title: 'states', align: 'right' },
      { title: 'steps', align: 'right' },
      { title: 'edges', align: 'right' },
      { title: 'soak', align: 'right' },
      { title: 'mutants', align: 'right' },
      { title: 'time', align: 'right' },
      { title: 'verdict' },
    ],
    rows,
  );
}

/** A complete ratio is shown as its total, and an incomplete one as a percentage, rounded down. */
function rowOf(result: ProtocolResult): readonly string[] {
  const part = (some: number, all: number) =>
    some === all ? count(all) : `${(Math.floor((some / all) * 1000) / 10).toFixed(1)} %`;
  const seconds = secondsOf(result);
  const { omitted, mutants } = result;
  const ifRan = (name: string, cell: string) => (omitted?.includes(name) ? '-' : cell);
  return [
    printable(result.name),
    ifRan('check', count(statesOf(result))),
    ifRan('refine', part(result.refine.explained, result.refine.steps)),
    ifRan('refine', part(result.refine.realised + result.refine.excused, result.refine.edges)),
    boundsOf(result),
    mutants.skipped ? '-' : ifRan('mutants', fraction(mutants.killed, mutants.total)),
    seconds < 100 ? duration(seconds) : `${count(seconds)} s`,
    bracket(result.verdict),
  ];
}

/** The bounds that the soak met, of those that apply and are not waived. */
function boundsOf({ soak }: ProtocolResult): string {
  if (soak === undefined) return '-';
  const bounds = soak.bounds.filter(({ status }) => status !== 'waived');
  return fraction(bounds.filter(({ status }) => status === 'met').length, bounds.length);
}

/** The distinct states of the passing configurations. */
export function statesOf({ check }: ProtocolResult): number {
  return check.reduce((sum, { verdict, distinct }) => sum + (verdict === 'ok' ? distinct : 0), 0);
}

/** `covered/total`. Waived and optional edges are listed separately and do not count as covered. */
export function edgesOf(result: RefineResult): string {
  const uncovered = uncoveredWords(result, count).map(printable);
  return [fraction(result.realised, result.edges), ...uncovered].join(', ');
}

/** The slowest parts of all protocols, each with its amount of work and its budget. */
export function slowestParts(protocols: readonly ProtocolResult[], most: number): string {
  const parts = protocols.flatMap((result) =>
    outcomesOf(result).map(({ part, seconds }) => ({ result, part, seconds })),
  );
  const slowest = parts.sort((one, other) => other.seconds - one.seconds).slice(0, most);
  return table(
    [
      { title: 'slowest' },
      { title: 'part' },
      { title: 'time', align: 'right' },
      { title: 'work', align: 'right' },
      { title: 'budget', align: 'right' },
    ],
    slowest.map(({ result, part, seconds }) => {
      const work = workOf(result)[part];
      const isOver = work !== undefined && work.done > work.budget;
      const done = work === undefined ? '' : `${count(work.done)} ${work.unit}`;
      return [
        printable(result.name),
        part,
        duration(seconds),
        isOver ? colors.magenta(done) : done,
        work === undefined ? '' : count(work.budget),
      ];
    }),
  );
}

interface Work {
  readonly done: number;
  readonly unit: string;
  /**
   * The budget of a bundled protocol. It is counted in work, because seconds depend on the machine.
   */
  readonly budget: number;
}

function workOf({ check, replay, refine, soak }: ProtocolResult): Readonly<Record<string, Work>> {
  const generated = check.reduce((sum, result) => sum + result.generated, 0);
  return {
    check: { done: generated, unit: 'states', budget: 120_000 },
    replay: { done: replay.events, unit: 'events', budget: 15_000 },
    refine: { done: refine.worlds, unit: 'states', budget: 4_000 },
    ...(soak && { soak: { done: soak.events, unit: 'events', budget: 105_000 } }),
  };
}
