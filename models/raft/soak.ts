/**
 * The soak of Raft. Snapshots are frequent, so logs are cut and a follower that was away needs a
 * transfer.
 */
import { defineSoak, type KvInput, type SoakView, sameData } from 'lockstep/model';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { nodeOptions, raft } from '../../impl/raft/raft.ts';
import { lastIndex, others, type Server } from '../../impl/raft/server.ts';
import { transfer } from './moves.ts';
import { type Age, aged, ages } from './old-cluster.ts';
import { configured, type Setting } from './scopes.ts';
import { type Drawn, limits, roomy, settingFor } from './settings.ts';

type SoakSetting = Drawn & Age & { readonly sessionsMax: number };

const keys = ['k', 'k1', 'k10'];
const heartbeatTicks = 8;
const electionTicks = 40;
const retryTicks = 60;

/**
 * Two election timeouts to notice and elect, one more for a split vote, and a retry at each of two
 * dead servers and a live one.
 */
const failoverTicks = 3 * electionTicks + 3 * retryTicks;

const full = (setting: SoakSetting): Setting => ({ ...settingFor(setting), heartbeatTicks });

function running({ protocol, state }: SoakView): readonly Server[] {
  return protocol.nodes.flatMap((name) => {
    const node = state<Node>(name);
    return node?.mode === 'running' ? [node.server] : [];
  });
}

export const soak = defineSoak({
  draw: (fc) => fc.record({ ...limits(fc), sessionsMax: fc.constantFrom(3, 2), age: ages(fc) }),
  cluster: (setting) =>
    configured(full(setting), (protocol) =>
      aged(protocol, nodeOptions(full(setting)), setting.age),
    ),
  faults: { crashable: (setting) => [...full(setting).servers, ...full(setting).clients] },
  thinkTicks: [10, 30],
  load({ random, sequence, last }) {
    const key = random.pick(keys);
    const value = `v${sequence}`;
    const seen = last?.outcome?.type === 'ok' ? last.outcome.output : null;
    return random.pick<KvInput>([
      { type: 'get', key },
      { type: 'put', key, value },
      { type: 'put', key, value: random.chance(0.5) ? null : value },
      { type: 'append', key, value },
      { type: 'cas', key, from: typeof seen === 'string' ? seen : null, to: value },
    ]);
  },
  // With fewer sessions than clients, any write may find its own expired.
  isError: (outcome, _, { setting }) =>
    setting.sessionsMax >= 3 ||
    outcome.type !== 'info' ||
    outcome.reason !== 'the session has ended',
  operator(view) {
    if (view.phase !== 'transient faults' || !view.random.chance(0.05)) return [];
    const leaders = running(view).filter(({ role }) => role === 'Leader');
    return leaders.map((leader) => transfer(leader.self, view.random.pick(others(leader))));
  },
  finalReads: () => keys.map((key) => ({ type: 'get', key })),
  survives: ['minority down', 'inbound partition', 'outbound partition', 'one link cut'],
  recoversFrom: ['all down'],
  runs: 6,
  stress: { extended: true, build: raft },
  growth: { clients: { setting: (drawn) => ({ ...drawn, ...roomy }) } },
  bounds: {
    recoveryTicks: failoverTicks,
    failoverTicks,
    // With fewer sessions than clients, a request may be refused once or twice.
    starvationTicks: 150,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'servers that have applied the same entries have the same store and sessions',
      at: 'always',
      holds(view) {
        const [first, ...rest] = running(view);
        return rest.every(
          (one) => one.applied !== first?.applied || sameData(one.machine, first.machine),
        );
      },
    },
    {
      name: 'every server has applied the whole log',
      at: 'rest',
      holds(view) {
        const servers = running(view);
        const last = Math.max(...servers.map(lastIndex));
        return (
          servers.length === view.setting.servers &&
          servers.every(({ applied }) => applied === last)
        );
      },
    },
  ],
});
