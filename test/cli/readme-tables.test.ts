/** The tables that `npm run readme` writes into the manual. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadModel } from '../../scripts/models/load-model.ts';
import { refinementFile, resultsFile } from '../../scripts/readme/data-files.ts';
import { inBookOrder, protocolList, withTable } from '../../scripts/readme/tables.ts';
import { protocolNames, root } from '../../scripts/repository.ts';
import { OwnFolder } from './own-folder.ts';
import { lamp } from './results.ts';

const marked = (name: string) => `<!-- ${name}: npm run readme -->\nold\n<!-- /${name} -->\n`;
const rowsOf = (table: string) => table.split('\n').slice(1, -1);

test('only the text between the markers is replaced', () => {
  const once = withTable(`Before\n${marked('a')}${marked('b')}`, 'a', '| a |', 'x.md');
  expect(once).toBe(`Before\n<!-- a: npm run readme -->\n\n| a |\n\n<!-- /a -->\n${marked('b')}`);
  expect(withTable(once, 'a', '| a |', 'x.md')).toBe(once);
});

test.each(['Before', marked('a').replace('/a', '')])('a missing marker is an error', (text) => {
  expect(() => withTable(text, 'a', '| a |', 'x.md')).toThrow('x.md has no');
});

test('protocols are sorted by the number of their first section, then by name', () => {
  const models = [
    { name: 'none' },
    { name: 'd', book: ['10.1'] },
    { name: 'c', book: ['9.2', '30'] },
    { name: 'b', book: ['9.2'] },
    { name: 'e', book: ['9'] },
  ];
  expect(inBookOrder(models).map(({ name }) => name)).toEqual(['e', 'b', 'c', 'd', 'none']);
});

test('a protocol without a guarantee is refused', () => {
  expect(() => protocolList([{ name: 'lamp' }], new Map())).toThrow('lamp has no guarantee');
});

const lessons = protocolNames().map((name) => `specs/${name}/README.md`);

test('the tables of the manual and the excerpts in the lessons are current', async () => {
  const own = new OwnFolder();
  try {
    for (const path of ['docs', 'README.md', ...lessons])
      cpSync(join(root, path), join(own.path, path), { recursive: true });
    const { status, stdout } = await own.run('readme', '--check');
    expect(status, `${stdout}Regenerate them with npm run readme`).toBe(0);
  } finally {
    own.remove();
  }
});

test('the counts omit the times', async () => {
  expect(rowsOf(resultsFile([{ model: await loadModel('saga'), result: lamp }]))).toEqual([
    'lamp,1234,9,2,2000,61204,813,8112,1,1,ok',
  ]);
});

test('the counts of a refinement stand beside the scopes that were explored, and no others', async () => {
  const model = await loadModel('two-phase-commit');
  const scopes = ['Participant', ''].map((name) => ({
    ...lamp.refine,
    config: `MCTwoPhaseCommitRefine${name}.cfg`,
  }));
  const result = { ...lamp, refine: { ...lamp.refine, scopes } };
  expect(rowsOf(refinementFile([{ model, result }]))).toEqual([
    'lamp,MCTwoPhaseCommitRefineParticipant.cfg,3,1,41877,41877,2204,2200,4',
    'lamp,MCTwoPhaseCommitRefine.cfg,4,0,41877,41877,2204,2200,4',
  ]);
});

test('the command writes all pages, and --check only reports', async () => {
  const own = new OwnFolder();
  try {
    for (const folder of ['docs/data', 'docs/reference', 'out/latest'])
      mkdirSync(join(own.path, folder), { recursive: true });
    for (const name of ['commands', 'options', 'fields', 'book', 'protocols'])
      writeFileSync(join(own.path, `docs/${name}.md`), marked(name));
    writeFileSync(join(own.path, 'docs/reference/reasons.md'), marked('reasons'));
    writeFileSync(join(own.path, 'docs/data/book.csv'), '13.2,Sagas,old,\n');
    writeFileSync(join(own.path, 'README.md'), marked('catalogue'));
    for (const path of lessons) cpSync(join(root, path), join(own.path, path));
    const lesson = readFileSync(join(root, 'specs/saga/README.md'), 'utf8');
    own.change('specs/saga/README.md', /```tla\n[^`]*```/.exec(lesson)![0], 'an outdated excerpt');
    own.write('out/latest/verify.json', { protocols: [] });
    expect((await own.run('readme', '--check')).stderr).toContain(
      'the last verify did not include',
    );
    const protocols = protocolNames().map((name) => ({ ...lamp, name }));
    own.write('out/latest/verify.json', { protocols });
    expect((await own.run('readme', '--check')).status).toBe(4);
    expect((await own.run('readme')).stdout).toMatch(/^(\S+ is written\n){13}$/);
    expect(readFileSync(join(own.path, 'specs/saga/README.md'), 'utf8')).toBe(lesson);
    const front = readFileSync(join(own.path, 'README.md'), 'utf8');
    expect(front.match(/specs\/.*?README.md/g)?.toSorted()).toEqual(lessons.toSorted());
    const page = (name: string) => readFileSync(join(own.path, `docs/${name}.md`), 'utf8');
    expect(page('fields')).toMatch(/^\| `clients\?` \| `number` \| [^|:]+ \| 3 \|$/m);
    expect(page('fields')).toContain('| `replay.histories` |');
    expect(page('options')).toMatch(/## verify\n[^#]*`--shard /);
    expect(page('book')).toContain('| 13.2 | Sagas | [saga](../specs/saga) |');
    expect(readFileSync(join(own.path, 'docs/data/book.csv'), 'utf8')).toBe('13.2,Sagas,saga,\n');
    const checked = await own.run('readme', '--check', '--json');
    expect(JSON.parse(checked.stdout)).toMatchObject({ exitCode: 0 });
  } finally {
    own.remove();
  }
});
