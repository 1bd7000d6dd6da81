/** Code and models that break their contract get a verdict that the printed command repeats. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { OwnFolder } from './own-folder.ts';

let own: OwnFolder;
beforeEach(() => {
  own = new OwnFolder();
});
afterEach(() => own.remove());

/** A register that takes three writes, and must not hold `bad`. */
async function create({
  stored = 'value',
  offered = '[1, 2, 3]',
  bad = '-1',
  scripted = '[]',
  scope = '',
}) {
  await own.create('cell');
  writeFileSync(
    join(own.path, 'cell/model.ts'),
    `import { call, callsOf, defineModel, nodeInvariant, scenario } from 'lockstep/model';
let outside = 0;
const done = { kind: 'complete', outcome: { type: 'ok' } };
const program = {
  start: () => ({ state: { value: 0 }, effects: [] }),
  receive: () => undefined,
  call: (_, { value }) => ({ state: { value: ${stored} }, effects: [done] }),
};
const protocol = { name: 'cell', nodes: ['c'], clients: ['c'], program: () => program };
const workload = (world) => callsOf(world, 'c') < 3 ? ${offered}.map((value) => call('c', { value })) : [];
export const model = defineModel({
  name: 'cell',
  replay: { protocol, workload, options: {}, faults: [], crashesMax: 0, histories: 20, eventsMax: 9, ${scope} },
  scenarios: ${scripted}.map((value) => scenario('write').play(call('c', { value }))),
  invariants: [nodeInvariant('good', () => true, ({ value }) => value !== ${bad})],
});`,
  );
}

const maximum = '(outside = Math.max(outside, value))';

test.each([
  [{ stored: maximum, bad: '1' }, 'not deterministic'],
  [{ stored: maximum, bad: '3' }, 'not deterministic'],
  [{ offered: "((outside ||= callsOf(world, 'c')) ? [] : [1])" }, 'the workload gave two lists'],
  [{ stored: 'value.sort()', offered: '[[2, 1]]' }, '{value: [2, 1]}'],
  [{ stored: '((node) => (node.parent = node))({})' }, 'not plain data'],
  [{ scripted: '[9]', bad: '9' }, "in the scenario 'write'"],
  [
    { scripted: '[9]', bad: '(value === 9 && outside++ % 2 === 0 ? 9 : -1)' },
    'The code is not at fault',
  ],
  [{ scripted: '[9]', stored: 'value === 9 && outside++ < 2 ? -1 : 0' }, 'not deterministic'],
  [{ stored: 'Math.sign(1 / value)', offered: '[-0]' }, '[violation]'],
  [{ stored: "'a' in value ? -1 : 0", offered: '[{ a: undefined }]' }, '[violation]'],
  [{ offered: '[5n]', bad: '5n' }, '[violation]'],
  [{ offered: '[Infinity]', bad: 'Infinity' }, '[violation]'],
  [{ stored: 'value.size', offered: '[new Set([1])]', bad: '1' }, '[violation]'],
])('%j: %s', async (parts, text) => {
  await create(parts);
  const first = await own.run('replay', 'cell', '--twice');
  const command = first.stdout.trimEnd().split('\n').at(-1) as string;
  const second = await own.run(...command.split(' ').slice(2));
  for (const { stdout } of [first, second]) expect(stdout.replace(/\s+/g, ' ')).toContain(text);
  expect(second.status).toBe(first.status);
});

test('a stored call that is not offered, and would throw, is left out', async () => {
  await create({ stored: 'value.length', offered: '[[]]' });
  const token = JSON.stringify([{ type: 'call', node: 'c', operation: { value: null } }]);
  expect((await own.run('replay', 'cell', '--token', token)).stdout).toContain('does not offer it');
});

test('an operation with a class instance is refused by name', async () => {
  await create({ offered: '[new Uint8Array(1)]' });
  expect(await own.run('replay', 'cell')).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('Uint8Array is not plain data'),
  });
});

test('a Set that cannot be protected from changes is refused', async () => {
  await create({ stored: 'value.add(2).size', offered: '[Object.freeze(new Set([1]))]' });
  expect(await own.run('replay', 'cell')).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('Object.freeze does not protect a Set'),
  });
});

test.each(['replay', 'fuzz'])('%s refuses a clock that lacks a bound', async (command) => {
  await create({ scope: "clock: { share: 1 }, ...{ faults: ['pause'] }" });
  expect(await own.run(command, 'cell')).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('needs a bound in clock.pause'),
  });
});
