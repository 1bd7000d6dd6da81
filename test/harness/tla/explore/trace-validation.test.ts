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
  ['PROPERTY Busy CONSTANT Switches = TRUE', 13],
  ['PROPERTY Single VIEW Whole', 13],
  ['PROPERTY Single VIEW Logged CONSTANT Switches = TRUE', 13],
  ['PROPERTY Advances', 13],
  ['PROPERTY Busy CONSTRAINT Stop', 13],
  ['SPECIFICATION Fair PROPERTY Ends VIEW Whole', 13],
  ['POSTCONDITION Deep', 10],
  ['POSTCONDITION Deep CONSTRAINT Stop', 10],
  ['POSTCONDITIONS Said Deep CONSTRAINT Stop VIEW ByLevel CONSTANT Switches = TRUE', 10],
])('%s', (config, exitCode) => {
  expect(validate(good, config)).toMatchObject({ verdict: 'ok', exitCode: 0 });
  const rejected = validate(bad, config);
  expect(rejected).toMatchObject({ verdict: 'violation', exitCode });
  // The counterexample ends at the line that does not match.
  if (exitCode === 13) expect(rejected.trace.at(-1)?.state[2]).toBe(3);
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
    expect(validate(good, 'PROPERTY Single CONSTANT Switches = TRUE').exitCode).toBe(13);
  });

  it('has no verdict in a depth-first search', () => {
    const { verdict, limit } = validate(good, 'PROPERTY Busy', { mode: 'depthFirst' });
    expect([verdict, limit]).toEqual(['unknown', expect.stringContaining('TLCGet("queue")')]);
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
