/** What the specifications leave out: the backend's queue, the reported load, and every duration. */
import {
  type NodeStep,
  nodeInvariant,
  sameData,
  stepProperty,
  type TimedProperty,
  type TimedStep,
} from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import type { Backend } from '../../impl/load-balancer/backend.ts';
import type { Balancer } from '../../impl/load-balancer/balancer.ts';
import { leaves, type Message, type Setting } from '../../impl/load-balancer/message.ts';
import { exactly } from '../lib/exact-duration.ts';
import { isTimer, messageReaders, outcomeIn } from '../lib/step-io.ts';

const { received, sent } = messageReaders<Message>();
const isBackend = (_state: unknown, node: string): boolean => /^b\d/.test(node);
const isBalancer = (_state: unknown, node: string): boolean => /^l\d/.test(node);
const atBackend = ({ node }: NodeStep): boolean => isBackend(null, node);
const atBalancer = ({ node }: NodeStep): boolean => isBalancer(null, node);
const keyOf = ({ number, client }: { number: number; client: string }) => `${number} ${client}`;

export const invariants = [
  nodeInvariant<Backend>('a backend never waits for a deregistered balancer', isBackend, (state) =>
    state.deregistered.every((one) => !state.unacknowledged.includes(one)),
  ),
];

/** `settingOf` gives the options of a step's cluster. */
function ofBackends(settingOf: (step: NodeStep) => Setting) {
  return [
    stepProperty<Backend>(
      'a backend refuses a request only for a reason',
      (step) => received(step, 'Request') !== undefined,
      (step) => {
        const { fails, deregistered, queue } = step.before;
        const isFenced = deregistered.includes(received(step, 'Request')?.source ?? '');
        const full = queue.length >= settingOf(step).queueMax ? ['full'] : [];
        const results = sent(step, 'Response').map(({ result }) => result);
        return sameData(results, fails === 'requests' || isFenced ? ['failed'] : full);
      },
    ),
    stepProperty<Backend>(
      'a backend answers in order, and reports the length of its queue',
      atBackend,
      (step) =>
        sent(step, 'Response', 'Checked').every((message) => {
          const [first] = step.before.queue;
          if (message.load !== step.after.queue.length) return false;
          if (message.type === 'Checked' || message.result !== 'done') return true;
          return (
            first !== undefined &&
            keyOf(first) === keyOf(message) &&
            first.balancer === message.dest
          );
        }),
    ),
    stepProperty<Backend>(
      'a request joins the end of the queue',
      (step) => received(step, 'Request') !== undefined,
      ({ before, after }) => before.queue.every((job, index) => sameData(job, after.queue[index])),
    ),
    stepProperty<Backend>(
      'a health check fails only if the application says so',
      (step) => received(step, 'Check') !== undefined,
      (step) => (sent(step, 'Checked').length === 0) === (step.before.fails === 'checks'),
    ),
    stepProperty<Backend>(
      'a change goes to the balancers that have not acknowledged it',
      (step) => sent(step, 'Change').length > 0,
      (step) =>
        sameData(
          sent(step, 'Change').map(({ dest }) => dest),
          step.after.unacknowledged,
        ),
    ),
  ];
}

const ofBalancers = [
  stepProperty<Balancer>(
    'every change is acknowledged, also a repeated one',
    (step) => received(step, 'Change') !== undefined,
    (step) => sent(step, 'Heard')[0]?.change === received(step, 'Change')?.change,
  ),
  stepProperty<Balancer>(
    'a timeout counts as an error of the backend that had the request',
    (step) => isTimer(step, 'try'),
    ({ event, before, after }) => {
      const [, key] = timerParts(event.type === 'timer' ? event.timer : '');
      const silent = before.open.get(key)?.tried.at(-1);
      return [...before.views].every(
        ([backend, { errors }]) =>
          after.views.get(backend)?.errors === errors + Number(backend === silent),
      );
    },
  ),
  stepProperty<Balancer>(
    'health checks go to the members',
    (step) => isTimer(step, 'check'),
    (step) =>
      sameData(
        sent(step, 'Check').map(({ dest }) => dest),
        [...step.after.views].flatMap(([backend, { change }]) => (leaves(change) ? [] : backend)),
      ),
  ),
  stepProperty<Balancer>(
    'a decisive response ends the attempt at once',
    (step) => received(step, 'Response') !== undefined,
    (step) => {
      const response = received(step, 'Response');
      const open = response && step.before.open.get(keyOf(response));
      const isDecisive =
        open !== undefined &&
        (response?.result === 'done' || open.tried.at(-1) === response?.source);
      const [next, ...more] = sent(step, 'Reply', 'Request');
      if (!isDecisive || next === undefined) return !isDecisive && next === undefined;
      if (response?.result !== 'done') return more.length === 0;
      return (
        next.type === 'Reply' && sameData(next.result, { type: 'done', backend: response.source })
      );
    },
  ),
  stepProperty<Balancer>(
    'a balancer has a timer for each open request and ejection, and no other',
    atBalancer,
    ({ after, node, world }) => {
      const timers = [...(world.nodes.get(node)?.timers.keys() ?? [])].filter(
        (one) => one !== 'check',
      );
      const ejected = [...after.views].filter(([, view]) => view.ejected);
      const wanted = [
        ...[...after.open.keys()].map((key) => `try ${key}`),
        ...ejected.map(([backend]) => `readmit ${backend}`),
      ];
      return sameData(new Set(timers), new Set(wanted));
    },
  ),
];

export function stepPropertiesOf(settingOf: (step: NodeStep) => Setting) {
  return [...ofBackends(settingOf), ...ofBalancers];
}

const subjectOf = ({ event }: TimedStep, what: string): string | false => {
  const [kind, subject] = timerParts(event.type === 'timer' ? event.timer : '');
  return kind === what && subject;
};

/** The backends whose ejection begins in this step, or else ends. */
function ejections({ before, after }: TimedStep<Balancer>, begins: boolean): readonly string[] {
  return [...(after?.views ?? [])]
    .filter(
      ([backend, { ejected }]) =>
        ejected === begins && (before?.views.get(backend)?.ejected ?? false) !== begins,
    )
    .map(([backend]) => backend);
}

/** The defaults are written out here, so that a wrong default in the code is noticed. */
export function timedOf(setting: Setting): readonly TimedProperty[] {
  const { work = 4, attempt = 100, client = 250, ejection = 300 } = setting.ticks ?? {};
  const { checkTicks = 0, tellTicks = 0 } = setting;
  const attemptOf = (state: Balancer | undefined, key: string) =>
    `${state?.open.get(key)?.tried.length} ${key}`;
  const attempts = (state: Balancer | undefined) =>
    [...(state?.open.keys() ?? [])].map((key) => attemptOf(state, key));
  const announcement = (state: Backend | undefined) =>
    state !== undefined && state.unacknowledged.length > 0 && state.change;
  return [
    ...exactly<Balancer>('an attempt times out after its timeout', {
      appliesTo: isBalancer,
      opens: ({ before, after }) =>
        attempts(after).filter((one) => !attempts(before).includes(one)),
      closes: (step) =>
        isTimer(step, 'try') && attemptOf(step.before, subjectOf(step, 'try') || ''),
      cancels: ({ event, before, after }) =>
        event.type === 'deliver' &&
        attempts(before).filter((one) => !attempts(after).includes(one)),
      ticks: attempt,
    }),
    ...exactly<Balancer>('each further ejection lasts one period longer', {
      appliesTo: isBalancer,
      opens: (step) => ejections(step, true),
      closes: (step) => subjectOf(step, 'readmit'),
      cancels: (step) => received(step, 'Change') !== undefined && ejections(step, false),
      ticks: ({ views }, backend) => ejection * (views.get(`${backend}`)?.ejections ?? 0),
    }),
    ...exactly<Balancer>('health checks repeat after their interval', {
      appliesTo: isBalancer,
      opens: (step) => isTimer(step, 'check') || step.event.type === 'restart',
      closes: (step) => isTimer(step, 'check'),
      ticks: checkTicks,
    }),
    ...exactly<Backend>('the first request of a queue is done after the service time', {
      appliesTo: isBackend,
      opens: (step) =>
        (step.after?.queue.length ?? 0) > 0 &&
        (isTimer(step, 'work') || step.before?.queue.length === 0),
      closes: (step) => isTimer(step, 'work'),
      ticks: work,
    }),
    ...exactly<Backend>('a change is repeated after its interval', {
      appliesTo: isBackend,
      opens: (step) => sent(step, 'Change').length > 0 && announcement(step.after),
      closes: (step) => isTimer(step, 'tell') && announcement(step.before),
      cancels: ({ before, after }) =>
        announcement(before) !== announcement(after) && announcement(before),
      ticks: tellTicks,
    }),
    ...exactly('a client gives up after its timeout', {
      appliesTo: (_, node) => setting.clients.includes(node),
      opens: ({ event }) => event.type === 'call',
      closes: (step) => isTimer(step, 'timeout'),
      cancels: (step) => step.event.type === 'deliver' && outcomeIn(step) !== undefined,
      ticks: client,
    }),
  ];
}
