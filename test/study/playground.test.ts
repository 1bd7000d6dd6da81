/** What the model checker of a page says about any module. playground.ts has the page itself. */
import { beforeAll, expect, test } from 'vitest';
import { statesShownMax } from '../../harness/conformance/explain/message-chart/message-chart.ts';
import { grammarFiles } from '../../harness/files.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { readAddress } from '../../study/browser/address.ts';
import { fromAddress } from '../../study/browser/packed.ts';
import { modelCheck } from '../../study/player/check-edits.ts';
import { createPlayer } from '../../study/player/player.ts';
import { dataOf, readShared, writeShared } from '../../study/player/shared-specification.ts';
import { walk } from '../../study/player/walk.ts';
import { releasedLinks } from '../released-links.ts';

beforeAll(() => loadGrammar(grammarFiles));

function checked(body: string, config: string) {
  const module = `---- MODULE Mine ----\nEXTENDS Integers, TLC\n${body}\n====`;
  const player = createPlayer(dataOf({ module, config }), async () => ({}));
  return modelCheck(player, 'Mine.cfg', { showsFormula: true });
}

const counter = (next: string, config = '', more = '') =>
  checked(`VARIABLE x\nInit == x = 0\nNext == ${next}\n${more}`, `INIT Init NEXT Next ${config}`);

test('checks PlusCal, and a module below the first', () => {
  const algorithm = '(* --algorithm A { variable x = 0; { l: x := 1 } } *)\nZero == x = 0';
  expect(checked(algorithm, 'INVARIANT Zero').words).toMatch(/^Invariant Zero is violated/);
  const both = 'I == INSTANCE Other\nSmall == x < I!Top\n====\n---- MODULE Other ----\nTop == 2';
  expect(counter("x' = x + 1", 'INVARIANT Small', both).recording?.frames).toHaveLength(3);
});

test('names a step after the action of another module, and not after its wrapper', () => {
  const { recording } = checked(
    `VARIABLES x, steps
INSTANCE Other
Counted == (Raise \\/ Double) /\\ steps' = steps + 1
Pause == UNCHANGED <<x, steps>>
Init == x = 0 /\\ steps = 0
Next == Counted \\/ Pause
Small == x < 2
====
---- MODULE Other ----
EXTENDS Integers
VARIABLE x
Raise == x = 0 /\\ x' = 1
Double == x > 0 /\\ x' = 2 * x`,
    'INIT Init NEXT Next INVARIANT Small',
  );
  const names = recording?.frames.slice(1).map(({ sentence }) => sentence);
  expect(names).toEqual([[{ strong: 'Raise' }], [{ strong: 'Double' }]]);
});

test('says so if there was no property or no state to check, and shows what is printed', () => {
  expect(counter("x' = 1 - x /\\ PrintT(<<x>>)")).toMatchObject({
    verdict: 'ok',
    words: expect.stringMatching(/No invariant and no property/),
    detail: '<<0>>\n<<1>>',
  });
  expect(checked("VARIABLE x\nInit == x \\in {}\nNext == x' = x", 'INIT Init NEXT Next')).toEqual({
    verdict: 'vacuous',
    words: expect.stringMatching(/No state satisfies/),
  });
});

test('explains a deadlock, and gives no verdict on a variable without a bound', () => {
  expect(counter("x < 2 /\\ x' = x + 1").detail).toMatch(/Next is not enabled.*x < 2.*x = 2/s);
  expect(counter("x' = x + 1")).toMatchObject({
    verdict: 'unknown',
    words: expect.stringMatching(/without bound/),
  });
});

test('ends a check and a step by hand before their values fill the tab', () => {
  const module = `---- MODULE Mine ----
EXTENDS Sequences
VARIABLE x
RECURSIVE Doubled(_)
Doubled(s) == IF s = "" THEN s ELSE Doubled(s \\o s)
Init == x = "a"
Next == x' = Doubled(x)
====`;
  const player = createPlayer(dataOf({ module, config: 'INIT Init NEXT Next' }), async () => ({}));
  const limit = expect.stringMatching(/limit of 1024 MB of memory/);
  expect(modelCheck(player, 'Mine.cfg', {})).toMatchObject({ verdict: 'unknown', words: limit });
  const again = createPlayer(player.data, async () => ({}));
  expect(walk(again, { config: 'Mine.cfg', path: [] }).error).toEqual(limit);
});

test('shows the end of a long counterexample, and marks no part of a longer loop', () => {
  const { frames } = counter("x' = x + 1", 'INVARIANT Small', 'Small == x < 999').recording!;
  expect(frames).toHaveLength(statesShownMax);
  expect(frames[0]).toMatchObject({
    sentence: [{ strong: 'After 700 steps' }],
    tables: [{ rows: [{ cells: [{ text: '700' }] }] }],
  });
  const looping = (next: string) =>
    checked(
      `VARIABLE x\nNext == x' = ${next}\nSpec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)\nEnds == <>(x < 0)`,
      'SPECIFICATION Spec PROPERTY Ends',
    );
  const long = looping('(x + 1) % 400');
  expect([long.recording?.loop, long.words]).toEqual([
    undefined,
    expect.stringMatching(/Back to state 1,/),
  ]);
  expect(looping('IF x = 399 THEN 398 ELSE x + 1').words).toMatch(/Back to state 399,/);
});

test.each(releasedLinks)('reads a link of a released version (%#)', async (link) => {
  const json = await fromAddress(readAddress(link.fragment).edit ?? '');
  expect(readShared(JSON.parse(json))).toEqual({ module: link.module, config: link.config });
});

test('writes a version into a link, and tells a newer link from a damaged link', () => {
  const shared = { module: 'A', config: 'B' };
  const json = JSON.parse(writeShared(shared));
  expect(readShared(json)).toEqual(shared);
  expect(readShared({ version: json.version + 1 })).toBe('newer');
  expect(readShared({ version: json.version })).toBe('damaged');
  expect(readShared({ ...json, version: 'one' })).toBe('damaged');
});
