/** `test-drive --bin` on small Maelstrom nodes, and the services that they may use. */
import { describe, expect, test } from 'vitest';
import type { History, Operation } from '../../../harness/consistency/history.ts';
import { kv } from '../../../harness/consistency/objects/kv.ts';
import { judgeRegisters } from '../../../harness/consistency/registers/judge.ts';
import { differencesFromMaelstrom } from '../../../scripts/test-drive/maelstrom/differences.ts';
import { createServices } from '../../../scripts/test-drive/maelstrom/services.ts';
import { isWhole } from '../../effort.ts';
import { type Driven, driver, fixture } from './drive.ts';

const { drive } = driver();
const node = (workload: string, bug = ''): string[] => [
  '--bin',
  `${process.execPath} ${fixture('maelstrom-node.js')} ${bug}`,
  '--workload',
  workload,
  '--nodes',
  '2',
];
const partitions = ['--faults', 'partition', '--fault-millis', '300'];

test('a broadcast with retries converges after partitions', async () => {
  expect(await drive([...node('broadcast'), ...partitions])).toMatchObject({
    verdict: 'ok',
    check: { lost: 0 },
  });
});

describe.runIf(isWhole)('nodes', () => {
  test.each([
    ['echo', ''],
    ['lin-kv', ''],
    ['lin-kv', 'refuses'],
    ['txn-list-append', ''],
    ['txn-rw-register', ''],
    ['g-set', 'set'],
    ['g-counter', 'stale'],
    ['pn-counter', ''],
    ['unique-ids', ''],
  ])('a correct node passes %s', async (workload, variant) => {
    expect((await drive(node(workload, variant))).verdict).toBe('ok');
  });

  const isEnough = ({ verdict }: Driven): boolean => verdict === 'violation';

  test.each([
    ['echo', 'shouts', []],
    ['lin-kv', 'stale', []],
    ['unique-ids', 'same-ids', []],
    ['broadcast', 'no-retries', [...partitions, '--recovery', '1']],
  ])('%s finds the bug %s', async (workload, bug, flags) => {
    expect((await drive([...node(workload, bug), ...flags], { isEnough })).verdict).toBe(
      'violation',
    );
  });

  test('a bug that only the final reads find is reported as one that Maelstrom may pass', async () => {
    expect(await drive(node('lin-kv', 'forgets'), { isEnough })).toMatchObject({
      verdict: 'violation',
      words: expect.stringContaining('Maelstrom may pass this node: it makes no final reads'),
    });
  });

  test('other output on stdout is reported with its node', async () => {
    expect(await drive(node('lin-kv', 'prints'))).toMatchObject({
      exitCode: 64,
      error: expect.stringMatching(/^n\d wrote a line that is not a message: starting up/),
    });
  });
});

test.each([
  ['lin-kv', 'linearizable', undefined],
  ['seq-kv', 'sequential', 'linearizable'],
  ['lww-kv', undefined, 'read-your-writes'],
] as const)('%s satisfies %s and violates %s', (name, satisfied, violated) => {
  let state = 1;
  const random = (): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
  const service = createServices(random).get(name)!;
  const history: History = Array.from({ length: 120 }, (_, at) => {
    const process = `n${Math.floor(3 * random())}`;
    const key = `k${at % 2}`;
    const isRead = random() < 0.7;
    const { value = null } = service({ type: isRead ? 'read' : 'write', key, value: at }, process);
    const input = isRead ? { type: 'get', key } : { type: 'put', key, value: at };
    return { process, input, invoke: 2 * at, return: 2 * at + 1, outcome: 'ok', output: value };
  });
  const { levels } = judgeRegisters(history, kv);
  if (satisfied !== undefined) expect(levels[satisfied].verdict).toBe('ok');
  if (violated !== undefined) expect(levels[violated].verdict).toBe('violation');
});

test("lin-tso starts at 0, and lww-kv creates no key by compare-and-set, as Maelstrom's do", () => {
  const services = createServices();
  expect(services.get('lin-tso')!({ type: 'ts' }, 'n0').ts).toBe(0);
  const cas = { type: 'cas', key: 1, from: 0, to: 1, create_if_not_exists: true };
  expect(services.get('lww-kv')!(cas, 'n0').code).toBe(20);
});

describe('a run that does not pass', () => {
  const call = (type: string, more: Partial<Operation> = {}): Operation => ({
    process: 'c1',
    input: { type, value: 7 },
    invoke: 0,
    return: 1,
    outcome: 'ok',
    output: null,
    ...more,
  });
  const final = (output: unknown): Operation => call('members', { output, isFinal: true });

  test.each<[string, string, History, object?]>([
    ['lin-kv', '', [call('put'), call('get', { output: 3 })]],
    ['lin-kv', 'a read of null', [call('put'), call('get')]],
    ['txn-rw-register', 'Elle', [call('txn'), call('txn')]],
    ['g-set', '', [call('add'), final([]), final([])]],
    ['g-set', 'the very last read', [call('add'), final([]), final([7])]],
    ['g-counter', '--recovery 10', [], { recoveryMillis: 2000 }],
    ['g-counter', '--level eventual', [], { level: undefined }],
    ['g-counter', 'gets no answer', [], { verdict: 'unknown' }],
    ['unique-ids', 'never kills', [], { faults: [{ kind: 'killed' }] }],
    ['echo', '--timeout 5000', [call('echo', { outcome: 'info' })], { verdict: 'vacuous' }],
  ])(
    '%s has the difference from Maelstrom %j',
    async (workloadName, reason, history, more = {}) => {
      const remarks = await differencesFromMaelstrom(
        { verdict: 'violation', history, faults: [], exits: [], ...more },
        { workloadName, level: 'eventual', recoveryMillis: 20_000, timeoutMillis: 1000, ...more },
        async (part) => part.length < 2,
      );
      expect(remarks).toEqual(reason === '' ? [] : [expect.stringContaining(reason)]);
    },
  );
});
