/** The commands of the lessons work in a project that has no copy of the specifications. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { locateConfig, textOf } from '../../harness/files.ts';
import { protocolNames, readText, root } from '../../scripts/repository.ts';
import { OwnFolder } from '../cli/own-folder.ts';

const commandsOf = (name: string): readonly string[][] =>
  [...readText(join(root, 'specs', name, 'README.md')).matchAll(/^npx lockstep (check .*)/gm)].map(
    ([, command = '']) => command.replace(/ *#.*/, '').split(' '),
  );

test('a lesson names its protocol and one of its configurations, and no path', () => {
  const wrong = protocolNames().flatMap((name) =>
    commandsOf(name).filter(
      ([, target, , config]) =>
        target?.split('/')[0] !== name ||
        (config && textOf(locateConfig(join(root, 'specs', name, config))) === undefined),
    ),
  );
  expect(wrong).toEqual([]);
});

test("a lesson's command prints its counterexample in an empty folder", async () => {
  const folder = new OwnFolder();
  onTestFinished(() => folder.remove());
  const { stdout } = await folder.run(...commandsOf('chain-replication').at(-1)!);
  expect(stdout).toMatch(/Commit\(a\).*Invariant AckedDurableInv is violated/s);
});
