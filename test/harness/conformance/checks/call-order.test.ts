/** A mapping may read the order of calls, although the key of a world leaves that out. */
import { beforeAll, expect, it } from 'vitest';
import { drive } from '../../../../harness/conformance/checks/drive.ts';
import { refine } from '../../../../harness/conformance/checks/refine.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import { call, defineModel, freeClients, type Model } from '../../../../harness/model-api.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';

beforeAll(() => loadGrammar(grammarFiles));

function specOf(guard: string, joined = 'Append(line, c)') {
  const text = String.raw`---- MODULE Line ----
EXTENDS Sequences
VARIABLE line
Init == line = <<>>
Join(c) == (\A i \in DOMAIN line : line[i] # c) /\ ${guard} /\ line' = ${joined}
Next == \E c \in {"a", "b", "c"} : Join(c)
====`;
  const config = { text: 'INIT Init NEXT Next', file: 'Line.cfg' };
  return loadSpec({ resolver: memoryResolver({ 'Line.tla': text }), specPath: 'Line.tla', config });
}

const nodes = ['a', 'b', 'c'];
const step = (state: number) => ({ state, effects: [] });
const program = { start: () => step(0), receive: () => undefined, call: () => step(1) };
const scope = {
  config: 'Line.cfg',
  protocol: { name: 'line', nodes, clients: nodes, program: () => program },
  workload: (world) => freeClients(world, 1).map((client) => call(client, 'join')),
  options: {},
  faults: [],
  crashesMax: 0,
} satisfies Partial<Model['replay']>;
const model = defineModel({
  name: 'line',
  mapping: {
    module: 'Line',
    abstraction: ({ history }) => ({ line: history.map(({ process }) => process) }),
    actions: { call: ({ node }) => ['Join', node] },
  },
  replay: { ...scope, settled: () => true },
  refine: { ...scope, worldsMax: 100 },
});

it('refine accepts the code, and covers every order', () => {
  const result = refine(model, specOf('TRUE'));
  expect(result).toMatchObject({ verdict: 'ok', edges: 15, realised: 15 });
});

it('drive covers every order', () => {
  const result = drive(model, { replaySpec: specOf('TRUE'), refineSpec: specOf('TRUE') });
  expect(result).toMatchObject({ verdict: 'ok', cover: { edges: 15, taken: 15 } });
});

it('refine finds a step that is wrong after only one order of calls', () => {
  const { verdict, failure } = refine(model, specOf('line # <<"c", "b">>'));
  expect(verdict).toBe('violation');
  expect(failure?.events).toMatchObject([{ node: 'c' }, { node: 'b' }, { node: 'a' }]);
});

it('refine finds a step whose result would fit the other order', () => {
  const sorted = `SelectSeq(<<"a", "b", "c">>, LAMBDA d : d = c \\/ \\E i \\in DOMAIN line : line[i] = d)`;
  expect(refine(model, specOf('TRUE', sorted)).failure?.events).toHaveLength(2);
});
