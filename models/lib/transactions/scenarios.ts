/** Scenarios for impl/lib/transactions, which every transactional store shares: incarnations, and the operations on keys. */
import { type Protocol, type Scenario, scenario } from 'lockstep/model';
import { appended, entriesIn } from '../../../impl/lib/transactions/keys.ts';
import type { Message, Reply } from '../../../impl/lib/transactions/message.ts';
import { DrivenNode, resultsOf } from './driven-node.ts';
import { write } from './moves.ts';

/** Creates a store with the client `a`, which tries a transaction at least twice. */
type Create = (options: { readonly checksIncarnation?: boolean }) => Protocol;

const source = 'impl/lib/transactions/incarnations.ts';

function nodesOf(protocol: Protocol) {
  const [store, client] = [new DrivenNode(protocol), new DrivenNode(protocol, 'a')];
  const turn = (requests: readonly Message[]) => client.receive(store.receive(requests));
  const finish = (requests: readonly Message[]): void => {
    // Each request is sent twice: a `Begin` that ends an older transaction is not answered.
    for (let left = requests, turns = 0; left.length > 0 && turns < 10; turns++)
      left = turn([...left, ...left]);
  };
  return { store, client, turn, finish };
}

function lateBegins(create: Create): string {
  const { store, client, turn, finish } = nodesOf(create({}));
  const answers = [false, true, true].map((compacts) => {
    const begin = client.call(write('x', '1'), write('y', '1'));
    const secondWrite = turn(turn(begin));
    if (compacts) store.compact();
    store.restart();
    store.receive(begin);
    const replies = store.receive(secondWrite);
    finish(client.receive(replies));
    return resultsOf(replies);
  });
  return answers.join('; ');
}

function repeatedCommit(create: Create): string {
  const { store, client, turn } = nodesOf(create({}));
  const commit = turn(turn(client.call(write('x', '1'))));
  store.receive(commit);
  store.restart();
  return resultsOf(store.receive(commit));
}

/** The first `begun` is lost. A `gone` for the same number is delayed until the transaction has begun again. */
function lateReply(create: Create): string {
  const { store, client, turn } = nodesOf(create({ checksIncarnation: false }));
  const begin = client.call(write('x', '1'));
  const [begun] = store.receive(begin) as readonly Reply[];
  const gone = { ...begun, result: { type: 'gone' } } as Reply;
  store.restart(create({}));
  return `${turn(begin).length} request; ${client.receive([gone]).length} retries`;
}

function unchecked(create: Create): string {
  const { store, client, turn } = nodesOf(create({}));
  const begin = client.call(write('x', '1'));
  const access = turn(begin);
  store.restart(create({ checksIncarnation: false }));
  store.receive(begin);
  return resultsOf(store.receive(access));
}

function compaction(create: Create): string {
  const { store, client, finish } = nodesOf(create({}));
  const counts = ['1', '2', '3'].map((value) => {
    finish(client.call(write('x', value)));
    store.compact();
    const { length } = store.records;
    store.restart();
    return length;
  });
  return new Set(counts).size === 1 ? 'constant' : `${counts.join(', ')} records`;
}

export function incarnationScenarios(create: Create): readonly Scenario[] {
  return [
    scenario('a late Begin does not revive a transaction after a restart of the store')
      .from(source)
      .expect(() => lateBegins(create), 'a gone', 'a gone', 'a gone'),
    scenario('a commit from an earlier incarnation is still confirmed')
      .from('Gray and Reuter 1992, section 10.3')
      .expect(() => repeatedCommit(create), 'a committed'),
    scenario('a client ignores a late reply from before the store had incarnations')
      .from(source)
      .expect(() => lateReply(create), '1 request', '0 retries'),
    scenario('a store that does not check incarnations ignores those in requests')
      .from('the documentation of the options')
      .expect(() => unchecked(create), 'a done'),
    scenario('the compacted log does not grow with restarts and overwrites')
      .from(source)
      .expect(() => compaction(create), 'constant'),
  ];
}

const entries = new Map(['w', 'x', 'y', 'z'].map((key) => [key, 0]));

export const keyScenarios: readonly Scenario[] = [
  scenario('an append to a string extends the list of its characters')
    .from('impl/lib/transactions/keys.ts')
    .expect(() => JSON.stringify(appended('ab', 'cd')), '["a","b","cd"]'),
  scenario('a range has its keys in order, with the lower bound and without the upper one')
    .from('impl/lib/transactions/keys.ts')
    .expect(() => `${entriesIn(entries, { from: 'x', to: 'z' }).map(([key]) => key)}`, 'x,y'),
];
