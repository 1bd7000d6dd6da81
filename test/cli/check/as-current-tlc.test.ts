/**
 * The outputs that other programs read, against those of TLC's main branch of December 2026. The
 * folder current-tlc/ has what TLC printed with `-tool` for each configuration, without the
 * messages about the machine. Ok.cfg also had `-coverage 1` and `-dump dot,actionlabels`.
 */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { root } from '../../../scripts/repository.ts';
import { OwnFolder } from '../own-folder.ts';
import { readStream } from '../tlc/recordings.ts';

const folder = new OwnFolder();
afterAll(() => folder.remove());
const write = (name, text) => writeFileSync(join(folder.path, name), text);
const read = (name) => readFileSync(join(folder.path, name), 'utf8');
cpSync(join(root, 'test/cli/check/current-tlc'), folder.path, { recursive: true });

const check = async (config, ...words) =>
  (await folder.run('check', 'Till.tla', '-config', `${config}.cfg`, ...words)).stdout;

const messagesOf = (output, codes) =>
  readStream(output).messages.filter(({ code }) => codes.includes(code));

test.each(['Ok', 'Invariant', 'Deadlock', 'Step', 'Initial'])(
  '-tool has the messages of TLC for %s.cfg',
  async (config) => {
    // The version, the mode, the time, the progress, the out-degree, and what only -coverage adds.
    const others = [2262, 2187, 2186, 2269, 2268, 2201, 2202, 2221];
    const comparable = (output) =>
      readStream(output)
        .messages.filter(({ code }) => !others.includes(code) && code < 2772)
        .map(({ code, severity, text }) => ({
          code,
          severity,
          // The indented lines are an explanation, or TLC's estimate of collisions.
          text: text.replace(/\n {2}.*|\d{4}-\d\d-\d\d [\d:]+| \([\d,]+ d?s\/min\)/g, ''),
        }));
    const theirs = comparable(read(`${config}.out`));
    // A slow machine reports its progress more often.
    const ours = comparable(await check(config, '-tool')).filter(
      ({ code }, i, all) => code !== 2200 || all[i + 1]?.code === 2199,
    );
    expect(ours).toEqual(theirs);
  },
);

test('-dump dot is the graph of TLC, with numbers for its fingerprints', async () => {
  await check('Ok', '-dump', 'dot,actionlabels', 'ours.dot');
  const numbers = new Map();
  const numbered = read('Till.dot').replace(/-?\d{10,}/g, (fingerprint) => {
    if (!numbers.has(fingerprint)) numbers.set(fingerprint, numbers.size + 1);
    return numbers.get(fingerprint);
  });
  const sorted = (dot) =>
    dot.replace(/(?<=rank = same; )[\d;]+/g, (rank) => rank.split(';').sort().join());
  expect(sorted(read('ours.dot'))).toBe(sorted(numbered));
});

describe('-coverage', async () => {
  const headings = [2772, 2773, 2774, 2778, 2779];
  /** Each heading with its code, and the lines below it without their costs. */
  const rowsOf = (output) => {
    const rows = [];
    for (const { code, text } of messagesOf(output, [...headings, 2221, 2775])) {
      if (headings.includes(code)) rows.push({ code, text, lines: [] });
      else rows.at(-1).lines.push(text.replace(/(: \d+):\d+$/, '$1'));
    }
    // TLC lists the variables in the order of a hash table.
    return rows.sort((a, b) =>
      a.code === 2779 && b.code === 2779 ? a.text.localeCompare(b.text) : 0,
    );
  };
  const theirs = rowsOf(read('Ok.out'));
  const output = await check('Ok', '-tool', '-coverage', '1');
  const ours = rowsOf(output);

  test('has the rows of TLC, with their counts', () => {
    const heading = ({ code, text }) => `${code} ${text}`;
    expect(ours.map(heading)).toEqual(theirs.map(heading));
  });

  test('has no line that TLC lacks', () => {
    for (const [i, { lines }] of ours.entries())
      expect(theirs[i].lines).toEqual(expect.arrayContaining(lines));
  });

  test('has every line of TLC with the count 0, and every outer line of Pay and Count', () => {
    for (const [i, { text, lines }] of theirs.entries()) {
      const pattern = /^<(Pay|Count) /.test(text) ? /^ +line/ : /: 0$/;
      const wanted = lines.filter((line) => pattern.test(line));
      expect(ours[i].lines).toEqual(expect.arrayContaining(wanted));
    }
  });

  test('has the same lines without -tool', async () => {
    const lines = messagesOf(output, [...headings, 2221, 2202]).map(({ text }) => text);
    expect(await check('Ok', '-coverage', '1')).toContain(lines.join('\n'));
  });

  test('keeps its counts in a checkpoint, and prints none that cover only a part', async () => {
    const rows = (text) => text.match(/^(<| +\|*line ).*/gm);
    const resumed = async (name, ...words) => {
      await check('Ok', '-metadir', name, '--states', '9', ...words);
      return check('Ok', '-recover', name, '-coverage', '1');
    };
    const whole = rows(await check('Ok', '-coverage', '1'));
    expect(rows(await resumed('counted', '-coverage', '1'))).toEqual(whole);
    const late = await resumed('uncounted');
    expect([rows(late), late]).toEqual([null, expect.stringContaining('lacks its counts')]);
  });
});

write(
  'Jar.tla',
  String.raw`---- MODULE Jar ----
VARIABLES inside, lid
Init == inside = {} /\ lid = "off"
Put(thing, n) == lid = "off" /\ inside' = {<<thing, n>>} /\ lid' = "on"
Take(thing) == inside' = inside \ {thing} /\ lid' = "off"
Next == Put("jam", 1) \/ \E thing \in inside : Take(thing)
Open == lid = "off"
====
`,
);
write('Shut.cfg', 'INIT Init NEXT Next INVARIANT Open');

test('-dumpTrace json names the steps of a counterexample', async () => {
  const words = ['-config', 'Shut.cfg', '-dumpTrace', 'json', 'shut.json'];
  await folder.run('check', 'Jar.tla', ...words);
  expect(JSON.parse(read('shut.json'))).toEqual({
    counterexample: {
      action: [
        [
          [1, { inside: [], lid: 'off' }],
          {
            name: 'Put',
            location: { beginLine: 4, beginColumn: 18, endLine: 4, endColumn: 71, module: 'Jar' },
            context: { thing: 'jam', n: 1 },
            parameters: ['thing', 'n'],
          },
          [2, { inside: [['jam', 1]], lid: 'on' }],
        ],
      ],
      state: [
        [1, { inside: [], lid: 'off' }],
        [2, { inside: [['jam', 1]], lid: 'on' }],
      ],
    },
    vars: ['inside', 'lid'],
  });
});
