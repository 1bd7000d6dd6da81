import { describe, expect, it } from 'vitest';
import { check } from '../../../../harness/tla/check.ts';
import {
  counterexampleGraph,
  counterexampleModule,
  dotGraph,
  stateList,
} from '../../../../harness/tla/trace/tlc-files.ts';
import { load } from '../run.ts';

const body = `EXTENDS Naturals
VARIABLES seats, guests
Init == seats = 0 /\\ guests = {"a"}
Open == seats = 0 /\\ seats' = 1 /\\ UNCHANGED guests
Fill == guests' = {} /\\ UNCHANGED seats
Next == Open \\/ Fill
Inv == seats = 0`;
const config = 'INIT Init\nNEXT Next\n';
const pieces = (parts: Iterable<string>): string => [...parts].join('');

// What TLC of April 2026 writes, with the numbers of the states in place of their fingerprints.
describe('files are as TLC writes them', () => {
  it('-dump: all states, variables in its order', () => {
    expect(pieces(stateList(load(body, config), {}))).toBe(
      [
        'State 1:\n/\\ guests = {"a"}\n/\\ seats = 0\n',
        'State 2:\n/\\ guests = {"a"}\n/\\ seats = 1\n',
        'State 3:\n/\\ guests = {}\n/\\ seats = 0\n',
        'State 4:\n/\\ guests = {}\n/\\ seats = 1\n\n',
      ].join('\n'),
    );
  });

  it('-dump dot: edges as they are found, ranks, and a legend of the colours', () => {
    const spec = load(body, config);
    const plain = pieces(dotGraph(spec, { colorize: false, actionLabels: false }, {}));
    expect(plain.split('\n').slice(0, 8)).toEqual([
      'strict digraph DiskGraph {',
      'node [shape=box,style=rounded]',
      'nodesep=0.35;',
      'subgraph cluster_graph {',
      'color="white";',
      '1 [label="/\\\\ guests = {\\"a\\"}\\n/\\\\ seats = 0",style = filled]',
      '1 -> 2 [label="",color="black",fontcolor="black"];',
      '2 [label="/\\\\ guests = {\\"a\\"}\\n/\\\\ seats = 1",tooltip="/\\\\ guests = {\\"a\\"}\\n/\\\\ seats = 1"];',
    ]);
    const coloured = pieces(dotGraph(spec, { colorize: true, actionLabels: true }, {}));
    expect(coloured).toContain('1 -> 3 [label="Fill",color="3",fontcolor="3"];\n');
    expect(coloured).toContain('{rank = same; 1;}\n{rank = same; 2;3;}\n{rank = same; 4;}\n}\n');
    expect(coloured).toMatch(/Open \[label="Open",fillcolor=2\]\nFill .*fillcolor=3\]\n\}\}$/);
  });

  it('of a search that a violation ends, both end there', () => {
    const spec = load(body, `${config}INVARIANT Inv`);
    expect(pieces(stateList(spec, {}))).not.toContain('State 3');
    expect(pieces(stateList(spec, { keepGoing: true }))).toContain('State 4');
    expect(pieces(dotGraph(spec, { colorize: false, actionLabels: false }, {}))).not.toContain(
      '1 -> 3',
    );
  });
});

describe('a counterexample is written', () => {
  it('as a module that can be read back', () => {
    const spec = load(body, `${config}INVARIANT Inv`);
    const text = counterexampleModule(spec, 'Found', check(spec));
    expect(text).toContain('---- MODULE Found ----');
    const again = load(
      `EXTENDS Naturals\n${text.slice(text.indexOf('CounterExample'), text.indexOf('===='))}\nASSUME CounterExample.state = {<<1, [seats |-> 0, guests |-> {"a"}]>>, <<2, [seats |-> 1, guests |-> {"a"}]>>}\nASSUME \\A step \\in CounterExample.action : step[2].name = "Open"`,
      '',
    );
    expect(check(again).verdict).toBe('ok');
  });

  it('for Graphviz, with the actions on the edges', () => {
    const spec = load(body, `${config}INVARIANT Inv`);
    expect(counterexampleGraph(spec, check(spec))).toContain('1 -> 2 [label="Open"];');
  });
});

it('a graph is written up to a step that has no value, and prints nothing again', () => {
  const failing = `EXTENDS Naturals, Sequences, TLC
VARIABLE row
Init == row = <<1>>
Next == PrintT(row) /\\ row' = Tail(row)`;
  const spec = load(failing, config);
  const printed: string[] = [];
  check(spec, { host: { print: (text) => printed.push(text) } });
  const before = printed.length;
  expect(pieces(stateList(spec, {}))).toContain('State 2:\nrow = <<>>');
  expect(pieces(dotGraph(spec, { colorize: false, actionLabels: false }, {}))).toContain('1 -> 2');
  expect(before).toBeGreaterThan(0);
  expect(printed).toHaveLength(before);
});
