/** The parts of the study site that need no browser. */

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { replay } from '../../harness/conformance/checks/replay.ts';
import { loadCompiler } from '../../harness/conformance/mutants/patch.ts';
import { grammarFiles } from '../../harness/files.ts';
import { check } from '../../harness/tla/check.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { labFolder } from '../../scripts/new/lab-files.ts';
import { compileModules } from '../../study/collect/compiled-modules.ts';
import { collectLab } from '../../study/collect/lab-data.ts';
import { ideas } from '../../study/page/ideas.ts';
import { renderMarkdown, renderReadme } from '../../study/page/markdown.ts';
import { sourcesView } from '../../study/page/step-view.ts';
import { codeMarkup } from '../../study/page/text.ts';
import { lockData } from '../../study/page/tla-guide.ts';
import { alignmentOf, type StepFacts } from '../../study/player/alignment.ts';
import { changesIn } from '../../study/player/changes.ts';
import { shownFailure } from '../../study/player/check-edits.ts';
import { otherSideOf, readPatches } from '../../study/player/edits.ts';
import type { Frame } from '../../study/player/playback.ts';
import { createPlayer } from '../../study/player/player.ts';
import { readSequence } from '../../study/player/sequence.ts';
import { plainText } from '../../study/player/words.ts';

const around = {
  folder: 'specs/lock',
  pages: new Set(['lock', 'raft']),
  texts: new Map([
    ['impl/lock/lock.ts', ''],
    ['specs/lock/configs/MCLockTwo.cfg', ''],
  ]),
  configs: [{ name: 'MCLockBrokenLate.cfg', path: '', root: '' }],
};
const render = (text: string) => renderMarkdown(`# Lock\n\nLead.\n\n${text}`, around).body.text;

describe('a README', () => {
  test.each([
    '<script>alert(1)</script>',
    'a <img src=x onerror=alert(1)> b',
    '[a](javascript:alert(1))',
    '![a](https://example.com/a.png)',
    '| <script> |\n|---|\n| `<script>` |',
    '```mermaid\nsequenceDiagram\n  a->>b: <script>\n```',
  ])('stays text: %j', (text) => {
    expect(render(text)).not.toMatch(/<script|<img|href=/);
  });

  test.each([
    ['[a](../../impl/lock/lock.ts)', '#file=impl%2Flock%2Flock.ts'],
    ['[a](../raft/README.md#limits)', 'raft.html#s-limits'],
    ['[a](../raft)', 'raft.html'],
    ['`...BrokenLate`', '#check=MCLockBrokenLate.cfg'],
    ['[a](../paxos)', undefined],
    ['[a](../../.env)', undefined],
  ])('links %s to %s', (text, href) => {
    expect(/href="([^"]*)"/.exec(render(text))?.[1]).toBe(href);
  });

  test('ends its lesson with the table of clauses, which links to the configurations', () => {
    const row = '| one holder | `SafeInv` | [MCLockTwo](configs/MCLockTwo.cfg) |';
    const table = `| clause | property | configuration |\n|---|---|---|\n${row}`;
    const { lesson } = renderReadme(`# Lock\n\n**Safe.**\n\n${table}\n\n## A run\n`, around);
    expect(lesson.body.text).toMatch(/A run.*What checks the guarantee.*<table>/);
    expect(lesson.body.text).toContain(
      '<td><code>SafeInv</code></td><td><a href="#file=specs%2Flock%2Fconfigs%2FMCLockTwo.cfg">MCLockTwo</a></td>',
    );
  });

  test('is a lesson up to the heading Reference, outside a code block', () => {
    const text = '# Lock\n\n```sh\n# Reference\n```\n\n## Why\n\n# Reference\n\n## Limits\n';
    const titles = Object.values(renderReadme(text, around)).map(
      ({ sections }) => sections.at(-1)?.title,
    );
    expect(titles).toEqual(['Why', 'Limits']);
    expect(renderReadme('# Lock\n\n## Why\n', around).reference.body.text).toBe('');
  });

  test('links a term to its idea once, and not in a heading, a link or code', () => {
    const text = '# Lock\n\n## Quorum\n\n[quorum](../raft) `quorum` Quorums, a quorum, a cap, CAP';
    const links = renderReadme(text, around).lesson.body.text.matchAll(/href="(.*?)".*?>(.*?)</g);
    expect([...links].map(([, href, term]) => `${term} ${href}`)).toEqual([
      'quorum raft.html',
      'Quorums quorums.html',
      'CAP cap.html',
    ]);
  });

  test.each(ideas)('has the figure that the page $name borrows', ({ figure }) => {
    const { lesson } = renderReadme(
      readFileSync(`specs/${figure.protocol}/README.md`, 'utf8'),
      around,
    );
    expect([...lesson.figures.keys()]).toContain(figure.name);
  });

  test('gets a Run button for a command that is split over lines', () => {
    const text =
      '```sh\nnpx lockstep check MCLock.tla \\\n  --config configs/MCLockBrokenLate.cfg\n```';
    expect(render(text)).toContain('data-configs="MCLockBrokenLate.cfg"');
  });

  test('has diagrams with lanes, lost messages and notes', () => {
    const text = 'sequenceDiagram\n participant n_b as b\n a--xn_b: Put\n Note over n_b,a: x#59; y';
    expect(readSequence(text)).toMatchObject({
      lanes: ['b', 'a'],
      rows: [
        { kind: 'lost', from: 1, to: 0, text: 'Put', stop: 0 },
        { kind: 'note', from: 0, to: 1, text: 'x; y', stop: 1 },
      ],
    });
    expect(readSequence('flowchart LR')).toBeUndefined();
  });
});

describe('a row of a diagram', () => {
  const message = { type: 'Put', source: 'a', dest: 'b' };
  const run: readonly StepFacts[] = [
    {
      node: 'a',
      event: { type: 'call', node: 'a', operation: 'put' },
      effects: [{ kind: 'send', message }],
      actions: [{ name: 'Ask', text: 'Ask(a, 1)' }],
      isRefused: false,
    },
    {
      node: 'b',
      event: { type: 'deliver', message },
      effects: [],
      actions: [{ name: 'Store', text: 'Store(b)' }],
      isRefused: true,
    },
  ];
  const sequenceOf = (rows: string) => readSequence(`sequenceDiagram\n${rows}`)!;
  const align = (rows: string) =>
    alignmentOf(sequenceOf(rows), run, new Set(['Ask', 'Store', 'Evict']));
  const fitting = 'Note over a: Ask(a): it asks\na->>b: Put x\nNote over b: Store NOT ALLOWED';

  test('is aligned with its step, and a message shares a stop with the note on its arrival', () => {
    expect(align(fitting)).toEqual({ steps: [0, 1, 1], unmatched: [] });
    expect(sequenceOf(fitting).rows.map(({ stop }) => stop)).toEqual([0, 1, 1]);
  });

  test.each([
    ['an action that is not taken', 'Note over b: Evict: it makes room'],
    ["another node's action", 'Note over a: Store: it stores'],
    ['other arguments', 'Note over a: Ask(a, 2): it asks'],
    ['a refusal of an allowed step', 'Note over a: Ask NOT ALLOWED'],
    ['a node that does nothing', 'Note over c: it waits'],
    ['another type of message', 'a->>b: PutAll'],
    ['the other direction', 'b->>a: Put'],
    ['the wrong order', 'Note over b: Store\nNote over a: Ask'],
  ])('does not match with %s', (_, rows) => {
    expect(align(rows).unmatched).toHaveLength(1);
  });
});

describe('"How to read TLA+"', () => {
  beforeAll(() => loadGrammar(grammarFiles));
  const load = createPlayer(lockData, async () => ({})).spec;

  test('has a correct module, and variants that violate what the text says', () => {
    const outcomes = lockData.configs.map(({ name }) => check(load(name).specification));
    expect(outcomes.map(({ violation, verdict }) => violation?.name ?? verdict)).toEqual([
      'ok',
      'MutualExclusionInv',
      'NoStarvationProp',
      'NoStarvationProp',
    ]);
  });

  test('explains each operator, and no part of a longer word', () => {
    const tips = (text: string) =>
      [...codeMarkup(text, 'tla').text.matchAll(/title="[^"]*">([^<]*)/g)].map(
        ([, symbol]) => symbol,
      );
    expect(tips("INDEX' = S \\ T \\cup U \\infinity ~> x")).toEqual([
      '&#39;',
      '\\',
      '\\cup',
      '~&gt;',
    ]);
  });

  test('changes are shown as leaves', () => {
    const spec = load('Lock.cfg');
    const state = (value: unknown) => spec.toState({ phase: value, holders: new Set() });
    const [before, after] = [
      { sagas: [{ asked: 2, log: [1] }] },
      { sagas: [{ asked: 3, log: [1, 7] }] },
    ].map(state);
    const [row] = changesIn({ variables: spec.variables, before, after }, new Map());
    expect(row?.spec.map(plainText).sort()).toEqual([
      'phase.sagas[1].asked 2 → 3',
      'phase.sagas[1].log + 7',
    ]);
  });
});

describe('edits', () => {
  const texts = new Map([
    ['A.tla', 'Init == TRUE\nTake(c) ==\n  /\\ TRUE'],
    ['a.ts', '/** @spec A!Take */\nfunction take() {\n}\nfunction other() {\n}'],
  ]);

  test('an action leads to its function, and back', () => {
    expect(otherSideOf({ file: 'A.tla', line: 3 }, texts)).toEqual({ file: 'a.ts', line: 1 });
    expect(otherSideOf({ file: 'a.ts', line: 2 }, texts)).toEqual({ file: 'A.tla', line: 2 });
    expect(otherSideOf({ file: 'a.ts', line: 4 }, texts)).toBeUndefined();
  });

  const patch = { file: 'a.ts', from: 0, to: 1, text: '' };
  test.each([
    [{}],
    [[null]],
    [[{ ...patch, to: 999 }]],
    [[{ ...patch, file: 'b.ts' }]],
    [[patch, patch]],
  ])('a link with invalid patches is refused: %j', (json) => {
    expect(readPatches([patch], texts)).toEqual([patch]);
    expect(readPatches(json, texts)).toBeUndefined();
  });
});

test('what only `run` and `soak` import stays out of the page', async () => {
  const files: Record<string, string> = {
    'model.ts': `import { mapping } from './mapping.ts'; import { run } from './run.ts'; import { big } from './soak.ts';
      export const other = { run: 7 }; export const model = { mapping, run, soak: { protocol: big } };`,
    'mapping.ts': 'export const mapping = {};',
  };
  const modules = await compileModules('model.ts', (file) => files[file], await loadCompiler());
  expect([...modules.keys()]).toEqual(['model.ts', 'mapping.ts']);
  expect(modules.get('model.ts')).toContain('{ run: 7 }');
});

test('a step in which a handler throws is captioned so', async () => {
  await loadGrammar(grammarFiles);
  const lab = labFolder('lab-counter');
  const { file, check: model } = lab.stages.find((stage) => stage.file.endsWith('.ts'))!;
  const draft = lab.files.get(file)!.replace(/onAdd\(.*\{/, '$& throw new Error("no");');
  const data = await collectLab({ ...lab, files: new Map(lab.files).set(file, draft) });
  const player = createPlayer({ ...data, model }, () => import('../../harness/model-api.ts'));
  const built = await player.model();
  const { failure } = replay(built, player.spec(built.replay.config), { seed: 1, histories: 3 });
  const { recording } = await shownFailure(player, failure!);
  expect(plainText(recording!.frames.at(-1)!.sentence)).toMatch(
    /^server receives Add from \w+, and throws an exception$/,
  );
});

test.each(['Fits', '++', '||'])(
  'a refused step marks the line that uses the false %s',
  (within) => {
    const lines = ['Put ==', '  /\\ FitsAll + 1', `  /\\ x ${within} y`].map((text) => ({ text }));
    const spec = { name: 'Put', file: 'Queue.tla', line: 10, prose: '', lines };
    const at = { file: 'Queue.tla', line: 3, endLine: 3, within };
    const frame = {
      pairs: [{ action: 'Put', spec }],
      verdicts: [{ kind: 'specification', at }],
      changes: [],
      planted: [],
    } as unknown as Frame;
    const kinds = [...sourcesView(frame).text.matchAll(/class="line (\w*)"/g)];
    expect(kinds.map(([, kind]) => kind)).toEqual(['', '', 'false']);
  },
);
