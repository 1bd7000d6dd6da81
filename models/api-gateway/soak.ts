/**
 * The soak: clients log in, call, refresh and revoke without end, and keys are rotated. Old and
 * forged tokens are tried too.
 */
import { defineSoak, type SoakClientView } from 'lockstep/model';
import type { Operation, Result, Tokens } from '../../impl/api-gateway/message.ts';
import { build, type Drawn, drawSetting, settingsFor } from './cluster.ts';
import { timedOf } from './properties.ts';
import {
  attacks,
  bearer,
  deploy,
  lines,
  login,
  rotateKey,
  signed,
  target,
  wrongLines,
} from './workload.ts';

/** With two gateways, one of them has concurrent calls. */
const clients = ['alice', 'bob', 'carol'];
const roundTripTicks = 2;
const thinkTicks = 3;
const rotationTicks = 35;
/** One call in this many may be a POST, which fails if its instance is down. */
const postsOneIn = 8;

interface Memory {
  /** The tokens of each client's present session. */
  readonly current: Map<string, Tokens>;
  /** The last few of any session. */
  readonly recent: Tokens[];
}

function load(view: SoakClientView<Drawn, Memory>): Operation {
  const { setting, memory, random, client, last, calls, sequence, now } = view;
  const result = last?.outcome?.type === 'ok' ? (last.outcome.output as Result) : undefined;
  if (result?.type === 'tokens') {
    memory.current.set(client, result);
    memory.recent.splice(0, memory.recent.push(result) - 4);
  } else if ((last?.operation as Operation | undefined)?.type === 'refresh')
    memory.current.delete(client);
  const tokens = memory.current.get(client);
  const user = random.pick(setting.users);
  if (tokens === undefined) return login(user, random.chance(0.6) ? 'signed' : 'opaque');
  const safe = lines.filter((line) => !line.startsWith('POST'));
  const to = target(calls % postsOneIn === 0 ? 'POST /orders' : random.pick(safe), `v${sequence}`);
  const other = random.pick(memory.recent);
  const lot = random.below(100);
  if (lot < 12) return { type: 'refresh', token: (lot < 2 ? other : tokens).refreshToken };
  if (lot < 14) return { type: 'revoke', token: tokens.refreshToken };
  if (lot < 34) return random.pick(attacks(settingsFor(setting), tokens, now));
  if (lot < 38) return bearer(tokens.accessToken, target(random.pick(wrongLines)));
  return lot < 46 ? signed(user, now, to) : bearer((lot < 60 ? other : tokens).accessToken, to);
}

/** A call goes to the gateway, to the authorization server and to the services. */
const callTicks = thinkTicks + 3 * roundTripTicks;
/** A call is lost or a POST fails, and the next call needs all its rounds. */
const failoverTicks = ({ clientTicks, tryTicks, triesMax }: Drawn): number =>
  clientTicks + (triesMax + 1) * tryTicks + 2 * callTicks;

export const soak = defineSoak({
  draw: (fc) =>
    drawSetting(fc)
      .filter(({ gateways, instances, triesMax }) => Math.min(gateways, instances, triesMax) > 1)
      .map((drawn): Drawn => ({ ...drawn, sessionsMax: 10_000 })),
  memory: (): Memory => ({ current: new Map(), recent: [] }),
  cluster: (setting) => build({ ...settingsFor(setting), clients }),
  timed: (setting) => timedOf(settingsFor(setting), 0),
  condition: true,
  ticks: 240,
  thinkTicks: [0, thinkTicks],
  load,
  finalReads: ({ memory }) => memory.recent.map(({ accessToken }) => bearer(accessToken)),
  // A refusal is service too, because the timed properties check its reason.
  isSuccess: (outcome) =>
    outcome.type === 'ok' && !/did not reply/.test(outcome.output.reason ?? ''),
  operator: ({ now, isLoaded, random }) =>
    isLoaded && now % rotationTicks === 0
      ? [rotateKey, deploy('orders1', 1 + random.below(2))]
      : [],
  survives: [
    { name: 'gateway down', kind: 'node down', among: ['g1'] },
    { name: 'instance down', kind: 'node down', among: ['users1'] },
    { name: 'instance hangs', kind: 'hung node', among: ['orders1'] },
  ],
  recoversFrom: [
    { name: 'authorization server down', kind: 'node down', among: ['auth'] },
    'all down',
  ],
  runs: 8,
  stress: { extended: true, build },
  bounds: {
    recoveryTicks: failoverTicks,
    failoverTicks,
    starvationTicks: callTicks,
    errorRate: 0,
    errorRateWithFault: 1.5 / postsOneIn,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
