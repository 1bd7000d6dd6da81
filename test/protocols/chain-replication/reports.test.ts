/** A failure report that names no incarnation, about a server that has rejoined. */
import { expect, test } from 'vitest';
import { crash, input, restart, timedRun } from '../../../harness/model-api.ts';
import { chainReplication } from '../../../impl/chain-replication/chain-replication.ts';

const servers = ['a', 'b'];
const protocol = chainReplication({ servers, founders: servers, clients: [], chainLength: 2 });

test.each([
  ['stays if it is alive', [], servers],
  ['is removed if it has failed again', [crash('b')], ['a']],
])('the server %s', (_, faults, chain) => {
  const report = input('master', { type: 'Failed', server: 'b' });
  const events = [crash('b'), restart('b'), ...faults, report].map((event, n) => ({
    at: 60 * n,
    event,
  }));
  const { world } = timedRun(protocol, { events, delay: () => 1, until: 240 });
  expect(world.nodes.get('master')?.state).toMatchObject({ config: { chain } });
});

test('an answer from before a failure does not refute its report', () => {
  const report = input('master', { type: 'Failed', server: 'b' });
  for (let end = 121; end < 170; end += 2) {
    const events = [crash('b'), restart('b'), report, crash('b'), report].map((event, n) => ({
      at: Math.min(60 * n, end),
      event,
    }));
    const { world } = timedRun(protocol, { events, delay: () => 3, until: 400 });
    expect(world.nodes.get('master')?.state).toMatchObject({ config: { chain: ['a'] } });
  }
});
