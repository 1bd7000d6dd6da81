/**
 * The idioms with which projects check a log against a specification: each accepts a good log and
 * rejects a bad one.
 */
import { describe, expect, it } from 'vitest';
import type { CheckOptions } from '../../../../harness/tla/check.ts';
import { load, type Run, run } from '../run.ts';

/**
 * A tank whose logged level changes by one. `pump` is not logged, and each step may switch it if
 * `Switches`.
 */
const tank = (log: string): string => String.raw`EXTENDS Integers, Sequences, TLC
CONSTANT Switches
VARIABLES level, pump, at
vars == <<level, pump, at>>
Log == ${log}
Init == level = 0 /\ pump = FALSE /\ at = 1 /\ TLCSet(0, 1)
Next == /\ at <= Len(Log)
        /\ level' \in {level - 1, level + 1} /\ level' = Log[at]
        /\ pump' \in IF Switches THEN BOOLEAN ELSE {pump}
        /\ at' = at + 1 /\ TLCSet(0, at')
Spec == Init /\ [][Next]_vars
Fair == Spec /\ WF_vars(Next)
Over == at > Len(Log)
Busy == [](~Over => [](TLCGet("queue") > 0 \/ Over))
Single == [](~Over => [](TLCGet("queue") = 1 \/ Over))
Advances == [](~Over => [](TLCGet(0) = at + 1 \/ Over))
Counted == [](at >= 1 => [](TLCGet("level") = at))
Ends == <>Over
NeverFull == [](at >= 1 => [](level < 2))
Stop == Over => TLCSet("exit", TRUE)
Deep == TLCGet("stats").diameter = Len(Log) + 1
Said == PrintT(<<TLCGet("queue"), TLCGet("level")>>)
Whole == vars
Logged == <<level, at>>
ByLevel == <<level, TLCGet("level")>>
Full == level = 2
Drains == level' < level
Overflows == level = 9
Report == PrintT(TLCGet("distinct"))
Small == TLCGet("distinct") < 3`;

const good = '<<1, 2, 1, 2>>';
const bad = '<<1, 2, 4, 3>>';

function validate(log: string, config: string, options: CheckOptions = {}): Run {
  const constant = config.includes('Switches') ? '' : 'CONSTANT Switches = FALSE';
  const spec = config.includes('SPECIFICATION') ? '' : 'SPECIFICATION Spec';
  return run(tank(log), `${constant} ${spec} CHECK_DEADLOCK FALSE ${config}`, {}, options);
}

it.each([
  ['PROPERTY Busy', 13],
  ['PROPERTY Busy CONSTRAINT Stop CONSTANT Switches = TRUE', 13],
  ['PROPERTY Single VIEW Whole', 13],
  ['PROPERTY Single VIEW Logged CONSTANT Switches = TRUE', 13],
  ['PROPERTY Advances', 13],
  ['PROPERTY Busy CONSTRAINT Stop', 13],
  ['SPECIFICATION Fair PROPERTY Ends VIEW Whole', 13],
  ['POSTCONDITION Deep', 10],
  ['POSTCONDITION Deep CONSTRAINT Stop', 10],
  ['POSTCONDITIONS Said Deep CONSTRAINT Stop VIEW ByLevel CONSTANT Switches = TRUE', 10],
])('%s', (config, exitCode) => {
  for (const mode of ['breadthFirst', 'depthFirst'] as const) {
    expect(validate(good, config, { mode })).toMatchObject({ verdict: 'ok', exitCode: 0 });
    const rejected = validate(bad, config, { mode });
    expect(rejected).toMatchObject({ verdict: 'violation', exitCode });
    expect(rejected.report).toContain('No step matches line 3 of 4:\n  Log[3] = 4');
    expect(rejected.violation?.disabled?.[0]?.guard?.text).toBe("level' = Log[at]");
    // The counterexample ends at the line that does not match.
    if (exitCode === 13 && mode === 'breadthFirst') expect(rejected.trace.at(-1)?.state[2]).toBe(3);
  }
});

describe('a depth-first search', () => {
  const mode = 'depthFirst';

  it('follows one of the behaviours that match a long log', () => {
    const body = String.raw`EXTENDS Naturals, Sequences, TLC
VARIABLE items
ASSUME TLCGet("config").mode = "bfs"
Init == items = <<>>
Next == \E item \in 1..4 : items' = Append(items, item)
Stop == Len(items) = 150 => TLCSet("exit", TRUE)
Deep == TLCGet("stats").diameter = 151`;
    const config = 'INIT Init NEXT Next CONSTRAINT Stop POSTCONDITION Deep';
    const found = run(body, config, {}, { mode, depthMax: Number.POSITIVE_INFINITY });
    expect(found).toMatchObject({ verdict: 'ok', distinct: 601, depth: 151 });
  });

  it('tells TLCGet what TLC tells it with StateDeque', () => {
    const body = String.raw`EXTENDS Naturals, TLC
VARIABLE x
Tell(who) == PrintT(<<who, x, TLCGet("level"), TLCGet("queue"), TLCGet("diameter")>>)
Init == x = 1
Next == Tell(0) /\ x \in {1, 3} /\ x' \in {2 * x, 2 * x + 1}
Inv == Tell(1)`;
    const printed: string[] = [];
    const host = { print: (text: string) => void printed.push(text.replace(/\D/g, '')) };
    run(body, 'INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE', {}, { mode, host });
    expect(printed.join(' ')).toBe('11111 01101 12202 13212 03212 16313 17323 07323 06313 02203');
  });

  it('within a bound expands a state again when it finds a shorter path', () => {
    const body = String.raw`VARIABLE x
Init == x = "a"
Next == x' \in CASE x = "a" -> {"b", "c"} [] x = "b" -> {"e"} [] x = "c" -> {"d"}
                [] x = "d" -> {"e"} [] OTHER -> {"f"}`;
    const within = (depthMax: number) => run(body, 'INIT Init NEXT Next', {}, { mode, depthMax });
    expect([within(4).verdict, within(5).verdict]).toEqual(['unknown', 'ok']);
  });
});

it('Specification.postcondition is the first of the postconditions', () => {
  const first = (config: string) =>
    load(tank(good), `CONSTANT Switches = FALSE SPECIFICATION Spec ${config}`).postcondition?.name;
  expect(first('POSTCONDITION Deep')).toBe('Deep');
  expect(first('POSTCONDITIONS Said Deep')).toBe('Said');
  expect(first('')).toBeUndefined();
});

describe('TLCGet in a temporal property', () => {
  it('gives the level of each state', () => {
    expect(validate(good, 'PROPERTY Counted').verdict).toBe('ok');
  });

  it('sees the whole queue', () => {
    expect(validate(good, 'PROPERTY Busy CONSTANT Switches = TRUE').exitCode).toBe(0);
    expect(validate(good, 'PROPERTY Single CONSTANT Switches = TRUE').exitCode).toBe(13);
  });

  it('gives the level of each state in a depth-first search', () => {
    const config = 'PROPERTY Counted CONSTANT Switches = TRUE';
    expect(validate(good, config, { mode: 'depthFirst' }).verdict).toBe('ok');
  });
});

describe('a VIEW that merges states', () => {
  const config = 'SPECIFICATION Fair VIEW Logged CONSTANT Switches = TRUE PROPERTIES Busy Ends';

  it('leaves a property about behaviours without a verdict', () => {
    const { verdict, limit } = validate(good, config);
    expect([verdict, limit]).toEqual(['unknown', expect.stringContaining('Ends cannot be')]);
  });

  it('does not hide a postcondition that is false', () => {
    expect(validate(bad, `${config} POSTCONDITION Deep`).exitCode).toBe(10);
  });
});

it('a VIEW with TLCGet("level") tells two visits of one state apart', () => {
  const body = `EXTENDS Naturals, TLC
VARIABLE on
Init == on = FALSE
Next == on' = ~on /\\ TLCGet("level") < 6
View == <<on, TLCGet("level")>>`;
  expect(run(body, 'INIT Init NEXT Next VIEW View CHECK_DEADLOCK FALSE').distinct).toBe(6);
});

describe('after TLCSet("exit", TRUE)', () => {
  it('a temporal property is checked on the states that were expanded', () => {
    expect(validate(good, 'PROPERTY NeverFull CONSTRAINT Stop').exitCode).toBe(13);
    expect(validate(good, 'SPECIFICATION Fair PROPERTY Ends CONSTRAINT Stop').verdict).toBe('ok');
  });

  it('a temporal property that cannot be checked has no verdict', () => {
    const config = 'PROPERTY NeverFull CONSTRAINT Stop VIEW Logged CONSTANT Switches = TRUE';
    expect(validate(good, config).verdict).toBe('unknown');
  });

  it('in an initial state, no state is left for a temporal property', () => {
    const found = validate('<<>>', 'PROPERTY Busy CONSTRAINT Stop');
    expect(found).toMatchObject({ verdict: 'ok', distinct: 1 });
  });

  it('a postcondition prints, and sees the states that were left on the queue', () => {
    const printed: string[] = [];
    const host = { print: (text: string) => void printed.push(text) };
    validate(good, 'PROPERTY Busy CONSTRAINT Stop POSTCONDITION Said', { host });
    expect(printed).toEqual(['<<1, 0>>']);
  });
});

describe('_POSSIBLE', () => {
  it('holds if some state or step satisfies each predicate', () => {
    expect(validate(good, '_POSSIBLE Full Drains')).toMatchObject({ verdict: 'ok', distinct: 5 });
  });

  it('names the predicates that nothing satisfies', () => {
    const { exitCode, report } = validate('<<1, 2>>', '_POSSIBLE Full Drains Overflows');
    expect([exitCode, report]).toEqual([
      10,
      expect.stringContaining('satisfies Drains, Overflows'),
    ]);
  });
});

describe('_PERIODIC', () => {
  const ticking = (step: number): (() => number) => {
    let now = 0;
    return () => (now += step);
  };

  it('is evaluated once a minute', () => {
    const printed: string[] = [];
    const host = { print: (text: string) => void printed.push(text) };
    expect(validate(good, '_PERIODIC Report', { host, clock: ticking(1) }).verdict).toBe('ok');
    expect(printed).toEqual([]);
    expect(validate(good, '_PERIODIC Report', { host, clock: ticking(60_000) }).verdict).toBe('ok');
    expect([...new Set(printed)]).toEqual(['1', '2', '3', '4', '5']);
  });

  it('ends the search when it is false', () => {
    const found = validate(good, '_PERIODIC Small POSTCONDITION Deep', { clock: ticking(60_000) });
    expect(found).toMatchObject({ exitCode: 10, distinct: 3, violation: { name: 'Small' } });
  });
});
