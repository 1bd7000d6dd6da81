/**
 * The commands of the README on Windows, as far as Wine shows it: in a checkout with CRLF whose
 * path has a space, and in a project that has installed its tarball. Each test builds on the
 * earlier ones.
 */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { commandLine, unescapedWord } from '../../harness/shell-words.ts';
import { isInstalled, startPostgres } from '../../scripts/dev/bench/databases.ts';
import { version } from '../../scripts/repository.ts';
import { awkwardWords } from '../awkward-words.ts';
import { isNightly } from '../effort.ts';
import { availableTlc } from '../models/available-tlc.ts';
import { readTree } from '../tidy/tree.ts';
import { hasWindowsJava, missingForWine, Windows, windowsPath } from './wine.ts';

const missing = isNightly ? missingForWine() : undefined;
const tlc = isNightly && hasWindowsJava ? await availableTlc() : undefined;

const checkout = 'my code/lockstep';
const project = 'my code/my app';
/** In a checkout, npx links the package with a junction, which Wine cannot create. */
const inCheckout = 'node bin\\lockstep.js';

const counter = `---- MODULE Count ----
EXTENDS Naturals
VARIABLES x, name
Init == x = 0 /\\ name = "a"
Next == x' = (x + 1) % 50 /\\ UNCHANGED name
====
`;

/** The last command that the output prints for the user. */
const printedIn = (output: string) => output.match(/npx lockstep .*/g)?.at(-1) ?? 'no command';

const title = `under Wine${missing === undefined ? '' : ` (skipped: there is no ${missing} here)`}`;

describe.runIf(isNightly && missing === undefined)(title, { timeout: 900_000 }, () => {
  let windows: Windows;
  beforeAll(() => {
    windows = new Windows();
    windows.open();
    for (const [path, text] of readTree()) windows.write(`${checkout}/${path}`, text);
    windows.write(`${project}/my specs/Count.tla`, counter);
    windows.write(`${project}/my specs/Count.cfg`, 'INIT Init\nNEXT Next\n');
  });
  afterAll(() => windows?.close());

  const read = (path: string) => readFileSync(windows.path(path), 'utf8');

  async function run(folder: string, line: string, status = 0, env = {}): Promise<string> {
    const answer = await windows.run(folder, line, env);
    expect(answer.status, `${line}\n${answer.output}`).toBe(status);
    return answer.output;
  }

  describe('in a checkout', () => {
    test('npm ci installs', async () => {
      await run(checkout, 'npm ci');
      windows.repairShims(checkout);
    });

    test('npm test verifies one protocol, and gives two others the quick check', async () => {
      const env = { ONLY: 'calm-cart,raft,tls', VERIFY: 'calm-cart' };
      expect(await run(checkout, 'npm test', 0, env)).toMatch(/3\/3 +ok/);
    });

    test("replay finds the README's bug, and prints a command that repeats it", async () => {
      const file = `${checkout}/impl/two-phase-commit/participant-program.ts`;
      const before = read(file);
      windows.write(
        file,
        before.replace('return inquire(state, { node });', 'return abort(state);'),
      );
      try {
        const output = await run(checkout, `${inCheckout} replay two-phase-commit`, 12);
        expect(output).toMatch(/TypeScript +abort +impl\/two-phase-commit\/participant\.ts:\d+/);
        await run(checkout, printedIn(output).replace('npx lockstep', inCheckout), 12);
      } finally {
        windows.write(file, before);
      }
    });

    test('study writes a lesson', async () => {
      await run(checkout, `${inCheckout} study paxos --open`);
      expect(read(`${checkout}/out/study/paxos.html`)).toContain('<figure');
    });

    test('the build makes a tarball, which a project installs', async () => {
      await run(checkout, 'npm run build');
      await run(checkout, 'npm pack --silent');
      const scripts = { test: 'node --test shop-test.js' };
      windows.write(`${project}/package.json`, JSON.stringify({ type: 'module', scripts }));
      await run(project, `npm install --save-dev ../lockstep/lockstep-${version()}.tgz pg`);
      windows.repairShims(project);
    });
  });

  describe('in a project', () => {
    test('new writes a protocol, which the printed command verifies', async () => {
      const output = await run(project, 'npx lockstep new counter --full');
      expect(await run(project, printedIn(output))).toMatch(/counter .* 1\/1 .*\[ok\]/);
    });

    test('check keeps a checkpoint, and the printed command finishes the search', async () => {
      const line = 'npx lockstep check "my specs\\Count.tla" -metadir "my states" --states 20';
      const output = await run(project, printedIn(await run(project, line, 2)));
      expect(output).toMatch(/\[ok\] my specs\/Count.cfg +50 distinct.*resumed/s);
    });

    test('a printed command keeps the quotes of a formula', async () => {
      const line = 'npx lockstep check "my specs\\Count.tla" --inv "name = ""b"""';
      const output = await run(project, printedIn(await run(project, line, 12)), 12);
      expect(output).toContain('false: name = "b"');
    });

    test('cmd.exe passes every word on', async () => {
      windows.write(`${project}/words.js`, 'console.log(JSON.stringify(process.argv.slice(2)));');
      const output = await run(
        project,
        commandLine(['node', 'words.js', ...awkwardWords], 'windows'),
      );
      expect(JSON.parse(output).map(unescapedWord)).toEqual(awkwardWords);
    });

    test.runIf(tlc)(
      'tlc agrees with the engine (skipped without TLC and Java for Windows)',
      async () => {
        const env = { TLA2TOOLS_JAR: windowsPath(tlc?.jar ?? '') };
        const line = 'npx lockstep tlc two-phase-commit --config MCTCommit.cfg';
        expect(await run(project, line, 0, env)).toContain('the engine agrees');
      },
    );

    test('judge finds a read of a value that was never written', async () => {
      const history =
        '{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value 7}\n';
      windows.write(`${project}/my history.edn`, history);
      const line = 'npx lockstep judge "my history.edn" --object register --initial 0';
      await run(project, printedIn(await run(project, line, 12)), 12);
    });

    test.runIf(isNightly && isInstalled('initdb'))(
      'race finds the races of the example (skipped without PostgreSQL)',
      async () => {
        for (const file of ['shop.js', 'shop-test.js'])
          windows.write(`${project}/${file}`, read(`${checkout}/examples/race/${file}`));
        const database = await startPostgres();
        try {
          const line = 'npx lockstep race --disposable -- npm test';
          const output = await run(project, line, 12, { DATABASE_URL: database.url });
          expect(output).toContain('[violation] 2 races');
        } finally {
          await database.close();
        }
      },
    );

    test('test-drive refuses by name', async () => {
      expect(await run(project, 'npx lockstep test-drive raft', 64)).toContain('Windows');
    });
  });
});
