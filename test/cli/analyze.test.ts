/** `lockstep analyze`, on bundled protocols and on a user's own. */
import { afterAll, expect, test } from 'vitest';
import { lockstep } from './command.ts';
import { OwnFolder } from './own-folder.ts';

const own = new OwnFolder();
afterAll(() => own.remove());

/**
 * The faults that show a bug in the protocol of `lockstep new`. The report's last line must
 * reproduce the violation.
 */
async function violatedAfter(name: string, find: string, text: string) {
  await own.create(name, [`${name}.ts`, find, text]);
  const { status, stdout } = await own.run('analyze', `./${name}`, '--only', 'errors');
  expect(status).toBe(12);
  const again = stdout.trimEnd().split('\n').at(-1)?.split(' ').slice(2) ?? [];
  expect((await own.run(...again)).status).toBe(12);
  return [...stdout.matchAll(/^((?:fail|lose) \w+) +\d+ +\d+ +[1-9]/gm)].map(([, fault]) => fault);
}

test('a reply that is sent before its record is shown by a disk error', async () => {
  const persist = "{ kind: 'persist', record: id }";
  const violated = await violatedAfter('early', `${persist}, reply(id)`, `reply(id), ${persist}`);
  expect(violated).toEqual(['fail persist']);
});

test('a reply that is never repeated is shown by its loss', async () => {
  const violated = await violatedAfter('silent', 'effects: [reply(id)] }', 'effects: [] }');
  expect(violated).toContain('lose Total');
  expect(violated).not.toContain('lose Add');
});

test('a new protocol gets every analysis', async () => {
  await own.create('counter');
  const { status, stdout } = await own.run('analyze', './counter');
  expect(status).toBe(0);
  for (const title of ['Guarantees', 'With one node stopped', 'At rest', 'Scaling', 'Error paths'])
    expect(stdout).toContain(`\n${title}\n`);
  expect(stdout).toContain('single points of failure: server');
  expect(stdout).toContain('grows with the load: disk record');
  expect(stdout).toMatch(/\[ok\] for the error paths\n$/);
});

test('--vary measures the given sizes, and nothing else', async () => {
  const { stdout } = await lockstep(['analyze', 'multi-paxos', '--vary', 'servers=3,7', '--json']);
  const { scaling, errors } = JSON.parse(stdout);
  const [small, large] = scaling[0].points;
  expect(large.nodes - small.nodes).toBe(4);
  expect(large.messagesPerOperation).toBeGreaterThan(1.5 * small.messagesPerOperation);
  expect(errors).toBeUndefined();
});

test.each([
  [['--only', 'speed'], 'The analyses are'],
  [['--vary', 'servers'], 'such as servers=3,5,7'],
  [['--vary', 'servers=1000000'], 'from 1 to 100'],
  [['--vary', 'servers=3', '--only', 'leaks'], 'applies only to'],
  [['--vary', 'wings=3'], 'no field wings'],
])('%j is a usage error', async (flags, message) => {
  const { status, stderr } = await lockstep(['analyze', 'saga', ...flags]);
  expect([status, stderr]).toEqual([64, expect.stringContaining(message)]);
});
