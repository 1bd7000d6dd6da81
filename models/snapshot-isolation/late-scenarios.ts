/** Scenarios with late copies of requests, which the replayed connections do not have. They drive the programs directly. */
import { type Protocol, type Scenario, scenario } from 'lockstep/model';
import { storeName } from '../../impl/lib/transactions/message.ts';
import { snapshotIsolation } from '../../impl/snapshot-isolation/snapshot-isolation.ts';
import { DrivenNode, resultsOf } from '../lib/transactions/driven-node.ts';
import { write } from '../lib/transactions/moves.ts';
import { incarnationScenarios } from '../lib/transactions/scenarios.ts';

/** A store that needs no operator and no timers: its mode is `SI`, and it installs each commit at once. */
function create(options: { readonly checksIncarnation?: boolean }): Protocol {
  const protocol = snapshotIsolation({ clients: ['a'], attemptsMax: 2, ...options });
  const store = protocol.program(storeName);
  const prompt: typeof store = {
    ...store,
    start: (self, records, files) =>
      store.start(self, [{ type: 'mode', mode: 'SI' }, ...records], files),
    receive(state, message) {
      const step = store.receive(state, message);
      const next = step && store.timeout?.(step.state, 'install');
      if (step === undefined || next === undefined) return step;
      return { state: next.state, effects: [...step.effects, ...next.effects] };
    },
  };
  return { ...protocol, program: (node) => (node === storeName ? prompt : protocol.program(node)) };
}

function beginAfterCommit(): string {
  const [store, client] = [new DrivenNode(create({})), new DrivenNode(create({}), 'a')];
  const begin = client.call(write('x', '1'));
  const commit = client.receive(store.receive(client.receive(store.receive(begin))));
  return resultsOf(store.receive([...commit, ...begin]));
}

export const lateScenarios: readonly Scenario[] = [
  ...incarnationScenarios(create),
  scenario('a late Begin does not report a committed transaction as gone')
    .from('a duplicated message')
    .expect(beginAfterCommit, 'a committed'),
];
