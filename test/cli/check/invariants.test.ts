/** Invariants on the command line: `--inductive`, and TLC's `-inv` and `-invlevel`. */
import { expect, test } from 'vitest';
import type { CheckOptions } from '../../../harness/tla/check.ts';
import { checkInductive } from '../../../harness/tla/induction.ts';
import type { CheckOutcome } from '../../../harness/tla/outcomes.ts';
import type { OutcomeJson } from '../../../harness/tla/trace/outcome-json.ts';
import { root } from '../../../scripts/repository.ts';
import { counts, load, run } from '../../harness/tla/run.ts';
import { lockstep } from '../command.ts';

test.each<[string[], number, number, string]>([
  [['--inductive', 'InductiveInv', '--inv', 'ConsistentInv'], 0, 0, '=> ConsistentInv holds'],
  [['--inductive', 'TypeOK /\\ ConsistentInv'], 12, 2, 'counterexample to induction'],
  [['--inductive', 'TypeOK /\\ sent = RM'], 12, 1, 'Init => CheckInv1 is false'],
  [['--inductive', 'TypeOK', '-inv', 'ConsistentInv'], 12, 1, 'TypeOK => ConsistentInv is false'],
  [['--inductive', 'ConsistentInv'], 75, 0, 'a finite range'],
  [['-invlevel', '3', '-suppressMessages', '2149,2132'], 12, 3, '-suppressMessages has no effect'],
  [['-invlevel', '3', '-generate', '-messagesAsErrors', '2149'], 12, 3, 'has no effect'],
])('%j exits with %i and a trace of %i states', async (flags, exitCode, states, remark) => {
  const { stdout } = await lockstep(
    ['check', 'examples/inductive-invariant/Voting.tla', '--json', ...flags],
    root,
  );
  const result: OutcomeJson = JSON.parse(stdout);
  expect([result.exitCode, result.trace.length]).toEqual([exitCode, states]);
  expect(result.remarks?.at(-1)).toContain(remark);
});

test.each(['CONSTRAINT Init', 'VIEW Parity'])(
  '%s hides no counterexample to induction',
  (entry) => {
    const body = String.raw`EXTENDS Naturals VARIABLE x
Init == x = 0  Next == x' = 2 * x  Inv == x \in {0, 2}  Parity == x % 2`;
    const spec = load(body, `INIT Init NEXT Next INVARIANT Inv ${entry}`);
    expect(checkInductive(spec, { invariant: 'Inv', implied: [] }, {}).exitCode).toBe(12);
  },
);

test('\\subseteq assigns like \\in SUBSET, in Init, Next and ENABLED', () => {
  const body = (within: string): string => String.raw`VARIABLES x, y
Below(v, s) == v ${within} s
Init == x ${within} {1, 2, 3} /\ Below(y, x) /\ x ${within} {1, 2}
Next == x' ${within} (y \cup {4}) /\ Below(y', x') /\ y' ${within} x
Inv == ENABLED Next`;
  const [ours, plain] = ['\\subseteq', '\\in SUBSET'].map((within) => {
    const outcome = run(body(within), 'INIT Init NEXT Next INVARIANT Inv');
    return `${outcome.verdict} ${counts(outcome)}`;
  });
  expect(ours).toBe(plain);
  expect(ours).toMatch(/^ok 27 /);
});

function induction(invariant: string, options: CheckOptions = {}): CheckOutcome {
  const body = String.raw`EXTENDS Integers, Sequences, TLC VARIABLES n, log, k
Init == n = 1 /\ log = <<1>> /\ k = 1  Next == UNCHANGED <<n, log, k>>
Logs == log \in {<<>>, <<1>>, <<2>>}  One == n = 1
Inv == ${invariant}`;
  const spec = load(body, 'INIT Init NEXT Next INVARIANT Inv One');
  return checkInductive(spec, { invariant: 'Inv', implied: [] }, options);
}

test.each([
  [['Logs', '(log = <<>> \\/ Head(log) = 1)', 'n \\in 0..1', 'k = n'], 4],
  [['n \\in Nat', 'n < 3', 'Logs', 'k \\in Int', 'k > -1', 'n >= k'], 18],
  [['log \\in Seq(Nat)', 'Logs', 'k \\in 0..n', 'n \\in 0..1'], 9],
  [['(n = 0 \\/ n = 1)', 'k <= n', 'Logs', 'k \\in 0..5'], 9],
])('every rotation of the conjuncts %j has %i states', (conjuncts, distinct) => {
  for (const i of conjuncts.keys()) {
    const rotated = [...conjuncts.slice(i), ...conjuncts.slice(0, i)];
    expect(induction(rotated.join(' /\\ '))).toMatchObject({ verdict: 'ok', distinct });
  }
});

test('a conjunct may rely on the ones before it, and is an error without them', () => {
  const guarded = (guard: string): CheckOutcome =>
    induction(String.raw`Logs /\ n \in 1..2 /\ k \in 1..2 /\ ${guard} /\ Head(log) = 1`);
  expect(guarded('Len(log) = n * k')).toMatchObject({ verdict: 'ok', distinct: 1 });
  expect(guarded('TRUE').violation?.kind).toBe('evaluation');
});

test('a false conjunct prunes the ranges of the other variables', () => {
  let evaluations = 0;
  const outcome = induction(
    String.raw`k \in 1..500 /\ Logs /\ n \in 1..500 /\ Print(n, n < 2) /\ k <= n`,
    {
      host: { print: () => void evaluations++ },
    },
  );
  expect(outcome).toMatchObject({ verdict: 'ok', distinct: 3 });
  expect(evaluations).toBeLessThan(2000);
});

test('a remark names an invariant of the configuration that is not implied', () => {
  const remarks = (range: string): unknown =>
    induction(String.raw`Logs /\ k = 1 /\ n \in ${range}`).remarks?.join();
  expect(remarks('1..2')).toContain('Inv does not imply One');
  expect(remarks('{1}')).not.toContain('not imply');
});
