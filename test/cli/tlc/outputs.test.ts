/** The flags with which TLC removes or replaces files. The Java here only records that it ran. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { OwnFolder } from '../own-folder.ts';

let own: OwnFolder;
beforeEach(() => {
  own = new OwnFolder();
  for (const name of ['spec/M.tla', 'spec/M.cfg', 'fake.jar']) write(name, 'text');
  write('java', '#!/bin/sh\ncase "$*" in *tlc2.TLC*) touch ran ;; esac\n');
});
afterEach(() => own.remove());

function write(name: string, text: string): void {
  mkdirSync(dirname(join(own.path, name)), { recursive: true });
  writeFileSync(join(own.path, name), text, { mode: 0o755 });
}

async function tlc(flags: string) {
  const tools = ['--java', join(own.path, 'java'), '--jar', 'fake.jar', '--no-compare'];
  const { status, stderr } = await own.run('tlc', 'spec/M.tla', ...tools, ...flags.split(' '));
  return { status, stderr, hasRun: existsSync(join(own.path, 'spec', 'ran')) };
}

describe.skipIf(process.platform === 'win32')('lockstep tlc', () => {
  test.each([
    ['-cleanup', 'spec/states/notes.txt', 'remove spec/states'],
    ['-cleanup', 'spec/states/25-01-31-23-59-59/notes.txt', 'remove spec/states'],
    ['-generateSpecTE', 'spec/SpecTE.tla', 'replace spec/SpecTE.tla'],
    ['-generateSpecTE nomonolith', 'spec/SpecTE.cfg', 'replace spec/SpecTE.cfg'],
    ['-dumpTrace json mine.json', 'mine.json', 'replace mine.json'],
  ])('refuses %s, which would destroy %s', async (flags, file, refusal) => {
    write(file, 'my work');
    const stderr = expect.stringContaining(`cannot ${refusal}`);
    expect(await tlc(flags)).toEqual({ status: 153, stderr, hasRun: false });
  });

  test('lets TLC remove and replace its own files', async () => {
    for (const name of ['M-0.st', 'M_0.fp', 'queue.chkpt', 'nodes_0', '12'])
      write(`spec/states/25-01-31-23-59-59/${name}`, 'data');
    write('spec/SpecTE.tla', '@!@!@STARTMSG 1000:0 @!@!@\n');
    write('spec/SpecTE.cfg', '\\* INIT definition\nINIT\n_SpecTEInit\n');
    expect(await tlc('-cleanup -generateSpecTE')).toMatchObject({ hasRun: true });
  });
});
