/** The grading of the labs, without a browser. The nightly suite has five seeds. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { grammarFiles } from '../../harness/files.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { type LabFolder, labFolder, labNames } from '../../scripts/new/lab-files.ts';
import { collectLab } from '../../study/collect/lab-data.ts';
import type { CheckResult } from '../../study/player/check-edits.ts';
import { checkLab, type LabPlan } from '../../study/player/check-lab.ts';
import { shownStepsMax } from '../../study/player/data.ts';
import { createPlayer } from '../../study/player/player.ts';
import { OwnFolder } from '../cli/own-folder.ts';
import { isNightly } from '../effort.ts';
import { answers, edited, solutionOf } from './lab-answers.ts';

const seeds = isNightly ? [1, 2, 3, 4, 5] : [1];

beforeAll(() => loadGrammar(grammarFiles));

/** The last result that is not `ok`, or else the last one. */
async function grade(lab: LabFolder, text: string, given: Partial<LabPlan>): Promise<CheckResult> {
  const plan = { stage: 0, seed: 1, regressions: [], ...given };
  const files = new Map(lab.files).set(lab.stages[plan.stage]!.file, text);
  const data = await collectLab({ ...lab, files });
  const results: CheckResult[] = [];
  const player = createPlayer(data, () => import('../../harness/model-api.ts'));
  await checkLab(player, plan, (result) => results.push(result));
  return results.findLast(({ verdict }) => !/ok|running/.test(verdict)) ?? results.at(-1)!;
}

describe.each(labNames.flatMap((name) => seeds.map((seed) => [name, seed] as const)))(
  '%s with seed %i',
  (name, seed) => {
    const lab = labFolder(name);
    const stages = lab.stages.map(({ file }, stage) => ({ file, stage, number: stage + 1 }));

    test.each(stages)('stage $number passes its solution', async ({ stage }) => {
      const { verdict, words } = await grade(lab, solutionOf(lab, stage), {
        stage,
        seed,
        events: 500,
      });
      expect(verdict, words).toBe('ok');
    });

    // With the page's whole budget of events.
    test.runIf(isNightly).each(stages)(
      'stage $number passes the whole solution',
      async ({ file, stage }) => {
        const text = solutionOf(
          lab,
          stages.findLastIndex((each) => each.file === file),
        );
        expect((await grade(lab, text, { stage, seed })).verdict).toBe('ok');
      },
    );

    test.each(stages)('stage $number refutes the draft before it', async ({ file, stage }) => {
      const isNew = stages[stage - 1]?.file !== file;
      const text = isNew ? lab.files.get(file)! : solutionOf(lab, stage - 1);
      const { verdict, words, recording } = await grade(lab, text, { stage, seed });
      expect(verdict, words).toBe('violation');
      expect(recording?.frames.length).toBeLessThanOrEqual(shownStepsMax);
    });

    test.each(Object.entries(answers[name]!.mistakes))(
      'refutes a draft that %s',
      async (_, [number, ...edits]) => {
        const stage = number - 1;
        const text = edited(solutionOf(lab, stage), edits);
        const { verdict, words } = await grade(lab, text, { stage, seed, shrinkTriesMax: 0 });
        expect(verdict, words).toBe('violation');
        expect(words).not.toMatch(/exception/);
      },
    );

    const solution = lab.files.get('solution.ts') ?? '';
    // Without acknowledgements the coordinator repeats its decision for ever, which is correct.
    for (const [head, method] of solution.matchAll(/^ {2}(?!onDone)(\w+)\(.*\{$/gm))
      test(`refutes an empty ${method}`, async () => {
        const text = edited(solution, [[head, '$& return;']]);
        const { verdict } = await grade(lab, text, {
          stage: stages.length - 2,
          seed,
          shrinkTriesMax: 0,
        });
        expect(verdict).toBe('violation');
      });
  },
);

test.each([
  ['lab-lock', 'owner = None\n', 'owner != c\n', /is written #/],
  ['lab-lock', 'owner = None\n', 'owner == None\n', /equality is written =/],
  ['lab-lock', 'UNCHANGED owner', 'TRUE', /UNCHANGED owner/],
  ['lab-counter', 'id > last[c]', 'last[c] != id', /is written #/],
  ['lab-counter', 'id > last[c]', 'last[c] !== id', /is written #/],
  ['lab-counter', 'id > last[c]', 'last[c] == id - 1', /equality is written =/],
  ['lab-counter', 'id > last[c]', 'id === 1', /equality is written =/],
  ['lab-counter', 'id > last[c]', '(id > 0) && (id > last[c])', /is written \/\\/],
  ['lab-counter', 'id > last[c]', 'id > 2 || id > last[c]', /is written \\\//],
  ['lab-counter', "total' = total + 1", 'total += 1', /x' = x \+ 1/],
  ['lab-counter', "last' = [last EXCEPT ![c] = id]", "last[c]' = id", /EXCEPT/],
  ['lab-commit', ' /\\ UNCHANGED phase', '', /UNCHANGED phase/],
  ['lab-election', `role' = "follower"`, "role' = 'follower'", /double quotes/],
])('%s says what to write if %j is written %j', async (name, find, slip, advice) => {
  const lab = labFolder(name);
  const stage = lab.stages.length - 1;
  const { words } = await grade(lab, edited(solutionOf(lab, stage), [[find, slip]]), { stage });
  expect(words).toMatch(advice);
});

test.each([
  [
    'lab-election',
    'with a helper',
    [
      ['Grant(', 'Give('],
      ['Next ==', 'Grant(c, t) == Give(c, t)\n$&'],
    ],
  ],
  [
    'lab-commit',
    'that leaves out a step without a change',
    [['Yes(source) ==', '$&\n  /\\ source \\notin heard']],
  ],
  [
    'lab-lock',
    'with a third variable',
    [
      [/VARIABLES|service == <</g, '$& z,'],
      ['Init ==', '$& z = 0 /\\'],
      [/\(c\) ==/g, "$&\n  /\\ z' = 0"],
    ],
  ],
] as const)('%s passes a specification %s', async (name, _, edits) => {
  const lab = labFolder(name);
  const stage = lab.stages.length - 1;
  const { verdict, words } = await grade(lab, edited(solutionOf(lab, stage), edits), { stage });
  expect(verdict, words).toBe('ok');
});

describe('the counter', () => {
  const lab = labFolder('lab-counter');
  const start = lab.files.get('counter.ts')!;

  test('fails a regression run first, although its messages have new fields', async () => {
    const { script } = await grade(lab, start, {});
    const text = edited(start, [["'Add'", "'Add', { id: 1 }"]]);
    const { subject, verdict } = await grade(lab, text, {
      regressions: [{ ...script!, stage: 0 }],
    });
    expect([subject, verdict]).toEqual(['Regression runs', 'violation']);
  });

  test.each([
    [/#id: use a field/, [[/(?<=this\.)id|id = 0/g, '#$&']]],
    [/Math.random: count/, [['id += 1', 'id += Math.random()']]],
    [/setTimeout: use/, [['onCall(): void {', '$& setTimeout(() => {});']]],
    [/as a method/, [['onCall(): void', 'onCall = () =>']]],
    [/JSON cannot carry/, [['id: this.id', '$&, ids: new Set()']]],
    [
      /state in fields/,
      [
        [/this\.last/g, 'last'],
        ['export class', 'const last = {}; $&'],
      ],
    ],
  ] as const)('refuses what it cannot simulate: %s', async (advice, edits) => {
    const { verdict, words } = await grade(lab, edited(solutionOf(lab, 0), edits), {});
    expect([verdict, words]).toEqual(['error', expect.stringMatching(advice)]);
  });

  test.each([
    ['onAdded', 'onAddded', /Client needs a method onAdded/],
    ['export class Server', 'class Server', /must export the classes/],
    ["'server'", "'sever'", /sever/],
  ])('names the cause if %s is written %s', async (find, slip, cause) => {
    expect((await grade(lab, edited(start, [[find, slip]]), {})).words).toMatch(cause);
  });
});

test.each([
  ['lab-lock', 0],
  ['lab-counter', 0],
  ['lab-commit', 4],
])('lockstep new %s writes a README whose command grades a stage', async (name, stage) => {
  const [own, lab] = [new OwnFolder(), labFolder(name)];
  onTestFinished(() => own.remove());
  await own.run('new', name);
  const readme = readFileSync(join(own.path, name, 'README.md'), 'utf8');
  const [, file = '', command = ''] =
    [...readme.matchAll(/Edit `(.*?)`.*`npx lockstep (.*)`/g)][stage] ?? [];
  const words = command
    .replace(/--events \d+/, '--events 3000 --seed 1 --jobs 1 --no-shrink')
    .split(' ');
  expect(await own.run(...words)).toMatchObject({ status: 12 });
  writeFileSync(join(own.path, name, file), solutionOf(lab, stage));
  expect(await own.run(...words)).toMatchObject({ status: 0 });
});
