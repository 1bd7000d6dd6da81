/** `lockstep lsp` as an editor sees it, through a real process. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { DocumentSymbol, Location } from 'vscode-languageserver';
import { LspClient } from '../../../scripts/dev/lsp-client.ts';
import { root } from '../../../scripts/repository.ts';
import { OwnFolder } from '../own-folder.ts';
import { project } from './project.ts';

const folder = new OwnFolder();
const at = (file: string) => join(folder.path, file);
const texts = new Map<string, string>();
let client: LspClient;

function write(file: string, text: string): void {
  mkdirSync(dirname(at(file)), { recursive: true });
  writeFileSync(at(file), text);
  texts.set(file, text);
}

beforeAll(async () => {
  for (const [file, text] of Object.entries(project)) write(file, text);
  write('shared/Far.tla', '---- MODULE Far ----\nDistance == 1\n====\n');
  client = new LspClient([join(root, 'bin/lockstep.js'), 'lsp', '--library', at('shared')]);
  await client.initialize(folder.path);
});
afterAll(async () => {
  expect(await client.stop()).toBe(0);
  folder.remove();
});

/** Types a text, and returns its diagnostics as `line severity message`. */
async function shown(file: string, text: string): Promise<string[]> {
  texts.set(file, text);
  const found = await client.edit(at(file), text);
  return found
    .toSorted((a, b) => a.range.start.line - b.range.start.line)
    .map(
      ({ range, severity, message }) =>
        `${range.start.line + 1} ${severity === 1 ? 'error' : 'warning'} ${message}`,
    );
}

const queue = (...changes: [string, string][]) =>
  shown(
    'specs/Queue.tla',
    changes.reduce((text, [from, to]) => text.replace(from, to), project['specs/Queue.tla']),
  );

const draft = (body: string) => shown('specs/Draft.tla', `---- MODULE Draft ----\n${body}\n====\n`);

/** Asks at the `‸` of a piece of the file's text. */
function ask<Answer>(method: string, file: string, piece: string): Promise<Answer> {
  const text = texts.get(file) ?? '';
  const start = text.indexOf(piece.replace('‸', ''));
  expect(start).toBeGreaterThanOrEqual(0);
  const lines = text.slice(0, start + piece.indexOf('‸')).split('\n');
  return client.ask(method, at(file), lines.length - 1, lines.at(-1)?.length);
}

async function jump(method: string, file: string, piece: string): Promise<string[]> {
  const places = await ask<Location[]>(method, file, piece);
  return places.map(({ uri, range: { start } }) => {
    const path = relative(folder.path, fileURLToPath(uri)).replaceAll('\\', '/');
    return `${path}:${start.line + 1}:${start.character + 1}`;
  });
}

async function hover(file: string, piece: string): Promise<string | undefined> {
  return (await ask<{ contents: { value: string } } | null>('hover', file, piece))?.contents.value;
}

describe('diagnostics', () => {
  test('an error goes away when the missing module appears on disk', async () => {
    expect(await draft('EXTENDS Later\nA == New')).not.toEqual([]);
    write('specs/Later.tla', '---- MODULE Later ----\nNew == 1\n====\n');
    expect(await client.changedOnDisk(at('specs/Later.tla'), at('specs/Draft.tla'))).toEqual([]);
  });

  test('a lone CR ends a line', async () => {
    expect(await draft('A == 1\rB == nope')).toEqual([expect.stringMatching(/^3 error/)]);
  });

  test('a correct module has none', async () => {
    expect(await queue()).toEqual([]);
  });

  test('mistakes of syntax, names, arity and assignment show at once, each at its line', async () => {
    expect(
      await queue(
        ['Append(jobs, job)', 'Append(jobs, job'],
        ['Idle ==', 'Idle ='],
        ['Tail(jobs)', 'Tail(job)'],
        ["  /\\ done' = done + 1\n", '\n'],
        ['Room(jobs) \\/', 'Room \\/'],
      ),
    ).toEqual([
      expect.stringMatching(/^8 error .*never closed/),
      expect.stringMatching(/^10 warning Take gives no value to done/),
      expect.stringMatching(/^12 error .*job is not.*did you mean jobs/),
      expect.stringMatching(/^14 error .*written ==/),
      expect.stringMatching(/^16 error Room takes 1 argument/),
    ]);
  });

  test('every prefix of a new definition has errors only in its own line', async () => {
    const keys = String.raw`Fresh(s) == \A e \in {1} : LET f == [k \in s |-> "e"] IN f # <<>>`;
    for (let length = 1; length <= keys.length; length++) {
      const lines = await queue(['Idle ==', `${keys.slice(0, length)}\nIdle ==`]);
      expect(lines.filter((line) => !line.startsWith('14 '))).toEqual([]);
    }
  });

  test('a layout that looks like several units is no error, even beside a real one', async () => {
    const body = 'A == LET\nb == 1\nc == 2\nIN b\nTHEOREM A = 1\nPROOF\nBY DEF A\nB == A';
    expect(await draft(body)).toEqual([]);
    expect(await draft(`${body}\nC == (`)).toEqual([expect.stringMatching(/^10 error/)]);
  });

  test('a broken declaration or a missing module causes no error at each use', async () => {
    expect(await draft('VARIABLES x,\nA == x')).toHaveLength(1);
    expect(await draft('EXTENDS Natruals\nA == 1 + 1')).toEqual([
      expect.stringContaining('did you mean Naturals'),
    ]);
    expect(await draft('EXTENDS Far\nA == Distance')).toEqual([]);
  });

  test('a range counts a tab as one character, and a line may end with CR LF', async () => {
    const text = '---- MODULE Draft ----\r\nA ==\t\t<<"😀", nope>>\r\n====\r\n';
    const [found] = await client.edit(at('specs/Draft.tla'), text);
    expect(
      text.split('\n')[1]?.slice(found?.range.start.character, found?.range.end.character),
    ).toBe('nope');
  });

  test('a component and an abstract relation may leave variables open', async () => {
    write('specs/Others.tla', '---- MODULE Others ----\nVARIABLE y\n====\n');
    expect(await draft("EXTENDS Others\nVARIABLE x\nNext == x' = y")).toEqual([]);
    expect(await draft("VARIABLES x, y\nNext == x' \\subseteq x")).toEqual([]);
    expect(await draft("VARIABLES x, y\nStep == x' = y\nSpec == [][Step]_x")).toEqual([
      expect.stringMatching(/^3 warning Step gives no value to y/),
    ]);
  });

  test('errors of PlusCal show in the algorithm', async () => {
    const algorithm = (statement: string) =>
      draft(`(* --algorithm A\nvariables x = 0;\nbegin\n  Go: ${statement};\nend algorithm; *)`);
    expect(await algorithm('x := 1')).toEqual([]);
    expect(await algorithm('x := nope')).toEqual([expect.stringMatching(/^5 error .*nope/)]);
    expect(await algorithm('x = 1')).toEqual([expect.stringMatching(/^5 error PlusCal/)]);
    await algorithm('x := x');
    expect(await jump('definition', 'specs/Draft.tla', ':= ‸x')).toEqual(['specs/Draft.tla:3:11']);
  });

  test('an unsaved mistake in an imported module shows at its name, until it is closed', async () => {
    await queue();
    await shown('specs/Limits.tla', project['specs/Limits.tla'].replace('Len(s)', 'Len(s'));
    const ofQueue = () => client.published.get(pathToFileURL(at('specs/Queue.tla')).href);
    await expect.poll(ofQueue).toMatchObject([
      {
        message: expect.stringContaining('Limits.tla:5:'),
        range: { start: { line: 1, character: 8 } },
      },
    ]);
    await client.close(at('specs/Limits.tla'));
    await expect.poll(ofQueue).toEqual([]);
  });

  test('a configuration is checked against its module', async () => {
    await queue();
    const start = 'CONSTANT Max = 2\nSPECIFICATION Spec\n';
    expect(await shown('specs/Queue.cfg', `${start}INVARIANT Idle`)).toEqual([]);
    expect(await jump('definition', 'specs/Queue.cfg', '‸Idle')).toEqual(['specs/Queue.tla:14:1']);
    expect(await shown('specs/Queue.cfg', `${start}INVARIANT Idel`)).toEqual([
      expect.stringMatching(/^3 error .*Idel/),
    ]);
    expect(await shown('specs/Queue.cfg', `${start}PROPERTY Idle`)).toEqual([
      expect.stringMatching(/^3 warning .*INVARIANT Idle/),
    ]);
    expect(await shown('setup.cfg', '[metadata]\nname = x')).toEqual([]);
  });

  test.each(['', '(* open', '"', '('.repeat(50_000), '\0', '==== ====', '---- MODULE'])(
    'the server survives a text that is beyond repair (%#)',
    async (body) => {
      expect(await shown('specs/Draft.tla', `---- MODULE Draft ----\nA == ${body}`)).not.toEqual(
        [],
      );
      await client.ask('hover', at('specs/Draft.tla'), 1, 0);
      expect(await client.ask('hover', at('specs/Absent.tla'), 99, 99)).toBeNull();
    },
  );
});

describe('navigation, in a module with a syntax error', () => {
  const file = 'specs/Queue.tla';
  beforeAll(() => queue(['done + 1', 'done +']));

  test.each([
    ['a definition', ': ‸Put(job)', 'specs/Queue.tla:6:1'],
    ['a parameter', 'jobs, ‸job)', 'specs/Queue.tla:6:5'],
    ['a bound name', ': Put(job‸)', 'specs/Queue.tla:15:12'],
    ['a variable in the broken definition', 'Tail(‸jobs)', 'specs/Queue.tla:3:11'],
    ['a subscript', '[Next]_‸vars', 'specs/Queue.tla:4:1'],
    ['a definition of another module', '‸Room(jobs)', 'specs/Limits.tla:5:1'],
    ['a module', 'EXTENDS ‸Limits', 'specs/Limits.tla:1:1'],
    ['an instance', '‸Done!Room', 'specs/Queue.tla:18:1'],
    ['a definition of an instance', 'Done!‸Room', 'specs/Limits.tla:5:1'],
  ])('%s leads to its place', async (_, piece, place) => {
    expect(await jump('definition', file, piece)).toEqual([place]);
  });

  test('hover shows a definition with its comment, a declaration, or a built-in operator', async () => {
    expect(await hover(file, '‸Room(jobs)')).toBe(
      '```tlaplus\n\\* Whether another job fits.\nRoom(s) == Len(s) < Max\n```',
    );
    expect(await hover(file, 'Append(‸jobs')).toContain('VARIABLES jobs, done');
    expect(await hover(file, '‸Append')).toContain(
      'Append(_, _)  \\* built in, of the module Sequences',
    );
    expect(await jump('definition', file, '‸Append')).toEqual([]);
  });

  test('the outline has the declarations and the definitions', async () => {
    const symbols = await client.ask<DocumentSymbol[]>('documentSymbol', at(file));
    expect(symbols.map(({ name }) => name).join(' ')).toBe(
      'jobs done vars Put(job) Take Idle Next Bounded Spec Done Fits',
    );
  });

  test('an action leads to the function with its tag, and the tag leads back', async () => {
    write('node_modules/copy/queue.ts', project['src/queue.ts']);
    write('other/Queue.tla', project['specs/Queue.tla']);
    write('other/queue.ts', project['src/queue.ts']);
    expect(await jump('definition', 'other/queue.ts', 'Queue!‸Put')).toEqual([
      'other/Queue.tla:6:1',
    ]);
    expect(await jump('implementation', file, '‸Put(job) ==')).toEqual(['src/queue.ts:2:17']);
    expect(await jump('implementation', file, '‸Idle')).toEqual([]);
    expect(await jump('definition', 'src/queue.ts', '‸@spec')).toContain('specs/Queue.tla:6:1');
    expect(await hover('other/queue.ts', 'Queue!‸Put')).toContain('Append(jobs, job)');
    expect(await jump('definition', 'src/queue.ts', 'function ‸put')).toEqual([]);
  });

  test('a field is not taken for the variable of the same name', async () => {
    await draft('VARIABLE x\nA == [x |-> x].x');
    const pieces = ['[‸x', '|-> ‸x', '].‸x'];
    const places = await Promise.all(
      pieces.map((piece) => jump('definition', 'specs/Draft.tla', piece)),
    );
    expect(places).toEqual([[], ['specs/Draft.tla:2:10'], []]);
  });
});
