/**
 * The soak of chain replication: a rolling restart under load, then crashes that leave at least one
 * server that has caught up.
 */
import { defineSoak, type Event, input, reboot, type SoakView } from 'lockstep/model';
import { chainReplication } from '../../impl/chain-replication/chain-replication.ts';
import type { Master } from '../../impl/chain-replication/master.ts';
import { isComplete, type Server } from '../../impl/chain-replication/server.ts';
import { links } from './links.ts';
import { announceTicks, registerTicks, retryTicks } from './properties.ts';

interface Setting {
  readonly chainLength: number;
  readonly keys: number;
}

const clients = ['c1', 'c2', 'c3'];
const serversOf = ({ chainLength }: Setting): readonly string[] =>
  ['a', 'b', 'c', 'd', 'e'].slice(0, chainLength + 1);
const chainOf = ({ state }: SoakView): readonly string[] =>
  state<Master>('master')?.config.chain ?? [];

/** The interval of the failure detector. */
const detectionTicks = 5;
const attemptsMax = 6;

/**
 * The failure detector, and an operator who retires one head after another, as fast as the master
 * allows.
 */
function operator(view: SoakView): readonly Event[] {
  const { protocol, now, state } = view;
  const chain = chainOf(view);
  // A server that is up is reported late: its previous incarnation has failed.
  const reports = chain.flatMap((server) => {
    const up = state<Server>(server);
    const { config } = state('master') as Master;
    const incarnation = up ? up.incarnation - 1 : config.incarnation[server];
    return incarnation ? [input('master', { type: 'Failed', server, incarnation })] : [];
  });
  const retired = protocol.nodes.filter(
    (server) => !chain.includes(server) && state<Server>(server)?.role === 'Retired',
  );
  const retiring = now >= 40 && now < 100 ? chain.slice(0, 1) : [];
  return [
    ...reports,
    // With five restarts, a server's incarnation has two digits after its second retirement.
    ...retired.flatMap((server) => Array.from({ length: 5 }, () => reboot(server)).flat()),
    ...retiring.map((server) => input('master', { type: 'Retire', server })),
  ];
}

const caughtUp = (view: SoakView): readonly Server[] =>
  chainOf(view)
    .flatMap((server) => view.state<Server>(server) ?? [])
    .filter(isComplete);

export const soak = defineSoak<Setting>({
  draw: (fc) => fc.record({ chainLength: fc.constantFrom(3, 4), keys: fc.constantFrom(2, 5) }),
  cluster(setting) {
    const servers = serversOf(setting);
    const { chainLength } = setting;
    const founders = servers.slice(0, chainLength);
    return chainReplication({ servers, founders, clients, chainLength, attemptsMax });
  },
  servers: serversOf,
  options: (setting) => ({ link: links(serversOf(setting)) }),
  load({ setting, random, sequence }) {
    const key = `k${random.below(setting.keys)}`;
    const value = `v${sequence}`;
    return random.pick([
      { type: 'get', key },
      { type: 'read', key, bound: random.below(2) },
      { type: 'put', key, value },
      { type: 'cas', key, from: `v${sequence - 1 - random.below(4)}`, to: value },
    ]);
  },
  operator,
  operatorTicks: detectionTicks,
  finalReads: ({ setting }) =>
    Array.from({ length: setting.keys }, (_, n) => ({ type: 'get', key: `k${n}` })),
  // With the lasting fault, all servers of the chain but one may crash.
  faults: { crashable: serversOf, crashesMax: ({ chainLength }) => chainLength - 2 },
  survives: [{ kind: 'node down', among: chainOf }, 'packet loss'],
  recoversFrom: [
    { kind: 'hung node', among: chainOf },
    { kind: 'node isolated', among: chainOf },
  ],
  runs: 7,
  stress: {
    extended: true,
    build: chainReplication,
    waived: {
      'other options': 'servers store no data, and a restart must wait until a successor has it',
    },
  },
  bounds: {
    // The master learns of a restart and announces it. A client that missed this needs two calls to
    // try all servers.
    recoveryTicks: registerTicks + announceTicks + 2 * attemptsMax * retryTicks,
    failoverTicks: detectionTicks + announceTicks + attemptsMax * retryTicks,
    // No call in a calm phase runs out of attempts, not even during the rolling restart.
    starvationTicks: attemptsMax * retryTicks,
    errorRate: 0,
    // Under packet loss a call may lose all its attempts, but that is rare.
    errorRateWithFault: 0.05,
    openCallsAtRest: 0,
    stateGrowth: {
      factor: 1.5,
      slackBytes: 2000,
      except: { hist: 'servers keep the whole history, which is how a new server gets the data' },
    },
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'a server that has caught up survives',
      at: 'always',
      holds: (view) => caughtUp(view).length > 0,
    },
    {
      name: 'the chain regains its length, and all its servers commit the same updates',
      at: 'rest',
      holds(view) {
        const servers = caughtUp(view);
        return (
          servers.length === view.setting.chainLength &&
          servers.every(({ committed }) => committed === servers[0]?.hist.size)
        );
      },
    },
  ],
});
