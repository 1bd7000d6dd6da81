/** `npm run bench -- observe`: how soon a specification exposes the nine flaws of Viewstamped Replication in fuzz/flaws.ts, planted in examples/replicated-service. */

import { checkConcurrent, type Env } from '../../../concurrent/concurrent.ts';
import type { Replica } from '../../../examples/replicated-service/replica.ts';
import { replicationTest } from '../../../examples/replicated-service/test.ts';
import { patch } from '../../../harness/conformance/model/mutant.ts';
import { createModuleGraph } from '../../../harness/conformance/mutants/module-graph.ts';
import { applyPatches, loadCompiler } from '../../../harness/conformance/mutants/patch.ts';
import { moduleHost } from '../../../harness/files.ts';
import { print } from '../../command/output.ts';
import { root } from '../../repository.ts';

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

export async function benchServiceFlaws(
  names: readonly string[],
  seeds: readonly number[],
  secondsMax = 15,
): Promise<void> {
  const all = Object.keys(serviceFlaws) as ServiceFlaw[];
  const named = all.filter((flaw) => names.includes(flaw));
  for (const seed of named.length > 0 ? [] : seeds) {
    const { verdict, runs, story = '' } = await checkConcurrent({ ...replicationTest(), seed });
    print(`correct, seed ${seed}: [${verdict}] after ${runs} runs ${story}`);
    if (verdict !== 'ok') process.exitCode = 4;
  }
  print(`runs and processor time until the first violation, with the seeds ${seeds.join(', ')}`);
  for (const flaw of named.length > 0 ? named : all) {
    const flawed = await flawedReplica(flaw);
    const cells: string[] = [];
    for (const seed of seeds) cells.push(await search(flawed, seed, secondsMax));
    print(`${cells.map((cell) => cell.padStart(14)).join(' ')}  ${flaw}`);
  }
}

const ended = new Error('the search has ended');

/** The specification alone, without the history, and without confirming or shrinking. `millisMax` would count elapsed time. */
async function search(flawed: typeof Replica, seed: number, secondsMax: number): Promise<string> {
  const { object: _, ...test } = replicationTest(flawed);
  const start = process.cpuUsage();
  const seconds = (): number => {
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1e6;
  };
  let runs = 0;
  let outcome: string | undefined;
  const create = (env: Env): ReturnType<typeof test.create> => {
    if (seconds() > secondsMax) outcome ??= `not in ${runs}`;
    if (outcome !== undefined) throw ended;
    runs++;
    return test.create(env);
  };
  // The search matches each violation against this pattern as soon as it finds it.
  const knownFailures = Object.assign(/^/, {
    exec(report: string): null {
      const isOfSpec = /^(Replication does not allow|invariant)/.test(report);
      outcome ??= isOfSpec ? `${runs}, ${seconds().toFixed(1)} s` : report.slice(0, 40);
      return null;
    },
  });
  try {
    return (await checkConcurrent({ ...test, create, knownFailures, seed, runs: 1e9 })).verdict;
  } catch (error) {
    if (error !== ended) throw error;
    return outcome as string;
  }
}
