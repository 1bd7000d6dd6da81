/** The playground and `lockstep check` get the same texts, and must say the same about them. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { grammarFiles } from '../../harness/files.ts';
import { translateModule } from '../../harness/tla/pluscal/translate.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { type CheckResult, runChecks } from '../../study/player/check-edits.ts';
import { createPlayer, type Player } from '../../study/player/player.ts';
import { dataOf } from '../../study/player/shared-specification.ts';
import { type Position, walk } from '../../study/player/walk.ts';
import { OwnFolder } from '../cli/own-folder.ts';

const own = new OwnFolder();
beforeAll(() => loadGrammar(grammarFiles));
afterAll(() => own.remove());

const moduleOf = (body: string): string =>
  `---- MODULE Mine ----\nEXTENDS Integers, Sequences, TLC\n${body}\n====\n`;

const counter = (next: string, more = ''): string =>
  moduleOf(`VARIABLE x\nInit == x = 0\nNext == ${next}\n${more}`);

const bank = moduleOf(String.raw`VARIABLES balance, steps
Init == balance = 0 /\ steps = 0
Count == steps' = steps + 1
Deposit == balance' = balance + 2
Withdraw == balance > 0 /\ balance' = balance - 1
Next == (Deposit \/ Withdraw) /\ Count
Even == \A a \in {1, 3} : balance # a
Shown == [euros |-> 100 * balance]`);

const algorithm = moduleOf('(* --algorithm A { variable x = 0; { l: x := 1 } } *)\nSmall == x < 2');
/** The algorithm has been edited after its translation. */
const edited = (value: number): string =>
  translateModule(algorithm, 'Mine.tla', []).text.replace('x := 1', `x := ${value}`);

const plain = 'INIT Init NEXT Next';

/** Each input with its verdict, and with a text that the page must show. */
const inputs: Record<string, readonly [module: () => string, config: string, string, string]> = {
  'a pass': [() => counter("x' = 1 - x", 'Ok == x < 2'), `${plain} INVARIANT Ok`, 'ok', 'No viol'],
  'no property': [() => counter("x' = 1 - x"), plain, 'ok', 'no property was checked'],
  'an action that is never taken': [
    () => counter("x' = x", "Far == x > 5 /\\ x' = 0\nBoth == Next \\/ Far"),
    'INIT Init NEXT Both',
    'ok',
    'takes Far',
  ],
  'an invariant with a witness': [() => bank, `${plain} INVARIANT Even`, 'violation', 'a = 1'],
  'an action property': [
    () => moduleOf("VARIABLE t\nInit == t = 2\nNext == t' = 0\nGrows == [][t' >= t]_t"),
    `${plain} PROPERTY Grows`,
    'violation',
    "false: t' >= t",
  ],
  'liveness without fairness': [
    () => counter("x' = 1", 'Spec == Init /\\ [][Next]_x\nDone == <>(x = 1)'),
    'SPECIFICATION Spec PROPERTY Done',
    'violation',
    'WF_vars(Next)',
  ],
  'a cycle of several steps': [
    () =>
      moduleOf(String.raw`VARIABLE x
Move(from, to) == x = from /\ x' = to
Next == Move(0, 1) \/ Move(1, 2) \/ Move(2, 3) \/ Move(3, 1)
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Returns == []<>(x = 0)`),
    'SPECIFICATION Spec PROPERTY Returns',
    'violation',
    'Back to state 2, for ever',
  ],
  'a deadlock': [() => counter("x < 2 /\\ x' = x + 1"), plain, 'violation', 'false: x < 2'],
  'a false assumption': [
    () => counter("x' = x", 'N == 1\nASSUME N > 2'),
    plain,
    'violation',
    'N = 1',
  ],
  'an evaluation error': [() => counter("x' = <<1>>[x]"), plain, 'error', 'in: <<1>>[x]'],
  'a failed assertion': [() => counter(`Assert(x > 0, "no") /\\ x' = x`), plain, 'error', 'Assert'],
  'no initial state': [
    () => moduleOf("VARIABLE x\nInit == x \\in {}\nNext == x' = x"),
    plain,
    'vacuous',
    'No state satisfies',
  ],
  'a forgotten prime': [
    () =>
      moduleOf(String.raw`VARIABLES x, y
Init == x = 0 /\ y = 0
Set == x' = 1 /\ y = 1
Next == Set \/ UNCHANGED <<x, y>>`),
    plain,
    'vacuous',
    'lack a prime? ',
  ],
  'a state predicate as a property': [
    () => counter("x' = 1", 'Zero == x = 0'),
    `${plain} PROPERTY Zero`,
    'unknown',
    'Write INVARIANT Zero',
  ],
  'random steps': [() => counter("x' = RandomElement({0})"), plain, 'unknown', 'random values'],
  'an algorithm': [() => algorithm, 'INVARIANT Small', 'ok', 'No violation was found'],
  'an edited algorithm that fails': [
    () => edited(2),
    'SPECIFICATION Spec INVARIANT Small',
    'violation',
    'The algorithm was used instead. Delete the translation',
  ],
  'an edited algorithm that passes': [
    () => edited(0),
    'SPECIFICATION Spec INVARIANT Small',
    'unknown',
    'The algorithm passes',
  ],
  'a syntax error': [() => counter("x' = ("), plain, 'error', 'Mine.tla:'],
  'a missing module': [
    () => counter("x' = x", 'I == INSTANCE Elsewhere'),
    plain,
    'error',
    'paste the module Elsewhere below the ====',
  ],
};

const playerOf = (module: string, config: string): Player =>
  createPlayer(dataOf({ module, config }), async () => ({}));

async function inPage(module: string, config: string): Promise<CheckResult> {
  const results: CheckResult[] = [];
  await runChecks(playerOf(module, config), { configs: ['Mine.cfg'] }, (each) =>
    results.push(each),
  );
  return results.at(-1)!;
}

/** The parts of the report. The counterexample's states begin with their numbers. */
async function inTerminal(module: string, config: string) {
  writeFileSync(join(own.path, 'Mine.tla'), module);
  writeFileSync(join(own.path, 'Mine.cfg'), config);
  const { stdout } = await own.run('check', 'Mine.tla', '--workers', '1');
  const [head = '', ...lines] = stdout.trimEnd().split('\n');
  const isOwn = (line: string): boolean => /^(npx |Reason: )/.test(line);
  const [, before = '', trace = '', after = ''] =
    /^(.*?)(^ {2}1 {2}Initial.*?\n\n|$(?!\n))(.*)/ms.exec(
      lines.filter((line) => !isOwn(line)).join('\n'),
    ) ?? [];
  const [, closing, lasso = '', loop] = /^ +(?:(.*): )?(back to state (\d+).*)/m.exec(trace) ?? [];
  const steps = [...trace.matchAll(/^ +\d+ {2}(.*)/gm)].map(([, name]) => name).slice(1);
  return {
    verdict: /^\[(\w+)\]/.exec(head)?.[1],
    counts: /(\d+) distinct +(\d+) generated +depth (\d+)/.exec(head)?.slice(1),
    steps: closing === undefined ? steps : [...steps, closing],
    /** The state to which a lasso returns, counted from 1. */
    loop: loop === undefined ? undefined : Number(loop),
    // The remedies for a translation are commands.
    lines: `${before}\n${lasso}\n${after}`
      .split('\n')
      .map((line) => line.replace(/(; write one|\. Keep the).*/, '')),
  };
}

/** The page's words for the terminal's first line, and in place of a command. */
const ownWords = [
  /no violation was found\./,
  /no violation was found, but the check, or a part of it, had nothing to test\./,
  /searched \d+ distinct states? \(\d+ generated, depth \d+\) in [\d.]+ s\./,
  /delete the translation, from begin translation to end translation: it is not needed here\./,
];

/** What the page says besides these lines of the terminal and of the module. */
function onlyInPage(said: string, lines: readonly string[]): string {
  const known = lines.map((line) => line.trim().toLowerCase()).sort((a, b) => b.length - a.length);
  return [...ownWords, ...known]
    .reduce<string>((rest, each) => rest.replace(each, ''), said.toLowerCase())
    .replace(/^[\s.]+|[\s.]+$/g, '');
}

test.each(Object.entries(inputs))('%s', async (_, [module, config, verdict, text]) => {
  const terminal = await inTerminal(module(), config);
  const page = await inPage(module(), config);
  const said = `${page.words} \n${page.detail ?? ''}`;
  expect([page.verdict, terminal.verdict]).toEqual([verdict, verdict]);
  expect(said).toContain(text);
  const counts = /(\d+) distinct states? \((\d+) generated, depth (\d+)/.exec(said)?.slice(1);
  expect(counts).toEqual(terminal.counts);
  // The page has no options, so it must not advise one.
  expect(said).not.toContain('--coverage');
  const lines = terminal.lines.map((each) => each.replace(/; --coverage .*/, ''));
  for (const line of lines) expect(said.toLowerCase()).toContain(line.trim().toLowerCase());
  // The page also quotes the definition of a violated property.
  const quoted = module()
    .split('\n')
    .filter((line) => line === page.detail?.split('\n')[0]);
  expect(onlyInPage(said, [...lines, ...quoted])).toBe('');
  const { timeline, loop } = page.recording ?? {};
  const rows = timeline?.kind === 'chart' ? timeline.rows.slice(1) : [];
  const steps = rows.map(({ title }) => title).filter((title) => title !== 'Nothing happens');
  expect(steps).toEqual(terminal.steps);
  // The page marks the first step of the loop, and its row 0 is the terminal's state 1.
  expect(loop).toBe(terminal.loop);
});

test('both name a step after the alternative that it takes, and show the ALIAS', async () => {
  const config = `${plain} INVARIANT Even ALIAS Shown`;
  expect((await inTerminal(bank, config)).steps).toEqual(['Deposit', 'Withdraw']);
  const { recording } = await inPage(bank, config);
  expect(recording?.frames.at(-1)?.tables).toMatchObject([
    { rows: [{ name: 'euros', cells: [{ text: '100', isChanged: true }] }] },
  ]);
});

describe('Step through', () => {
  const positionAfter = (module: string, config: string, ...steps: string[]): Position =>
    walk(playerOf(module, config), { config: 'Mine.cfg', path: ['() 0', ...steps] });

  test('has the names of steps, the witness and the ALIAS of Check', async () => {
    const config = `${plain} INVARIANT Even ALIAS Shown`;
    const { choices, verdicts, tables } = positionAfter(
      bank,
      config,
      'Deposit() 0',
      'Withdraw() 0',
    );
    expect(choices.map(({ title }) => title)).toEqual(['Deposit', 'Withdraw']);
    const { words, detail } = await inPage(bank, config);
    expect(words).toContain(verdicts[0]!.title);
    expect(detail).toContain(verdicts[0]!.lines!.join('\n'));
    expect(tables[0]?.rows.map(({ name }) => name)).toEqual(['euros']);
  });

  const stops = (more: string): string => counter("x < 2 /\\ x' = x + 1", more);
  test.each([
    ['a deadlock', '', ''],
    ['a deadlock that is allowed', '', 'CHECK_DEADLOCK FALSE'],
    ['a deadlock beyond the constraint', 'Low == x < 2', 'CONSTRAINT Low'],
    ['a step that an action constraint excludes', "Low == x' < 2", 'ACTION_CONSTRAINT Low'],
    ['an invariant beyond the constraint', 'Low == x < 2', 'CONSTRAINT Low INVARIANT Low'],
    ['an invariant without a value', 'Odd == <<1, 1>>[x + 1] = 1', 'INVARIANT Odd'],
    ['an action property', "Low == [][x' < 2]_x", 'PROPERTY Low'],
  ])('ends as `lockstep check` does for %s', async (_, definition, statement) => {
    const module = stops(definition);
    const config = `${plain} ${statement}`;
    const terminal = await inTerminal(module, config);
    const steps = statement.startsWith('ACTION') ? ['Next() 0'] : ['Next() 0', 'Next() 0'];
    const [verdict] = positionAfter(module, config, ...steps).verdicts;
    expect(verdict === undefined).toBe(terminal.verdict === 'ok');
    const report = terminal.lines.join('\n').toLowerCase();
    for (const line of verdict ? [verdict.title.slice(0, -1), ...verdict.lines!] : [])
      expect(report).toContain(line.trim().toLowerCase());
  });

  test('follows a link whose steps have the names of an earlier version', () => {
    const { taken } = positionAfter(bank, plain, 'Count() 0', 'Count() 1');
    expect(taken.slice(1).map(({ title }) => title)).toEqual(['Deposit', 'Withdraw']);
  });

  test('offers no step under a false assumption', () => {
    const { verdicts, choices } = positionAfter(counter("x' = x", 'N == 1\nASSUME N > 2'), plain);
    expect([verdicts[0]?.lines?.join(), choices]).toEqual([expect.stringMatching(/N = 1/), []]);
  });

  test('takes the steps of an edited algorithm', () => {
    const { verdicts } = positionAfter(edited(2), 'SPECIFICATION Spec INVARIANT Small', 'l() 0');
    expect(verdicts[0]?.title).toBe('Invariant Small is violated.');
  });
});
