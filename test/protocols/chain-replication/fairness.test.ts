/**
 * The model waives the fairness of three actions, because a client sends its request to only a few
 * servers. That is the whole reason: each waiver is needed for such clients, and none for clients
 * that ask every server.
 */
import { expect, test } from 'vitest';
import { replay, replayEvents } from '../../../harness/conformance/checks/replay.ts';
import { call } from '../../../harness/conformance/model/moves.ts';
import { loadFor } from '../../../harness/project-paths.ts';
import { chainReplication } from '../../../impl/chain-replication/chain-replication.ts';
import { clients, servers } from '../../../models/chain-replication/settings.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { cases } from '../../effort.ts';

const model = await locateModel('chain-replication');
const spec = await loadFor(model.project, model.replay.config);
const register = { type: 'Register', source: 'd', dest: 'master', incarnation: 1 };
const chain = { servers, founders: ['a', 'b', 'c'], clients, chainLength: 3 };

test.each([
  ['AcceptUpdate', { type: 'put', key: 'x', value: 'v1' }],
  ['AnswerQuery', { type: 'get', key: 'x' }],
  ['ReadClean', { type: 'read', key: 'x', bound: 0 }],
])(
  '%s stays enabled for a request that no responsible server has received',
  (action, operation) => {
    // The only server that the client has asked crashes, and so does the client.
    const dest = { put: 'a', get: 'c', read: 'c' }[operation.type] as string;
    const { [action]: _, ...waived } = model.fairness?.waived ?? {};
    const events = [
      call('c1', operation),
      { type: 'crash', node: 'c1' },
      { type: 'crash', node: dest },
      { type: 'input', node: 'master', input: { type: 'Failed', server: dest } },
      // The spare takes its place, so the crashed server does not return to the chain.
      { type: 'timer', node: 'd', timer: 'register' },
      { type: 'deliver', message: register },
    ] as const;
    const failure = replayEvents({ ...model, fairness: { waived } }, spec, events);
    expect(failure?.name).toBe(`fair ${action}`);
    expect(replayEvents(model, spec, events)).toBe(undefined);
  },
);

test('no waiver is needed if clients ask every server', () => {
  const { settings: _, ...scope } = model.replay;
  const protocol = chainReplication({ ...chain, asks: 'everybody' });
  const variant = { ...model, scenarios: [], fairness: {}, replay: { ...scope, protocol } };
  const { failure, depth } = replay(variant, spec, { histories: cases(6, 1) });
  expect(failure?.summary).toBe(undefined);
  expect(depth?.atRest).toBeGreaterThan(0);
});
