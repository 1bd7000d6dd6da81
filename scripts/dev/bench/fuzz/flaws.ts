/**
 * The design flaws that the benchmark of the fuzzer plants. Each harms a client, and none shows in
 * a short run. Two are published bugs of Viewstamped Replication; the others are model-labelled.
 */
import { type CodePatch, patch } from '../../../../harness/conformance/model/mutant.ts';

export interface Flaw {
  readonly name: string;
  /** The file of the model, which the paths of the patches are relative to. */
  readonly model: string;
  readonly code: readonly CodePatch[];
}

const folder = 'examples/viewstamped-replication';
export const correctModels = [`${folder}/model.ts`, 'scripts/dev/bench/fuzz/caspaxos.ts'] as const;

const inReplication = (name: string, ...change: Parameters<typeof patch>): Flaw => ({
  name: `vr-${name}`,
  model: correctModels[0],
  code: [patch(...change)],
});

const inPaxos = (name: string, ...change: [name: string, find: string, replace: string]): Flaw => ({
  name: `caspaxos-${name}`,
  model: correctModels[1],
  code: [patch('caspaxos.ts', ...change)],
});

export const flaws: readonly Flaw[] = [
  { name: 'vr-state-transfer', model: `${folder}/state-transfer-bug.ts`, code: [] },
  { name: 'vr-recovery', model: `${folder}/recovery-bug.ts`, code: [] },
  inReplication(
    'stale-client-table',
    'replica.ts',
    'inView',
    'log.map(({ client, number }) => [client, number])',
    '[...log.map(({ client, number }) => [client, number]), ...replica.logged].sort((a, b) => a[1] - b[1])',
  ),
  inReplication(
    'longest-log',
    'view-change.ts',
    'mostRecentFirst',
    'b.lastNormal - a.lastNormal || b.log.length - a.log.length',
    'b.log.length - a.log.length || b.lastNormal - a.lastNormal',
  ),
  inReplication(
    'normal-too-early',
    'view-change.ts',
    'joinViewChange',
    "status: 'changing',",
    "status: 'changing', lastNormal: replica.view,",
  ),
  inReplication(
    'second-start-view',
    'view-change.ts',
    'receiveStartView',
    "replica.status === 'normal'",
    'false',
  ),
  inReplication('old-votes', 'view-change.ts', 'joinViewChange', 'votes: new Map(),', ''),
  inReplication(
    'no-nonce',
    'recovery.ts',
    'receiveRecoveryResponse',
    'nonce !== replica.nonce',
    'false',
  ),
  inReplication(
    'local-read',
    'normal-operation.ts',
    'receiveRequest',
    'const state =',
    `if (request.operation.type === 'get' && replica.commit === replica.log.length) {
      const result = replica.store.get(request.operation.key) ?? null;
      return { state: replica, effects: [send(self, request.client, { type: 'Reply', view, number: request.number, result })] };
    }
    const state =`,
  ),
  inPaxos(
    'same-value',
    'propose',
    'each.accepted === latest.accepted',
    'each.value.text === latest.value.text',
  ),
  inPaxos('reused-ballot', 'prepare', 'persist(ballot), ', ''),
  inPaxos('low-promise', 'answer', 'promised: ballot, accepted', 'promised, accepted'),
  inPaxos('lost-promise', 'answer', '[persist(state), promise]', '[promise]'),
];
