/** `test-drive` neither changes nor judges the earlier data of a system that it has not started. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lockstep } from '../command.ts';
import { driver } from './drive.ts';

const { folder } = driver();

/** Runs a system without `start`. `reply` is an expression of `input` and `node`. */
async function run(flags: string, reply: string, members = '') {
  const file = join(folder, `running-${readdirSync(folder).length}.js`);
  writeFileSync(`${file}.log`, '');
  writeFileSync(
    file,
    `import { appendFileSync } from 'node:fs';
    let reads = 0;
    export default () => ({ nodes: ['a', 'b'], ${members}
      connect: (node) => ({ close() {}, invoke(input) {
        appendFileSync(${JSON.stringify(`${file}.log`)}, JSON.stringify(input) + '\\n');
        return ${reply};
      } }) });`,
  );
  const words = `--recovery 1 --seconds 1 --workload ${flags}`.split(' ');
  const { stderr, status } = await lockstep(['test-drive', '--system', file, ...words], folder);
  return { stderr, status, requests: readFileSync(`${file}.log`, 'utf8') };
}

const writes = /"(put|cas|add|append|w|write|enqueue|dequeue|release)"/;

test.each([
  ['register', "input.key === 'k2' && node === 'b' ? 0 : null"],
  ['set', '[900001]'],
  ['counter', '7'],
  ['list-append', "[['r', 0, [1]]]"],
  ['rw-register', "[['r', 0, 1]]"],
  ['lock', 'false'],
  ['fencing-lock', "input.type === 'read' ? 5 : 1"],
  ['fencing-lock', 'null'],
  ['queue', '5'],
])('%s is refused without a write if the system replies %s', async (workload, reply) => {
  const { stderr, status, requests } = await run(workload, reply);
  expect(stderr).toMatch(/Nothing was changed.*`setup`/s);
  expect(status).toBe(64);
  expect(requests).not.toMatch(writes);
});

test.each([
  ['register', "node === 'a' ? null : Promise.reject(new Error('no permission'))", 'no permission'],
  ['rw-register', 'undefined', 'returned null'],
])('a read of %s without an answer does not count as empty', async (workload, reply, reason) => {
  const { stderr, requests } = await run(workload, reply);
  expect(stderr).toContain(reason);
  expect(requests).not.toMatch(writes);
});

test('a key that comes into use during the run is not overwritten', async () => {
  const reply = "input.key === 'k4' ? 123456 : null";
  const { stderr, requests } = await run('register --rate 2000 --seconds 60', reply);
  expect(stderr).toMatch(/k4.*123456/);
  expect(requests).not.toContain('"put","key":"k4"');
});

test('a key that cannot be read during the run is not written', async () => {
  const reply = "/k[012]$/.test(input.key) ? null : Promise.reject(new Error('down'))";
  const { requests } = await run('register --rate 2000 --seconds 2', reply);
  expect(requests).not.toMatch(/"put","key":"k(?![012]")/);
});

test('a queue that setup has not emptied is refused after one dequeue', async () => {
  const { stderr, requests } = await run('queue', "'5'.repeat(300)", 'setup() {},');
  expect(stderr).toMatch(/returned "5{300}".*removed/);
  expect(requests).toBe('{"type":"dequeue"}\n');
});

test('a dequeue whose reply cannot be read is said to have perhaps removed an element', async () => {
  const { stderr } = await run('queue', "Number('job')", 'setup() {},');
  expect(stderr).toContain('may have removed an element');
});

test('at a level with stale reads, a replica has time to see the effect of setup', async () => {
  const reply = "node === 'b' && reads++ === 0 ? '7' : '0'";
  const { requests } = await run('counter --level eventual --recovery 2', reply);
  expect(requests).toContain('"add"');
});
