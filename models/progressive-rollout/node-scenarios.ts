/** Scenarios that drive one node directly, in a fleet of three waves with health checks: the gate, crash loops, and limits. */
import { type Effect, type Scenario, scenario } from 'lockstep/model';
import { boardProgram } from '../../impl/progressive-rollout/board.ts';
import type {
  BoardName,
  HostRecord,
  Message,
  Phase,
  Plan,
} from '../../impl/progressive-rollout/message.ts';
import type { Orchestrator } from '../../impl/progressive-rollout/orchestrator-state.ts';
import { DirectNode, messagesIn } from '../lib/direct-node.ts';
import { persistsFirst } from '../lib/step-io.ts';
import { fleet, protocolFor } from './scopes.ts';

type Gate = DirectNode<Message, Orchestrator>;

const hosts = ['h1', 'h2', 'h3'];
const protocol = protocolFor({ ...fleet, waves: hosts.map((host) => [host]) });
const { orchestrator, canary } = fleet;
const builders = 'Liguori, Automating safe, hands-off deployments';
const workbook = 'The Site Reliability Workbook, chapter 16';
const [good, newest] = [
  { number: 0, build: 'v0' },
  { number: 1, build: 'v1' },
];
const step = 1;

/** An orchestrator whose first `upgraded` hosts have confirmed the newest version. */
function gateIn(phase: Phase, upgraded: number, changes: Partial<Plan> = {}): Gate {
  const order = { number: 1, version: changes.newest ?? newest };
  const orders = new Map(hosts.slice(0, upgraded).map((host) => [host, order]));
  const plan: Plan = { phase, wave: Math.max(1, upgraded), step, good, newest, orders, ...changes };
  const gate: Gate = new DirectNode(protocol, orchestrator, [plan]);
  for (const source of orders.keys())
    gate.deliver({ type: 'Obeyed', source, dest: orchestrator, number: 1 });
  return gate;
}

const report = (source: string, failed = 0, served = 10) =>
  ({ type: 'Report', source, dest: orchestrator, step, served, failed }) as const;
const pong = (source: string): Message => ({ type: 'Pong', source, dest: orchestrator });

const sends = (effects: readonly Effect[]): string =>
  messagesIn<Message>(effects)
    .map(({ type, dest }) => `${type} ${dest}`)
    .sort()
    .join(', ') || 'nothing';

/** What the orchestrator sends in the period after these messages. */
function beat(gate: Gate, ...messages: readonly Message[]): string {
  gate.deliver(...messages);
  return sends(gate.fire('beat'));
}

function phaseAfter(gate: Gate, ...messages: readonly Message[]): string {
  beat(gate, ...messages);
  return `${gate.state.plan.phase} ${gate.state.plan.wave}`;
}

const pings = 'Ping h1, Ping h2, Ping h3';

const healthChecks: readonly Scenario[] = [
  scenario('an upgrade is ordered only while the other hosts have answered a recent health check')
    .from(builders)
    .expect(
      () => {
        const gate = gateIn('install', 0);
        const periods = [[pong('h2')], [], [], [pong('h3')], [pong('h2')]];
        return periods.map((pongs) => beat(gate, ...pongs)).join('; ');
      },
      pings,
      pings,
      pings,
      pings,
      'Order h1',
    ),
  scenario('a rollback checks no health, and probes no host')
    .from(builders)
    .expect(
      () => {
        const gate = gateIn('back', 2);
        return `${beat(gate)}; ${beat(gate)}`;
      },
      'Order h1',
      'Order h1',
    ),
];

function windows(): string | undefined {
  const numbers = [1, 2].flatMap((number) =>
    [1, 2].map((wave) => {
      const gate = gateIn('bake', wave, { canary, newest: { ...newest, number } });
      const probe = messagesIn<Message>(gate.fire('beat')).find(
        (one) => one.type === 'ProbeBaseline',
      );
      return probe?.window ?? 0;
    }),
  );
  const grows = numbers.every((window, index) => window > (numbers[index - 1] ?? 0));
  return grows ? undefined : `the windows are ${numbers}`;
}

const gates: readonly Scenario[] = [
  scenario('each release begins with the first wave')
    .from(builders)
    .expect(() => {
      const gate = gateIn('steady', 3, { good: newest });
      gate.input({ type: 'release', build: 'v2' });
      return phaseAfter(gate);
    }, 'install 1'),
  scenario('a new phase is durable before its probes are sent')
    .from('a report must not count for a phase that a crash has undone')
    .expect(() => `${persistsFirst({ effects: gateIn('bake', 1).fire('phase') })}`, 'true'),
  scenario('a wave passes only when all upgraded hosts are healthy')
    .from(builders)
    .expect(() => phaseAfter(gateIn('judge', 2), report('h1')), 'judge 2')
    .expect(() => phaseAfter(gateIn('judge', 2), report('h1'), report('h2')), 'install 3'),
  scenario('an error rate just above the limit, or a crash loop, causes a rollback')
    .from('the documentation of the options')
    .expect(() => phaseAfter(gateIn('bake', 1), report('h1', 100, 200)), 'bake 1')
    .expect(() => phaseAfter(gateIn('bake', 1), report('h1', 100, 199)), 'back 1')
    .expect(() => phaseAfter(gateIn('bake', 1), { ...report('h1'), isCrashing: true }), 'back 1'),
  scenario('one host is enough for a baseline, and the last wave needs none')
    .from(workbook)
    .expect(() => phaseAfter(gateIn('judge', 2, { canary }), report('h1'), report('h2')), 'judge 2')
    .expect(
      () => phaseAfter(gateIn('judge', 3, { canary }), ...hosts.map((host) => report(host))),
      'steady 3',
    ),
  scenario('a healthy host is probed again only for a comparison')
    .from(workbook)
    .expect(() => beat(gateIn('judge', 2), report('h1')), 'Probe h2')
    .expect(
      () => beat(gateIn('judge', 2, { canary }), report('h1')),
      'Probe h1, Probe h2, ProbeBaseline h3',
    ),
  scenario(
    'the baseline is measured from the bake time on, in a new window for each wave and release',
  )
    .from(workbook)
    .expect(() => beat(gateIn('install', 0, { canary })), pings)
    .check(windows),
];

const hostWith = (...records: readonly HostRecord[]) =>
  new DirectNode<Message>(protocol, 'h1', records);
const toHost = { source: orchestrator, dest: 'h1' };

function memoryOf(runs: number, told = runs): HostRecord {
  const orderOf = (number: number) => ({ number, version: { number, build: `v${number}` } });
  return { runs: orderOf(runs), told: orderOf(told), share: new Map(), switch: new Map() };
}

function health(host: DirectNode<Message>): string {
  const effects = host.deliver({ type: 'Probe', ...toHost, step });
  const answer = messagesIn<Message>(effects).find((one) => one.type === 'Report');
  return answer?.isCrashing ? 'crash loop' : `${answer?.failed} of ${answer?.served} failed`;
}

/** The health signal after each of four restarts, and the number of records that they wrote. */
function restarts(memory: HostRecord): string {
  const host = hostWith(memory);
  const signals = [health(host)];
  while (signals.length < 4) {
    host.restart();
    signals.push(health(host));
  }
  return `${signals.join(', ')}; ${host.records.length - 1} written`;
}

const fine = '0 of 1 failed';

const restarted: readonly Scenario[] = [
  scenario('the second restart since an upgrade is reported as a crash loop')
    .from('Kubernetes: CrashLoopBackOff')
    .expect(() => restarts(memoryOf(1)), `${fine}, crash loop, crash loop, crash loop`, '2 written')
    .expect(() => restarts(memoryOf(0)), `${fine}, ${fine}, ${fine}, ${fine}`, '0 written'),
  scenario('a restarted host asks for its order, unless it has an upgrade to finish')
    .from(builders)
    .expect(() => sends(hostWith(memoryOf(1)).restart()), 'Hello orchestrator')
    .expect(() => sends(hostWith(memoryOf(1, 2)).fire('install')), 'Obeyed orchestrator'),
  scenario('a host that runs another version adds nothing to the baseline')
    .from(workbook)
    .expect(() => {
      const probe = { type: 'ProbeBaseline', ...toHost, step, window: 4, version: 0 } as const;
      return sends(hostWith(memoryOf(1)).deliver(probe));
    }, 'nothing'),
  scenario('compaction keeps only the last record')
    .from('impl/progressive-rollout/message.ts')
    .expect(() => {
      const host = hostWith(memoryOf(0), memoryOf(0, 1), memoryOf(1));
      host.compact();
      return `${host.records.length}`;
    }, '1'),
];

/** Calls the service without the validation of inputs that the protocol adds. */
function accepted(board: BoardName, values: readonly number[]): string {
  const program = boardProgram({ board, hosts });
  const { state } = program.start(board, [], new Map());
  return `${values.filter((to) => program.input?.(state, { type: 'raise', flag: 'cart', to }))}`;
}

export const nodeScenarios: readonly Scenario[] = [
  ...healthChecks,
  ...gates,
  ...restarted,
  scenario('a percentage is a whole number up to 100, and a kill switch is 1')
    .from('impl/progressive-rollout/board.ts')
    .expect(() => accepted('share', [1.5, 100, 101]), '100')
    .expect(() => accepted('switch', [0.5, 1, 2]), '1'),
];
