/**
 * Steps as TLC names them in its files, and what a specification can ask about a simulation or a
 * counterexample. The expected forms are those of TLC's main branch of April 2026.
 */
import { describe, expect, it } from 'vitest';
import { behaviourModule, dotGraph, stateList, writeTrace } from '../../../../harness/tla/api.ts';
import { type CheckOptions, check } from '../../../../harness/tla/check.ts';
import { load, run } from '../run.ts';

const shelf = String.raw`EXTENDS Naturals, Sequences, TLC, TLCExt
VARIABLE x
Init == x = 0
Put(item, k) == x = 0 /\ x' = k
Take(k) == x = 1 /\ x' = k + 1
Old == FALSE
New == x = 2 /\ x' = 3
Either(r) == (x = 3 /\ x' = 4) \/ (x = 4 /\ x' = r.to)
Next == \/ \E item \in {"jar"}, k \in {1} : Put(item, k)
        \/ \E k \in {x} : Take(k)
        \/ Old \/ Either([to |-> 5])
        \/ LET Local(k) == x = 5 /\ x' = k IN Local(6)
        \/ x = 6 /\ Take(x + 1)
        \/ x = 6 /\ x' = 0
Small == x < 1
Forward == x' > x
Shallow == TLCGet("level") < 3
Shown == [y |-> x + 100]
Save == PrintT(ToTrace(CounterExample)) /\ FALSE
Counted == TLCGet("stats").traces < TLCGet("config").traces
Told == PrintT(<<TLCGet("action").name, Len(Trace), Trace[1]._action.name>>)
Name == TLCGet("action").name
ToldStep == PrintT(<<Name, Name', TLCGet("level"), TLCGet("level")'>>)`;
const config = 'INIT Init NEXT Next CONSTANT Old <- New ';

function graph(more = ''): string {
  const spec = load(shelf, config + more);
  return [...dotGraph(spec, { colorize: false, actionLabels: true }, {})].join('');
}

function printedBy(more: string, options: CheckOptions = {}): readonly string[] {
  const printed: string[] = [];
  run(shelf, config + more, {}, { ...options, host: { print: (text) => void printed.push(text) } });
  return printed;
}

describe('-dump', () => {
  it('labels each edge with the action and the arguments that TLC knows before the search', () => {
    const labels = [...graph().matchAll(/-> \d+ \[label="(.*)",color/g)].map(([, label]) => label);
    expect(labels.join(' ')).toBe(
      String.raw`Put(\"jar\",1) Next New Either([to |-> 5]) Either([to |-> 5]) Local(6) Next`,
    );
  });

  it('has no edge that an action constraint excludes', () => {
    expect(graph()).toContain('7 -> 1');
    expect(graph('ACTION_CONSTRAINT Forward')).not.toContain('7 -> 1');
  });

  it('shows the ALIAS, with the state as its tooltip', () => {
    expect(graph('ALIAS Shown')).toContain('2 [label="y = 101",tooltip="x = 1"];');
  });

  it('has the states of a search that TLCGet bounds', () => {
    const spec = load(shelf, `${config}CONSTRAINT Shallow`);
    const { distinct } = check(spec);
    expect([distinct, [...stateList(spec, {})].length]).toEqual([3, 3]);
  });
});

it('-dumpTrace json has the location and the parameters of each action', () => {
  const spec = load(shelf, `${config}INVARIANT Small`);
  const { counterexample } = JSON.parse(writeTrace('trace.json', spec, check(spec)));
  expect(counterexample.action[0][1]).toEqual({
    name: 'Put',
    location: { beginLine: 5, beginColumn: 17, endLine: 5, endColumn: 31, module: 'Test' },
    context: { item: 'jar', k: 1 },
    parameters: ['item', 'k'],
  });
});

it('a postcondition sees the counterexample, and leaves the violation as the result', () => {
  const more = 'INVARIANT Small POSTCONDITION Save';
  expect(printedBy(more)).toEqual(['<<[x |-> 0], [x |-> 1]>>']);
  expect(run(shelf, config + more)).toMatchObject({
    exitCode: 12,
    remarks: ['after the violation, POSTCONDITION Save is false'],
  });
});

it('a named register keeps its value, and the statistics count the initial states', () => {
  const body = String.raw`${shelf}
ASSUME TLCSet("s:high", 0)
High == x > TLCGet("s:high") => TLCSet("s:high", x)
Post == TLCGet("s:high") = 6 /\ TLCGet("stats").initial = 1`;
  expect(run(body, `${config}CONSTRAINT High POSTCONDITION Post`).verdict).toBe('ok');
});

describe('a simulation', () => {
  const twoSteps = { mode: 'simulate', simulation: { traces: 1, depth: 3 } } as const;

  it('writes the action above each state of a behaviour', () => {
    let text = '';
    const onBehaviour: CheckOptions['onBehaviour'] = (spec, states) => {
      text = behaviourModule(spec, 'b_0_0', states.slice(0, 2));
    };
    run(shelf, config, {}, { ...twoSteps, onBehaviour });
    expect(text).toBe(String.raw`---------------- MODULE b_0_0 -----------------
\* <Init line 4, col 9 to line 4, col 13 of module Test>
STATE_1 ==${' '}
x = 0


\* <Put("jar",1) line 5, col 17 to line 5, col 31 of module Test>
STATE_2 ==${' '}
x = 1


${'='.repeat(49)}
`);
  });

  it('tells an invariant its action and the behaviour so far', () => {
    expect(printedBy('INVARIANT Told', twoSteps)).toEqual([
      '<<"Init", 1, "Init">>',
      '<<"Put", 2, "Init">>',
      '<<"Next", 3, "Init">>',
    ]);
  });

  it('tells an action constraint about both of its states', () => {
    expect(printedBy('ACTION_CONSTRAINT ToldStep', twoSteps)).toEqual([
      '<<"Init", "Put", 1, 2>>',
      '<<"Put", "Next", 2, 3>>',
    ]);
  });

  it('fails if a postcondition is false at its end', () => {
    const { verdict, exitCode } = run(shelf, `${config}POSTCONDITION Counted`, {}, twoSteps);
    expect([verdict, exitCode]).toEqual(['violation', 10]);
  });

  it('replaces a step that the constraints exclude, and names the action that it chose', () => {
    const body = String.raw`EXTENDS Naturals
VARIABLE x
Init == x = 0
Up(by) == x' = x + by
Also == x' = x + 2
Next == Up(1) \/ Up(2) \/ Also
Even == x % 2 = 0`;
    const seen: string[] = [];
    const onBehaviour: CheckOptions['onBehaviour'] = (_, states) => {
      expect(states.at(-1)?.state).toEqual([58]);
      seen.push(...states.map(({ action }) => action.name));
    };
    const simulation = { traces: 1, depth: 30 };
    run(body, 'INIT Init NEXT Next CONSTRAINT Even', {}, { ...twoSteps, simulation, onBehaviour });
    expect(new Set(seen)).toEqual(new Set(['Init', 'Up', 'Also']));
  });
});
