/**
 * `npm run bench -- observe`: how soon a specification exposes flaws in ordinary async code, or
 * with `without-spec` the client history. The nine of fuzz/flaws.ts are planted in
 * examples/replicated-service, and six in bench/services. Do not tune the search on those six. With
 * `from-corpus`, each search begins with the corpus that a search of the correct code has left.
 * With `with-states`, the tests of the example and of Raft name the states of service-states.ts.
 */

import { flaws as casPaxosFlaws } from '../../../bench/services/caspaxos/flaws.ts';
import { replicationTest as casPaxosTest } from '../../../bench/services/caspaxos/test.ts';
import { flaws as raftFlaws } from '../../../bench/services/raft/flaws.ts';
import { replicationTest as raftTest } from '../../../bench/services/raft/test.ts';
import { checkConcurrent, type Env, type Options } from '../../../concurrent/concurrent.ts';
import { campaignKey } from '../../../concurrent/search/campaign.ts';
import type { Replica } from '../../../examples/replicated-service/replica.ts';
import { replicationTest } from '../../../examples/replicated-service/test.ts';
import { patch } from '../../../harness/conformance/model/mutant.ts';
import { createModuleGraph } from '../../../harness/conformance/mutants/module-graph.ts';
import { applyPatches, loadCompiler } from '../../../harness/conformance/mutants/patch.ts';
import { moduleHost } from '../../../harness/files.ts';
import { print } from '../../command/output.ts';
import type { StoredRuns } from '../../fuzz/stored-runs.ts';
import { TestCorpus } from '../../fuzz/test-corpus.ts';
import { root } from '../../repository.ts';
import { raftStates, replicationStates } from './service-states.ts';

const file = 'examples/replicated-service/replica.ts';

const serviceFlaws = {
  'local-read': [
    'receiveRequest',
    'this.append(request);',
    `if (request.operation.type === 'get' && this.commit === this.log.length) {
      const result = this.store.get(request.operation.key) ?? null;
      return this.transport.reply(client, { type: 'Reply', view: this.view, number, result });
    }
    this.append(request);`,
  ],
  'normal-too-early': [
    'joinViewChange',
    'this.view = view;',
    'this.lastNormal = this.view; this.view = view;',
  ],
  'second-start-view': ['receiveStartView', "this.status === 'normal'", 'false'],
  'stale-client-table': [
    'enterView',
    'this.logged.clear();\n    for (const request of log) this.append(request);',
    `this.log = [...log];
    for (const { client, number } of log) this.logged.set(client, Math.max(number, this.logged.get(client) ?? 0));`,
  ],
  'old-votes': ['joinViewChange', 'this.votes.clear();', ''],
  'longest-log': [
    'countVote',
    'b.lastNormal - a.lastNormal || b.log.length - a.log.length',
    'b.log.length - a.log.length || b.lastNormal - a.lastNormal',
  ],
  'no-nonce': ['receiveRecoveryResponse', 'response.nonce !== this.nonce', 'false'],
  'state-transfer': [
    'startTransfer',
    "this.status = 'transferring';",
    'this.enterView(view, this.log.slice(0, this.commit));',
  ],
  recovery: ['saveView', 'view > this.view', 'false'],
} as const;

type ServiceFlaw = keyof typeof serviceFlaws;

export async function flawedReplica(flaw: ServiceFlaw): Promise<typeof Replica> {
  const host = moduleHost(root);
  const [name, find, replace] = serviceFlaws[flaw];
  const patched = applyPatches([patch(file, name, find, replace)], host.read, await loadCompiler());
  return (await createModuleGraph(host).load(file, patched)).Replica as typeof Replica;
}

type Test = Options<unknown>;

const heldOut = [
  ['bench/services/raft/replica.ts', raftTest, raftFlaws],
  ['bench/services/caspaxos/replica.ts', casPaxosTest, casPaxosFlaws],
] as const;

async function replaced(path: string, from: string, to: string): Promise<never> {
  const host = moduleHost(root);
  const parts = host.read(path)?.split(from);
  if (parts?.length !== 2) throw new Error(`${path} must have this text once: ${from}`);
  return (await createModuleGraph(host).load(path, new Map([[path, parts.join(to)]])))
    .Replica as never;
}

/** The test of each flaw, and of each correct service. */
function allTests(): ReadonlyMap<string, () => Promise<object>> {
  const tests = new Map<string, () => Promise<object>>([
    ['correct-example', async () => replicationTest()],
  ]);
  for (const flaw of Object.keys(serviceFlaws) as ServiceFlaw[])
    tests.set(flaw, async () => replicationTest(await flawedReplica(flaw)));
  for (const [path, testOf, flaws] of heldOut) {
    tests.set(`correct-${path.split('/').at(-2)}`, async () => testOf());
    for (const [flaw, { from, to }] of Object.entries(flaws))
      tests.set(flaw, async () => testOf(await replaced(path, from, to)));
  }
  return tests;
}

export async function benchServiceFlaws(
  names: readonly string[],
  seeds: readonly number[],
  { seconds, guided }: { readonly seconds?: number; readonly guided: boolean },
): Promise<void> {
  const hasSpec = !names.includes('without-spec');
  const all = [...allTests()];
  const named = all.filter(([name]) => names.includes(name));
  print(`runs and processor time until the first violation, with the seeds ${seeds.join(', ')}`);
  const configured = async (load: () => Promise<object>): Promise<Test> => {
    const { object, spec, strategy: _, ...rest } = (await load()) as Required<Test>;
    return { ...rest, ...(hasSpec ? { spec } : { object }), ...(guided && { strategy: 'guided' }) };
  };
  const corpora = new Map<string, StoredRuns>();
  const corpusFor = async (name: string, seed: number): Promise<TestCorpus> => {
    const earlier = all.slice(0, all.findIndex(([other]) => other === name) + 1);
    const [correct, load] = earlier.findLast(([other]) => other.startsWith('correct'))!;
    const key = `${correct} ${seed}`;
    if (!corpora.has(key)) corpora.set(key, await corpusOf(await configured(load), seed));
    return new TestCorpus(corpora.get(key)!);
  };
  for (const [name, load] of named.length > 0 ? named : all) {
    const states = name in serviceFlaws ? replicationStates : name in raftFlaws && raftStates;
    const steering = names.includes('with-states') && states && { sometimes: states as never };
    const test = { ...(await configured(load)), ...steering };
    const cells: string[] = [];
    for (const seed of seeds) {
      const corpus = names.includes('from-corpus') ? await corpusFor(name, seed) : undefined;
      const options = { ...test, seed, [campaignKey]: { corpus } };
      cells.push(await search(options, seconds ?? (hasSpec ? 15 : 60)));
    }
    if (name.startsWith('correct') && !cells.every((cell) => cell.startsWith('not in')))
      process.exitCode = 4;
    print(`${cells.map((cell) => cell.padStart(14)).join(' ')}  ${name}`);
  }
}

/** The runs of the search that leaves a corpus, and what is added to its seed. */
const corpusRuns = 600;
const corpusSeedOffset = 1000;

async function corpusOf(test: Test, seed: number): Promise<StoredRuns> {
  const corpus = new TestCorpus({ searches: 0, failed: [], rare: [] });
  const options = {
    ...test,
    seed: seed + corpusSeedOffset,
    runs: corpusRuns,
    [campaignKey]: { corpus },
  };
  const { verdict, story } = await checkConcurrent(options);
  if (verdict !== 'ok') throw new Error(story);
  return corpus.stored();
}

const ended = new Error('the search has ended');

/**
 * Without confirming or shrinking. `millisMax` would count elapsed time. A violation of another
 * requirement is quoted.
 */
async function search(test: Test, secondsMax: number): Promise<string> {
  const start = process.cpuUsage();
  const seconds = (): number => {
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1e6;
  };
  let runs = 0;
  let outcome: string | undefined;
  const create = (env: Env): unknown => {
    if (seconds() > secondsMax) outcome ??= `not in ${runs}`;
    if (outcome !== undefined) throw ended;
    runs++;
    return test.create(env);
  };
  const expected = test.spec ? /^(\w+ does not allow|invariant)/ : /^kv\b/;
  // The search matches each violation against this pattern as soon as it finds it.
  const knownFailures = Object.assign(/^/, {
    exec(report: string): null {
      outcome ??= `${runs}, ${seconds().toFixed(1)} s${expected.test(report) ? '' : ` (${report.slice(0, 20)})`}`;
      return null;
    },
  });
  try {
    const { verdict, story } = await checkConcurrent({ ...test, create, knownFailures, runs: 1e9 });
    return `[${verdict}] ${story?.split('\n', 1)}`;
  } catch (error) {
    if (error !== ended) throw error;
    return outcome as string;
  }
}
