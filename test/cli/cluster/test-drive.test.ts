/** A test drive finds what is wrong, and says so when nothing was tried. */
import { spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, describe, expect, test } from 'vitest';
import { createWorld } from '../../../harness/simulation/start.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { root } from '../../../scripts/repository.ts';
import { judgeRound, underFaults } from '../../../scripts/test-drive/judge-round.ts';
import { isWhole } from '../../effort.ts';
import { selectedProtocols } from '../../selected-protocols.ts';
import { OwnFolder } from '../own-folder.ts';

const own = new OwnFolder();
afterAll(() => own.remove());

const drive = async (name: string, seconds: number, ...words: string[]) => {
  const asked = ['test-drive', name, '--json', '--seconds', `${seconds}`, ...words];
  const { status, stdout } = await own.run(...asked);
  return { status, result: JSON.parse(stdout) };
};

test.runIf(isWhole)(
  "a wrong answer of a protocol of one's own is found, and judged again",
  async () => {
    const right = "type: 'ok', output: id";
    await own.create('counter', ['counter.ts', right, "type: 'ok', output: id % 2"]);
    const { status, result } = await drive('counter', 1);
    expect([status, result.verdict]).toEqual([12, 'violation']);
    const again = await own.run('judge', result.file, '--object', 'counter/model.ts');
    expect(again.status).toBe(12);
  },
);

test.runIf(isWhole)(
  'with --steps the specification is asked about every step, and finds what clients need not see',
  async () => {
    await own.create('tally');
    const honest = await drive('tally', 1, '--steps');
    expect([honest.status, honest.result.verdict]).toEqual([0, 'ok']);
    const { taken, judged } = honest.result.steps;
    expect([judged, taken > 0]).toEqual([taken, true]);
    // It counts twice, and the answers are right as long as it does not crash.
    const record = "{ kind: 'persist', record: id }";
    await own.create('twice', ['twice.ts', record, `${record}, ${record}`]);
    const { result } = await drive('twice', 1, '--steps');
    expect(result).toMatchObject({
      verdict: 'violation',
      words: expect.stringMatching(/not allow/),
    });
  },
);

test('a run without a successful operation is vacuous', async () => {
  const model = await locateModel('raft');
  const world = createWorld(model.replay.protocol);
  const lost = { process: 'c1', operation: { type: 'get', key: 'x' }, invoke: 1 };
  for (const history of [[], [lost]])
    expect(judgeRound(model, { ...world, history })).toMatchObject({ verdict: 'vacuous' });
  const outcome = { type: 'ok', output: null } as const;
  const answered = { ...lost, return: 2, outcome };
  expect(judgeRound(model, { ...world, history: [answered] })).toEqual({ verdict: 'ok' });
});

test('a run whose operations all completed after the faults is vacuous, unless it violates', () => {
  const outcome = { type: 'ok', output: null } as const;
  const history = [
    { process: 'c1', operation: 'get', invoke: 1, return: 2, outcome, begun: 0, ended: 6_500 },
  ];
  expect(underFaults({ verdict: 'ok' }, history, 4_000).verdict).toBe('vacuous');
  expect(underFaults({ verdict: 'ok' }, history, 7_000).verdict).toBe('ok');
  expect(underFaults({ verdict: 'violation' }, history, 4_000).verdict).toBe('violation');
});

/** What only the simulator can judge is not judged. */
const judgedBySteps = ['crdts', 'rate-limiter'];

/** In a process of its own: it mostly waits, and several can do that at once. */
const driveAside = async (name: string, seconds: number) => {
  const words = [
    join(root, 'bin', 'lockstep.js'),
    'test-drive',
    name,
    '--json',
    '--seconds',
    `${seconds}`,
  ];
  const child = spawn(process.execPath, words, {
    cwd: own.path,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  return JSON.parse(await text(child.stdout));
};

describe.runIf(isWhole)('every protocol', () => {
  test.concurrent.each(selectedProtocols)(
    '%s keeps its guarantees while its nodes are killed',
    async (name) => {
      let result = await driveAside(name, 5);
      // On a busy machine the first answer may come after the faults.
      if (result.verdict === 'vacuous') result = await driveAside(name, 20);
      expect(result.operations.ok).toBeGreaterThan(0);
      expect(result.verdict).toBe(judgedBySteps.includes(name) ? 'unknown' : 'ok');
      rmSync(join(own.path, 'out', 'test-drive', name), { recursive: true, force: true });
    },
  );
});
