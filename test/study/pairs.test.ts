/**
 * The specification in the lessons: every README's pairs match the sources, and every switch has a
 * counterexample.
 */
import { beforeAll, describe, expect, test } from 'vitest';
import { grammarFiles } from '../../harness/files.ts';
import { check } from '../../harness/tla/check.ts';
import { describeOutcome } from '../../harness/tla/report.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { textbookOf } from '../../scripts/repository.ts';
import { sourcesOf } from '../../study/collect/sources.ts';
import { readPair } from '../../study/page/pair-view.ts';
import { readTextbook, textbookComment } from '../../study/page/textbook-view.ts';
import { lockData } from '../../study/page/tla-guide.ts';
import { variantOf } from '../../study/page/variant-view.ts';
import { modelCheck } from '../../study/player/check-edits.ts';
import { definitionOf } from '../../study/player/definitions.ts';
import { patched } from '../../study/player/patches.ts';
import { createPlayer } from '../../study/player/player.ts';
import { selectedProtocols } from '../selected-protocols.ts';

beforeAll(() => loadGrammar(grammarFiles));

test.each(selectedProtocols)(
  'the lesson of %s shows its specification beside its code',
  async (name) => {
    const model = await locateModel(name);
    const { readme, texts, configs } = sourcesOf(model, model.project);
    const textbooks = await Promise.all(textbookOf(name).map(locateModel));
    const mutants = [model, ...textbooks].flatMap((each) => each.mutants);
    const [lesson = ''] = readme.split('\n# Reference');
    // A lesson has rules, and each rule has a pair with a switch.
    expect(lesson).toContain('\n## Rule 1');
    // The page draws each pair itself, and must not repeat the README's excerpts.
    expect(readme).not.toContain('npm run readme');
    for (const rule of lesson.split('\n## ').filter((each) => /^Rule \d/.test(each)))
      expect(rule).toMatch(/<!-- pair:[\s\S]*\swithout: /);
    for (const [comment] of readme.matchAll(/<!-- pair:[\s\S]*?-->/g)) {
      const pair = readPair(comment, texts, configs);
      expect.soft(pair, comment).toBeDefined();
      // The function has the definition's name, with a small first letter.
      const expectedName = pair?.spec.passage.name.replace(/^./, (first) => first.toLowerCase());
      expect.soft(pair?.code.passage.name, comment).toBe(expectedName);
      const { config, patches = [] } = pair ?? {};
      if (config === undefined) continue;
      const restored = configs.find((each) => each.name === pair?.restored);
      expect.soft(restored?.states, comment).toBeDefined();
      const shown = pair?.variant.flatMap(({ lines }) => lines.filter(({ kind }) => kind !== ''));
      expect.soft(shown, comment).not.toEqual([]);
      // The tests of the models check that these configurations give what is expected.
      const fails =
        mutants.some(({ spec }) => spec?.config === config) ||
        model.configs.some((each) => each.file === config && 'violation' in each.expect);
      expect.soft(fails, comment).toBe(patches.length === 0);
      if (fails) continue;
      const data = { ...lockData, configs, texts: [...texts, ...patched(texts, patches)] };
      const { specification } = createPlayer(data, async () => ({})).spec(config);
      const { violation } = check(specification, { statesMax: 20_000 });
      expect.soft(violation?.name ?? 'none', comment).toMatch(/Inv$|Prop$|^Refines/);
    }
  },
);

test.each(selectedProtocols.filter((name) => textbookOf(name).length > 0))(
  'the lesson of %s has a listing of its whole textbook version',
  async (name) => {
    const model = await locateModel(name);
    const { readme, texts, configs } = sourcesOf(model, model.project);
    const [comment = ''] = textbookComment.exec(readme) ?? [];
    expect(comment).toMatch(/^<!-- textbook/);
    const rows = readTextbook(comment, texts, configs) ?? [];
    expect(rows.length).toBeGreaterThan(2);
    const lines = rows.flatMap(({ spec, code }) => [...spec, ...code]);
    for (const file of new Set(lines.map((line) => line.file))) {
      const shown = lines.filter((line) => line.file === file).map(({ text }) => text);
      expect(shown.join('\n')).toBe(texts.get(file)?.trimEnd());
    }
    expect(lines.some(({ kind }) => kind === 'marked')).toBe(true);
  },
);

test('a switch shows the definitions and constants that its configuration replaces', () => {
  const texts = new Map([
    ['A.tla', 'Take ==\n  /\\ free\n  /\\ Hold\nGrab ==\n  /\\ Hold\nNever == FALSE'],
    ['A.cfg', 'CONSTANTS\n  N = 2\n  Crash <- Never'],
    ['ABroken.cfg', 'CONSTANTS\n  N = 1\n  Crash <- Never\n  Take <- Grab'],
  ]);
  const configs = [
    { name: 'A.cfg', path: 'A.cfg', root: 'A.tla', states: 3 },
    { name: 'ABroken.cfg', path: 'ABroken.cfg', root: 'A.tla' },
  ];
  const signs = { '': ' ', removed: '-', added: '+' };
  expect(
    variantOf('ABroken.cfg', texts, configs).map(({ lines }) =>
      lines.map(({ kind, text }) => signs[kind] + text),
    ),
  ).toEqual([
    ['-Take ==', '-  /\\ free', '+Grab ==', '   /\\ Hold'],
    ['-N = 2', '+N = 1', '+Take <- Grab'],
  ]);
});

test('the marked steps of a liveness counterexample can be repeated', () => {
  const module = String.raw`---- MODULE Ring ----
VARIABLE x
Move(from, to) == x = from /\ x' = to
Next == Move(0, 1) \/ Move(1, 2) \/ Move(2, 3) \/ Move(3, 1)
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Returns == []<>(x = 0)
====`;
  const texts: [string, string][] = [
    ['Ring.tla', module],
    ['Ring.cfg', 'SPECIFICATION Spec PROPERTY Returns'],
  ];
  const configs = [{ name: 'Ring.cfg', path: 'Ring.cfg', root: 'Ring.tla' }];
  const player = createPlayer({ ...lockData, configs, texts }, async () => ({}));
  const { recording, words } = modelCheck(player, 'Ring.cfg', {});
  const { timeline, loop = 0 } = recording ?? {};
  const chart = timeline?.kind === 'chart' ? timeline : undefined;
  const repeated = ['Move(1, 2)', 'Move(2, 3)', 'Move(3, 1)'];
  expect(chart?.loop).toBe(loop);
  expect(chart?.rows.slice(loop).map(({ title }) => title)).toEqual(repeated);
  expect(words).toContain('Back to state 2, for ever');
  const { specification } = player.spec('Ring.cfg');
  expect(describeOutcome(specification, check(specification))).toContain(
    'Move(3, 1): back to state 2',
  );
});

describe('a name', () => {
  const texts = new Map([
    ['A.tla', 'EXTENDS Naturals, B\nI == INSTANCE C\nTake(c) ==\n  /\\ Free\nNext == 1'],
    ['C.tla', 'Free == 3\nOnly == 4'],
    ['B.tla', 'Freed == 1\nFree == 2'],
    ['a.ts', '/** @spec A!Take */\nfunction take() {\n  free();\n}'],
  ]);

  test.each([
    ['Free', 'Free == 2'],
    ['I!Free', 'Free == 3'],
    ['Only', undefined],
  ])('%s opens %s', (name, text) => {
    expect(definitionOf(name, 'A.tla', texts)?.lines[0]?.text).toBe(text);
  });

  test.each(['A!Give', 'A!Take `Next`', 'A!Take code: a.ts take `busy`', 'A!Take without: No.cfg'])(
    'that is missing makes no pair: %s',
    (text) => {
      expect(readPair('<!-- pair: A!Take `Free` -->', texts, [])?.code.passage.lines).toHaveLength(
        3,
      );
      expect(readPair(`<!-- pair: ${text} -->`, texts, [])).toBeUndefined();
    },
  );
});
