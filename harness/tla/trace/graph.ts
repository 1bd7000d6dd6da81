/**
 * Exports the state graph as Graphviz or as one JSON object per line. It is meant for graphs small
 * enough to inspect.
 */
import type { Specification } from '../specification.ts';
import { show } from '../values/print.ts';
import { toTlcJson } from '../values/tlc-json.ts';
import type { Value } from '../values/value.ts';
import { explored } from './explored.ts';

/** The maximum number of states exported. */
const statesMax = 100_000;

interface Edge {
  readonly from: number;
  readonly to: number;
  readonly action: string;
  readonly args: readonly Value[];
}

interface Graph {
  readonly states: readonly (readonly Value[])[];
  readonly initial: number;
  readonly edges: readonly Edge[];
}

/** States are numbered from 1 in the order in which breadth-first search finds them. */
export function writeGraph(spec: Specification, kind: 'dot' | 'jsonl'): string {
  const graph = graphOf(spec);
  return `${(kind === 'dot' ? dot(spec, graph) : jsonLines(spec, graph)).join('\n')}\n`;
}

function graphOf(spec: Specification): Graph {
  const graph = explored(spec, { statesMax, keepGoing: true });
  if (graph === undefined) return { states: [], initial: 0, edges: [] };
  const { size, initial, stateAt, stepsFrom } = graph;
  const numbers = Array.from({ length: size }, (_, number) => number);
  const edges = numbers.flatMap((from) => {
    const seen = new Set<string>();
    return stepsFrom(from).flatMap(({ to, action, args }): Edge[] => {
      const key = `${to} ${action} ${args.map(show).join()}`;
      if (seen.has(key)) return [];
      seen.add(key);
      return [{ from: from + 1, to: to + 1, action, args }];
    });
  });
  return { states: numbers.map(stateAt), initial, edges };
}

function dot(spec: Specification, { states, initial, edges }: Graph): string[] {
  const nodes = states.map((state, i) => {
    const label = spec.variables
      .map(({ name, index }) => `/\\ ${name} = ${show(state[index] as Value)}`)
      .join('\n');
    return `  ${i + 1} [label=${quoted(label)}${i < initial ? ', style=filled' : ''}];`;
  });
  const arrows = edges.map(
    ({ from, to, action, args }) => `  ${from} -> ${to} [label=${quoted(callOf(action, args))}];`,
  );
  return ['digraph states {', '  node [shape=box];', ...nodes, ...arrows, '}'];
}

function callOf(action: string, args: readonly Value[]): string {
  return args.length === 0 ? action : `${action}(${args.map(show).join(', ')})`;
}

function quoted(text: string): string {
  return `"${text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\l')}\\l"`;
}

function jsonLines(spec: Specification, { states, initial, edges }: Graph): string[] {
  const nodes = states.map((state, i) => {
    const fields = Object.fromEntries(
      spec.variables.map(({ name, index }) => [name, toTlcJson(state[index] as Value)]),
    );
    return JSON.stringify({
      state: i + 1,
      ...(i < initial ? { initial: true } : {}),
      values: fields,
    });
  });
  return [
    ...nodes,
    ...edges.map(({ from, to, action, args }) =>
      JSON.stringify({ from, to, action, args: args.map(toTlcJson) }),
    ),
  ];
}
