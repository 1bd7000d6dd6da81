/**
 * The tally with one false requirement of each kind, and the project with the configurations that
 * they need.
 */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Model } from '../../../harness/conformance/model/model.ts';
import {
  type Stress,
  type StressRun,
  type stressClaims,
  stressRuns,
} from '../../../harness/conformance/model/stress-scope.ts';
import type { AccountKind } from '../../../harness/conformance/result/accounts.ts';
import {
  call,
  clusterInvariant,
  defineModel,
  nodeInvariant,
  ok,
  type Protocol,
  type SoakScope,
  scenario,
  stepProperty,
  within,
} from '../../../harness/model-api.ts';
import { type Client, type Server, server, tally } from './tally.ts';
import { clients, counter, tallyModel } from './tally-model.ts';
import { tallyConfig, tallyText } from './tally-spec.ts';

export function writeProject() {
  const specs = mkdtempSync(join(tmpdir(), 'lockstep-tally-'));
  const fair =
    'vars == <<total, last, open, requests, crashes>>\nFair == Init /\\ [][Next]_vars /\\ WF_vars(Crash)\nASSUME CallsMax > 0\nLate == total = 1 /\\ [][Next]_vars\nIdle == \\A c \\in Client : [](last[c] = 0)\n====';
  const files = {
    'Tally.tla': tallyText.replace('====', fair),
    'Tally.cfg': tallyConfig('replay'),
    'TallyRefine.cfg': tallyConfig('refine', { config: 'CHECK_DEADLOCK FALSE' }),
    'TallyFew.cfg': tallyConfig('replay', { invariant: 'Few' }),
    'TallyFewRefine.cfg': tallyConfig('refine', { invariant: 'Few' }),
    'TallyLate.cfg': tallyConfig('replay', { config: 'PROPERTY Late' }),
    'TallyIdle.cfg': tallyConfig('replay', { config: 'PROPERTY Idle' }),
    'TallyNone.cfg': tallyConfig('replay').replace('CallsMax = 3', 'CallsMax = 0'),
    'TallyFair.cfg': tallyConfig('replay').replace('INIT Init\nNEXT Next', 'SPECIFICATION Fair'),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(specs, name), text);
  return { specs };
}

export const add = call('c1', 'add');
const oneCall = scenario('one call').play(add).settle();

interface Changes extends Partial<Omit<Model, 'replay' | 'refine' | 'soak'>> {
  readonly protocol?: Protocol;
  readonly replay?: Partial<Model['replay']>;
  readonly refine?: Partial<Model['refine']>;
  readonly soak?: Partial<SoakScope>;
}

export function tallyWith({
  protocol = tally(clients),
  replay,
  refine,
  soak,
  ...fields
}: Changes): Model {
  const base = tallyModel({ protocol });
  return defineModel({
    ...base,
    configs: [{ file: 'TallyFewRefine.cfg', expect: { violation: 'Few' } }],
    replay: {
      ...base.replay,
      config: 'Tally.cfg',
      histories: 40,
      clock: { share: 0.5 },
      ...replay,
    },
    refine: { ...base.refine, config: 'TallyRefine.cfg', ...refine },
    soak: { cluster: () => protocol, load: () => 'add', bounds: {}, ticks: 60, runs: 2, ...soak },
    evidence: { operations: 1, effectiveFaults: {} },
    scenarios: [oneCall],
    mutants: [{ name: 'few', source: '', spec: { config: 'TallyFewRefine.cfg', killedBy: 'Few' } }],
    ...fields,
  });
}

/**
 * Its clients count replies, and write a record at the third. The specification sees nothing of
 * that.
 */
const countsCopies = tally(clients, {
  client: (honest) => ({
    receive(client: Client & { copies?: number }, message, now) {
      const { state = client, effects = [] } = honest.receive(client, message, now) ?? {};
      const copies = Math.min(3, (client.copies ?? 0) + 1);
      const record = client.copies === 2 ? [{ kind: 'persist', record: 3 } as const] : [];
      return { state: { ...state, copies }, effects: [...effects, ...record] };
    },
  }),
});

const isServer = (_: unknown, node: string) => node === server;

/** A soak with one stress condition. No client calls during it, unless the claim needs load. */
function stalledIn(condition: StressRun, claim: Stress): Changes {
  const others = stressRuns.filter((run) => run !== condition);
  const waived = Object.fromEntries(others.map((run) => [run, 'not needed']));
  const load: SoakScope['load'] = ({ phase }) =>
    phase === 'lasting fault' && !claim.convergence ? undefined : 'add';
  return { soak: { load, stress: { ...claim, extended: true, waived } } };
}

export type StressClaim = (typeof stressClaims)[number][0];

export type Requirement = Exclude<
  AccountKind,
  | 'actions'
  | 'refine'
  | 'formulas'
  | 'uncompared'
  | 'timerBounds'
  | 'faults'
  | 'settings'
  | 'survives'
  | 'clock'
  | 'sometimes'
  | 'requirements'
  | 'outputs'
  | 'updates'
  | 'results'
  | 'answers'
  | 'fields'
  | 'modules'
>;

/** Each is false after one call. The text is part of the report of its failure. */
export const falseRequirements: Record<
  | Exclude<Requirement, 'soak.stress'>
  | `soak.stress: ${StressClaim}`
  | 'cluster invariants'
  | 'soak.bounds: isError',
  readonly [string, Changes]
> = {
  configs: ['Few', { configs: [{ file: 'TallyFewRefine.cfg', expect: ok(1, 1, 1) }] }],
  specification: [
    'Few',
    { replay: { config: 'TallyFew.cfg' }, refine: { config: 'TallyFewRefine.cfg' } },
  ],
  object: ['lineariz', { object: { ...counter, initial: 100 } }],
  condition: [
    'planted',
    {
      condition: {
        name: 'planted',
        judge: ({ world }) =>
          world.history.length === 0
            ? { verdict: 'ok' }
            : { verdict: 'violation', broken: 'planted', words: '' },
      },
    },
  ],
  invariants: [
    'planted',
    { invariants: [nodeInvariant<Server>('planted', isServer, ({ total }) => total === 0)] },
  ],
  'cluster invariants': [
    'planted',
    {
      invariants: [
        clusterInvariant<Client>('planted', (all) => all.get('c1')?.id === all.get('c2')?.id),
      ],
    },
  ],
  stepProperties: [
    'planted',
    {
      stepProperties: [
        stepProperty(
          'planted',
          ({ node }) => node === server,
          () => 'no',
        ),
      ],
    },
  ],
  timed: [
    'planted',
    { timed: [within<Client>('planted', { pending: ({ id }) => id > 0, ticks: 1 })] },
  ],
  settled: ['planted', { replay: { settled: () => 'planted' } }],
  scenarios: ['planted', { scenarios: [oneCall.check(() => 'planted')] }],
  fairness: ['fair action', { replay: { config: 'TallyFair.cfg', crashesMax: 1 }, fairness: {} }],
  messageChecks: ['copies of one', { protocol: countsCopies, messageChecks: {} }],
  compaction: [
    'compact',
    { protocol: tally(clients, { server: () => ({ compacted: () => [] }) }) },
  ],
  'soak.checks': [
    'planted',
    { soak: { checks: [{ name: 'planted', at: 'end', holds: () => 'no' }] } },
  ],
  'soak.bounds': ['messagesPerOperation', { soak: { bounds: { messagesPerOperation: 1 } } }],
  'soak.bounds: isError': [
    'errorRate',
    {
      soak: {
        isSuccess: (outcome) => outcome.type === 'ok' && outcome.output % 2 === 0,
        isError: () => true,
        bounds: { errorRate: 0 },
      },
    },
  ],
  'soak.stress: adaptsToDelay': [
    'during a delay',
    stalledIn('long delay', { adaptsToDelay: true }),
  ],
  'soak.stress: servesWithout': [
    'during the loss',
    stalledIn('lost message type', { servesWithout: ['Add'] }),
  ],
  'soak.stress: convergence': [
    'planted',
    stalledIn('catch-up under load', { convergence: () => () => 'planted' }),
  ],
  'soak.stress: keepsRate': ['keepsRate', stalledIn('late timers', { keepsRate: true })],
};
