/** The specification in the lessons: every README's pairs match the sources, and every switch has a counterexample. */
import { beforeAll, describe, expect, test } from 'vitest';
import { grammarFiles } from '../../harness/files.ts';
import { check } from '../../harness/tla/check.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { sourcesOf } from '../../study/collect/sources.ts';
import { readPair } from '../../study/page/pair-view.ts';
import { lockData } from '../../study/page/tla-guide.ts';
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
    const [lesson = ''] = readme.split('\n# Reference');
    expect(lesson).toContain('<!-- pair:');
    for (const rule of lesson.split('\n## ').filter((each) => /^Rule \d/.test(each)))
      expect(rule).toMatch(/<!-- pair:[\s\S]*\swithout: /);
    for (const [comment] of readme.matchAll(/<!-- pair:[\s\S]*?-->/g)) {
      const pair = readPair(comment, texts, configs);
      expect.soft(pair, comment).toBeDefined();
      const { config, patches = [] } = pair ?? {};
      if (config === undefined) continue;
      // The tests of the models check that these configurations give what is expected.
      const fails =
        model.mutants.some(({ spec }) => spec?.config === config) ||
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
