/** The timeouts that the manual gives for the listeners' clients and caches, read from the timers that they set. */
import { expect, test } from 'vitest';
import { run } from '../../../harness/simulation/apply.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { cryptography } from '../../../impl/runtime/listeners/cryptography.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';

const page = { method: 'GET', uri: '/slow', fields: [] };

test.each([
  ['http', { method: 'POST', path: 'list', body: 'a' }, 'server'],
  ['http-cache', page, 'origin'],
  ['cdn', page, 'origin'],
])('%s waits 25 seconds for a response, whatever the tick', async (name, operation, slow) => {
  const { listen } = (await locateModel(name)).run ?? {};
  for (const tickMillis of [10, 50]) {
    const context = {
      clients: ['outside'],
      servers: undefined,
      tickMillis,
      secret: '',
      cryptography,
    };
    const protocol = listen?.protocol?.(context);
    if (protocol === undefined) throw new Error(`${name} has no listener`);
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
