/** What the specifications omit: draining, the health signal, retransmissions, and the gate's reaction time. */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Board, BoardInput } from '../../impl/progressive-rollout/board.ts';
import type { Client } from '../../impl/progressive-rollout/client.ts';
import { bucketOf } from '../../impl/progressive-rollout/flag.ts';
import type { Host } from '../../impl/progressive-rollout/host-state.ts';
import type { Message } from '../../impl/progressive-rollout/message.ts';
import type { OrchestratorInput } from '../../impl/progressive-rollout/orchestrator.ts';
import {
  canaryVerdict,
  type Orchestrator,
} from '../../impl/progressive-rollout/orchestrator-state.ts';
import { isTimer, messageReaders, persistsFirst } from '../lib/step-io.ts';
import { application } from './scopes.ts';

const { sent, received } = messageReaders<Message>();

export const isHost = (node: string): boolean => /^h\d+$/.test(node);
export const serves = ({ memory, isRejoining }: Host): boolean =>
  !isRejoining && memory.told.number === memory.runs.number;

const destinations = (messages: readonly Message[]) => messages.map(({ dest }) => dest).sort();
const inputOf = <Input>({ event }: NodeStep): Input | undefined =>
  event.type === 'input' ? (event.input as Input) : undefined;

const ofRequests: readonly StepProperty[] = [
  stepProperty<Host>(
    'a host accepts requests and answers health checks exactly while it serves',
    (step) => (received(step, 'Open') ?? received(step, 'Ping')) !== undefined,
    (step) => step.effects.length === Number(serves(step.before)),
  ),
  stepProperty<Host>(
    "a request gets the variant of its user's bucket under the host's current flags",
    (step) => received(step, 'Open') !== undefined && serves(step.before),
    (step) => {
      const { source = '', number, user = '', flag = '' } = received(step, 'Open') ?? {};
      const { share: shares, switch: switches } = step.before.memory;
      const [share, off] = [shares.get(flag) ?? 0, switches.get(flag) ?? 0];
      const decision = { share, switch: off, shown: off === 0 && bucketOf(flag, user) < share };
      return sameData(step.after.work.get(source), { number, user, flag, decision });
    },
  ),
  stepProperty<Host>(
    'a page comes from the installed version, which changes only after draining',
    (step) => isTimer(step, 'work') || isTimer(step, 'install'),
    (step) => {
      const [{ before, after, node: host }, [message]] = [step, sent(step, 'Page')];
      if (isTimer(step, 'install')) return before.work.size === 0;
      const { version } = before.memory.runs;
      const { user = '', number } = before.work.get(message?.dest ?? '') ?? {};
      const works = application({ build: version.build, host, user });
      return sameData(
        [message?.number, message?.page.version, message?.page.works, after.work.size],
        [number, version, works, before.work.size - 1],
      );
    },
  ),
  stepProperty<Client>(
    'a retry goes to another host',
    (step) => isTimer(step, 'retry') && 'failovers' in step.before,
    ({ before, after }) => after.failovers === before.failovers + 1,
  ),
];

/** The counts that a host must have after a step. */
function countsAfter(step: NodeStep<Host>): readonly number[] {
  const { served, failed, window, memory } = step.before;
  const probe = received(step, 'ProbeBaseline');
  const startsWindow = probe?.version === memory.runs.version.number && probe.window > window;
  if (startsWindow || isTimer(step, 'install')) return [0, 0];
  const pages = sent(step, 'Page');
  return [served + pages.length, failed + pages.filter(({ page }) => !page.works).length];
}

const ofHosts: readonly StepProperty[] = [
  stepProperty<Host>(
    'a host reports its pages and errors since its upgrade or its baseline window, and one synthetic request',
    // The exhaustive scope of the flags has a host that does not count, and a request with the number 0.
    (step) => isHost(step.node) && sent(step, 'Page')[0]?.number !== 0,
    (step) => {
      const [{ node: host, after }, [served = 0, failed = 0]] = [step, countsAfter(step)];
      const { number, build } = after.memory.runs.version;
      const baseline = received(step, 'ProbeBaseline');
      const probe =
        received(step, 'Probe') ?? (baseline?.version === number ? baseline : undefined);
      const expected = [probe?.step, served + 1, failed + Number(!application({ build, host }))];
      const reports = sent(step, 'Report', 'Baseline').map((one) => [
        one.step,
        one.served,
        one.failed,
      ]);
      return (
        (probe?.type !== 'ProbeBaseline' || after.window >= probe.window) &&
        sameData([after.served, after.failed, reports], [served, failed, probe ? [expected] : []])
      );
    },
  ),
  stepProperty<Host>(
    'a host acknowledges the order that it runs, durably, and any order ends its wait after a restart',
    (step) => received(step, 'Order') !== undefined || isTimer(step, 'install'),
    (step) => {
      const { before, after } = step;
      const order = received(step, 'Order')?.order;
      const isNew = order !== undefined && order.number > before.memory.told.number;
      const acks = sent(step, 'Obeyed').map(({ number }) => number);
      if (order === undefined ? !persistsFirst(step) : after.isRejoining) return false;
      return sameData(acks, isNew ? [] : [after.memory.runs.number]);
    },
  ),
  stepProperty<Host>(
    'a host keeps the larger value of every flag, and writes it before it acknowledges',
    (step) => received(step, 'Board') !== undefined,
    (step) => {
      const { board = 'share', flags = [], count } = received(step, 'Board') ?? {};
      const [old, next] = [step.before.memory[board], step.after.memory[board]];
      const larger = flags.filter(([flag, value]) => value > (old.get(flag) ?? 0));
      return (
        sameData(next, new Map([...old, ...larger])) &&
        persistsFirst(step) === larger.length > 0 &&
        sent(step, 'Noted')[0]?.count === count
      );
    },
  ),
  stepProperty<Board>(
    'a flag service accepts only larger values, and sends its table until each host has acknowledged it',
    ({ node }) => node === 'share' || node === 'switch',
    (step) => {
      const [{ before, after }, raise, ack] = [
        step,
        inputOf<BoardInput>(step),
        received(step, 'Noted'),
      ];
      const isRaised = raise !== undefined && raise.to > (before.notice.table.get(raise.flag) ?? 0);
      const known = isRaised ? [] : [...before.acknowledged];
      if (ack?.count === before.notice.count) known.push(ack.source);
      const table = new Map([
        ...before.notice.table,
        ...(isRaised ? [[raise.flag, raise.to] as const] : []),
      ]);
      const missing = before.setting.hosts.filter((host) => !known.includes(host));
      return (
        isRaised === (persistsFirst(step) && after.notice.count > before.notice.count) &&
        sameData(
          [after.notice.table, [...after.acknowledged].sort(), destinations(sent(step, 'Board'))],
          [table, [...new Set(known)].sort(), isRaised || isTimer(step, 'retry') ? missing : []],
        )
      );
    },
  ),
];

const isForward = ({ plan }: Orchestrator): boolean => !['steady', 'back'].includes(plan.phase);
const isBusy = ({ plan, done }: Orchestrator, host: string) =>
  plan.orders.has(host) && !done.has(host);

/** The hosts that may get an order now. */
function eligible(state: Orchestrator): readonly string[] {
  const { plan, setting, serving } = state;
  const [hosts, reached] = [setting.waves.flat(), setting.waves.slice(0, plan.wave).flat()];
  const checks = setting.checksHealth !== false && plan.phase === 'install';
  const out = hosts.filter((host) => isBusy(state, host) || (checks && !serving.has(host)));
  return hosts.filter((host) => {
    const wanted = isForward(state) && reached.includes(host) ? plan.newest : plan.good;
    const isMissing = (plan.orders.get(host)?.version.number ?? 0) !== wanted.number;
    return isMissing && out.filter((other) => other !== host).length < setting.spare;
  });
}

const ofGate: readonly StepProperty[] = [
  stepProperty<Orchestrator>(
    'a current report over the error limit, or of a crash loop, rolls back at once, and no other does',
    (step) => received(step, 'Report') !== undefined,
    (step) => {
      const { plan, setting } = step.before;
      const { step: asked, served = 0, failed = 0, isCrashing } = received(step, 'Report') ?? {};
      const isBad = isCrashing === true || 100 * failed > setting.errorPercentMax * served;
      return step.after.plan.phase === (isBad && asked === plan.step ? 'back' : plan.phase);
    },
  ),
  stepProperty<Orchestrator>(
    'the gate decides as soon as it has the reports, and keeps probing until then',
    (step) => isTimer(step, 'beat') && ['bake', 'judge'].includes(step.before.plan.phase),
    (step) => {
      const { before, after } = step;
      const [{ plan, setting, healthy }, verdict] = [before, canaryVerdict(before)];
      const reached = setting.waves.slice(0, plan.wave).flat();
      const baseline = plan.canary === undefined ? [] : setting.waves.slice(plan.wave).flat();
      if (verdict === 'fail') return after.plan.phase === 'back';
      if (verdict === 'pass' && reached.every((host) => healthy.has(host)))
        return after.plan.step > plan.step;
      const asked = reached.filter(
        (host) => !isBusy(before, host) && (baseline.length > 0 || !healthy.has(host)),
      );
      const probes = (['Probe', 'ProbeBaseline'] as const).map((type) =>
        destinations(sent(step, type)),
      );
      return after.plan === plan && sameData(probes, [asked, baseline]);
    },
  ),
  stepProperty<Orchestrator>(
    'an operator can release while no rollout is in progress, and roll back while one is',
    (step) => step.node === 'orchestrator' && step.event.type === 'input',
    (step) => {
      const [{ before, after }, given] = [step, inputOf<OrchestratorInput>(step)];
      if (given?.type !== 'release')
        return after.plan.phase === (isForward(before) ? 'back' : before.plan.phase);
      if (before.plan.phase !== 'steady') return after.plan === before.plan;
      return sameData([after.plan.newest.build, after.plan.canary], [given.build, given.canary]);
    },
  ),
];

const ofOrders: readonly StepProperty[] = [
  stepProperty<Orchestrator>(
    'a health check counts for three periods of its phase',
    (step) => received(step, 'Pong') !== undefined || isTimer(step, 'beat'),
    (step) => {
      const [{ before, after }, pong] = [step, received(step, 'Pong')];
      if (pong !== undefined)
        return after.serving.get(pong.source) === (before.plan.phase === 'install' ? 3 : undefined);
      const kept = after.plan.step === before.plan.step ? [...before.serving] : [];
      const left = kept.map(([host, periods]) => [host, periods - 1] as const);
      return sameData(after.serving, new Map(left.filter(([, periods]) => periods > 0)));
    },
  ),
  stepProperty<Orchestrator>(
    'an order is given as soon as the spare capacity allows it, and is durable before it is sent',
    (step) => isTimer(step, 'beat'),
    (step) => {
      const [{ before, after }, hosts] = [step, eligible(step.before)];
      const ordered = destinations(sent(step, 'Order'));
      if (hosts.length > 0)
        return persistsFirst(step) && ordered.length === 1 && hosts.includes(ordered[0] ?? '');
      const busy = [...before.plan.orders.keys()].filter((host) => isBusy(before, host));
      return (
        after.plan.orders === before.plan.orders &&
        sameData(ordered, after.plan === before.plan ? busy.sort() : [])
      );
    },
  ),
  stepProperty<Orchestrator>(
    "only the acknowledgement of a host's last order completes its upgrade, and a restarted host is sent that order",
    (step) => (received(step, 'Obeyed') ?? received(step, 'Hello')) !== undefined,
    (step) => {
      const [ack, { plan, done }] = [received(step, 'Obeyed'), step.before];
      const { source = '' } = ack ?? received(step, 'Hello') ?? {};
      const last = plan.orders.get(source)?.number;
      if (ack === undefined) return sent(step, 'Order')[0]?.order.number === (last ?? 0);
      return step.after.done.has(source) === (done.has(source) || ack.number === last);
    },
  ),
];

export const stepProperties: readonly StepProperty[] = [
  ofRequests,
  ofHosts,
  ofGate,
  ofOrders,
].flat();
