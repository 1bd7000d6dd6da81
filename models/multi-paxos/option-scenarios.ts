/** Scenarios of Multi-Paxos for options that the replayed cluster does not use. */
import { type Scenario, scenario } from 'lockstep/model';
import type { Setting } from '../../impl/multi-paxos/message.ts';
import { type MultiPaxosOptions, multiPaxos } from '../../impl/multi-paxos/multi-paxos.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';

const servers = ['s1', 's2', 's3'];
const create = (options: Partial<MultiPaxosOptions>) =>
  multiPaxos({ servers, clients: ['alice'], ...options });
const started = (server: string, options: Partial<MultiPaxosOptions>) =>
  create(options).program(server).start(server, [], new Map());

const firstTimeout = (server: string): number | undefined =>
  started(server, { electionTicks: 15 }).effects.find((one) => one.kind === 'setTimer')?.ticks;

export const optionScenarios: readonly Scenario[] = [
  scenario('first campaigns are a quarter of electionTicks apart, rounded up')
    .from('the README')
    .expect(() => servers.map(firstTimeout).join(' '), '19 23 27'),
  documentedDefaults<Setting>(started('s1', {}).state.setting, { retained: 256 }),
  refusedOptions(
    create,
    [
      [{ servers: [] }, 'there must be a server'],
      [{ clients: ['s1'] }, 'two nodes have one name'],
      [{ retained: 0 }, 'retained must be a whole number'],
      [{ retryTicks: 1.5 }, 'retryTicks must be a whole number'],
      [{ electionTicks: 9 }, 'at least twice heartbeatTicks'],
    ],
    [{ electionTicks: 10 }, { heartbeatTicks: 1, retryTicks: 1, retained: 1 }],
  ),
];
