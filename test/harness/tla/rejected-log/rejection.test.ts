/** The explanation of a rejected log, for the ways in which trace specifications are written. */
import { expect, it } from 'vitest';
import { type Run, run } from '../run.ts';

/** A till with two drawers. The refund in the third line takes more than drawer 2 has. */
function till(next: string, config = 'POSTCONDITION Accepted CHECK_DEADLOCK FALSE'): Run {
  const body = String.raw`EXTENDS Integers, Sequences, TLC
VARIABLES cash, l
Log == <<[e |-> "pay", d |-> 1, n |-> 9], [e |-> "pay", d |-> 2, n |-> 5],
         [e |-> "refund", d |-> 2, n |-> 7], [e |-> "pay", d |-> 1, n |-> 1]>>
Pay(d, n) == n > 0 /\ n < 99 /\ cash[d] < 99 /\ cash' = [cash EXCEPT ![d] = @ + n]
Refund(d, n) == cash[d] >= n /\ cash' = [cash EXCEPT ![d] = @ - n]
Init == cash = <<0, 0>> /\ l = 1
More == l <= Len(Log)
${next}
Spec == Init /\ [][Next]_<<cash, l>> /\ WF_l(Next)
Accepted == TLCGet("stats").diameter > 20
Ends == <>(~More)
GoesOn == More => ENABLED Next`;
  return run(body, `SPECIFICATION Spec ${config}`);
}

const plain = String.raw`Is(e) == More /\ Log[l].e = e /\ l' = l + 1
IsPay == Is("pay") /\ Pay(Log[l].d, Log[l].n)
IsRefund == Is("refund") /\ Refund(Log[l].d, Log[l].n)`;
const next = String.raw`${plain}
Next == IsPay \/ IsRefund`;

function reasonOf({ violation }: Run): unknown {
  const guard = violation?.disabled?.[0]?.guard;
  return [violation?.rejection?.line?.number, guard?.text, guard?.left?.value];
}

it.each([
  ['the event is tested first', next],
  [
    'the event and the witness are tested last',
    String.raw`Next == More /\ l' = l + 1 /\ \E d \in 1..2 :
  \/ Pay(d, Log[l].n) /\ Log[l].d = d /\ Log[l].e = "pay"
  \/ Refund(d, Log[l].n) /\ Log[l].d = d /\ Log[l].e = "refund"`,
  ],
  [
    'the line is a parameter, and the actions are in a LET',
    String.raw`Line(i) == Log[i]
Next == LET x == Line(l)
            Do(e, A) == x.e = e /\ A /\ l' = l + 1
        IN More /\ (Do("pay", Pay(x.d, x.n)) \/ Do("refund", Refund(x.d, x.n)))`,
  ],
  [
    'the line is read in an action whose argument is a witness',
    String.raw`At(d, i) == /\ Log[i].d = d /\ l' = l + 1
            /\ IF Log[i].e = "pay" THEN Pay(d, Log[i].n) ELSE Refund(d, Log[i].n)
Next == \E d \in 1..2 : LET same == d IN At(same, l)`,
  ],
  [
    'the level is the line number',
    String.raw`x == Log[TLCGet("level")]
Next == l' = l /\ CASE x.e = "pay" -> Pay(x.d, x.n) [] OTHER -> Refund(x.d, x.n)`,
  ],
  [
    'unlogged steps lead deeper than the logged ones',
    String.raw`${plain}
Tip == l = 1 /\ cash[1] < 105 /\ cash' = <<IF cash[1] = 0 THEN 100 ELSE cash[1] + 1, 0>> /\ l' = l
Next == Tip \/ IsPay \/ IsRefund`,
  ],
  [
    'a step is a composition',
    String.raw`${plain}
Count == cash' = <<0, cash[2]>> /\ l' = l
Next == IsPay \/ (Count \cdot IsRefund)`,
  ],
])('finds the line and the guard if %s', (_, text) => {
  expect(reasonOf(till(text))).toEqual([3, 'cash[d] >= n', 5]);
});

it.each(['', 'PROPERTY Ends CHECK_DEADLOCK FALSE', 'INVARIANT GoesOn'])(
  'explains the end of the counterexample with the configuration "%s"',
  (config) => expect(reasonOf(till(next, config))).toEqual([3, 'cash[d] >= n', 5]),
);

it('lists the actions for other events together, after the one that got furthest', () => {
  const { report, violation } = till(next);
  expect(violation?.disabled?.map(({ action }) => action)).toEqual(['IsRefund']);
  expect(report).toMatch(/line 3 of 4:\n.*"refund".*\n {2}IsRefund is not enabled\n/);
  expect(report).toMatch(/for other kinds of line: IsPay$/);
});

it('blames a logged value that the next state does not have', () => {
  const text = String.raw`Next == /\ More /\ l' = l + 1
        /\ \E n \in 1..9 : Pay(Log[l].d, n)
        /\ cash'[Log[l].d] = Log[l].n`;
  expect(reasonOf(till(text))).toEqual([4, "cash'[Log[l].d] = Log[l].n", 10]);
});

it('blames an action constraint that matches the log', () => {
  const text = String.raw`Next == More /\ l' = l + 1 /\ Pay(Log[l].d, Log[l].n)
Matches == Log[l].n # 7`;
  const config = 'ACTION_CONSTRAINT Matches POSTCONDITION Accepted CHECK_DEADLOCK FALSE';
  expect(reasonOf(till(text, config))).toEqual([3, 'Log[l].n # 7', 7]);
});

it('explains the deepest state if each process has its own log', () => {
  const body = String.raw`EXTENDS Naturals, Sequences, TLC
VARIABLES total, at
Logs == <<<<1, 3>>, <<2, 9>>>>
Init == total = 0 /\ at = <<1, 1>>
Next == \E p \in 1..2 : /\ at[p] <= Len(Logs[p]) /\ Logs[p][at[p]] = total + 1
                        /\ total' = total + 1 /\ at' = [at EXCEPT ![p] = @ + 1]
Accepted == TLCGet("stats").diameter = 5`;
  const found = run(body, 'INIT Init NEXT Next POSTCONDITION Accepted CHECK_DEADLOCK FALSE');
  expect(found.report).toContain('No step is possible from the furthest state, at depth 4');
  expect(reasonOf(found)).toEqual([undefined, 'Logs[p][at[p]] = total + 1', 9]);
});

it('blames no line if the whole log was matched', () => {
  const found = till(String.raw`Next == More /\ l' = l + 1 /\ Pay(Log[l].d, Log[l].n)`);
  expect([found.exitCode, found.violation?.rejection]).toEqual([10, undefined]);
});

it('does not take a table that is read in any order for a log', () => {
  const body = String.raw`VARIABLE x
Jump == <<3, 0, 2>>
Init == x = 1
Next == Jump[x] # 0 /\ x' = Jump[x]`;
  const { exitCode, violation } = run(body, 'INIT Init NEXT Next');
  expect([exitCode, violation?.rejection]).toEqual([11, undefined]);
});

it('explains a deadlock in an action that the configuration overrides', () => {
  const body = String.raw`EXTENDS Naturals
VARIABLE x
Init == x = 0
Step == FALSE
Up == x < 2 /\ x' = x + 1
Next == Step`;
  const [first] = run(body, 'INIT Init NEXT Next CONSTANT Step <- Up').violation?.disabled ?? [];
  expect([first?.action, first?.guard?.text]).toEqual(['Up', 'x < 2']);
});
