/**
 * The timeouts that the manual gives for the listeners' clients and caches, read from the timers
 * that they set.
 */
import { expect, test } from 'vitest';
import { run } from '../../../harness/simulation/apply.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { Protocol } from '../../../impl/protocol.ts';
import { cryptography } from '../../../impl/runtime/listeners/cryptography.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';

const page = { method: 'GET', uri: '/slow', fields: [] };

async function listening(name: string, tickMillis: number): Promise<Protocol> {
  const { listen } = (await locateModel(name)).run ?? {};
  const context = {
    clients: ['outside'],
    servers: undefined,
    tickMillis,
    secret: '',
    cryptography,
  };
  const protocol = listen?.protocol?.(context);
  if (protocol === undefined) throw new Error(`${name} has no listener`);
  return protocol;
}

test.each([10, 50])(
  'http keeps an idle connection for a day, with ticks of %i ms',
  async (tick) => {
    const operation = { method: 'POST', path: 'list', body: 'a' };
    const start = createWorld(await listening('http', tick), { network: 'copies' });
    const [called] = run(start, [{ type: 'call', node: 'outside', operation }]);
    const { world } = settle(called?.after ?? start, {
      until: ({ history }) => history[0]?.outcome !== undefined,
    });
    expect(world.nodes.get('server')?.timers.get('idle outside')).toBe(86_400_000 / tick);
  },
);

test.each([
  ['http', { method: 'POST', path: 'list', body: 'a' }, 'server'],
  ['http-cache', page, 'origin'],
  ['cdn', page, 'origin'],
])('%s waits 25 seconds for a response, whatever the tick', async (name, operation, slow) => {
  for (const tickMillis of [10, 50]) {
    const protocol = await listening(name, tickMillis);
    const [, , called] = run(createWorld(protocol, { network: 'copies' }), [
      { type: 'startClock' },
      { type: 'partition', from: protocol.nodes, to: [slow] },
      { type: 'call', node: 'outside', operation },
    ]);
    if (called === undefined) throw new Error('the call was refused');
    const { events } = settle(called.after, {
      keepsFaults: true,
      until: ({ history }) => history[0]?.outcome !== undefined,
    });
    const ticks = events.reduce(
      (sum, event) => sum + (event.type === 'elapse' ? event.ticks : 0),
      0,
    );
    expect(ticks * tickMillis).toBeGreaterThanOrEqual(25_000);
  }
});
