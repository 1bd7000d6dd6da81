/** Scenarios that call the programs directly: with a clock that jumps ahead of the timers, with other files, or with other options. */
import { type Scenario, scenario } from 'lockstep/model';
import { clientProgram } from '../../impl/leader-lease/client.ts';
import { type LeaderLeaseOptions, leaderLease } from '../../impl/leader-lease/leader-lease.ts';
import type { Setting } from '../../impl/leader-lease/message.ts';
import { storeProgram } from '../../impl/leader-lease/store.ts';
import { controlFile } from '../../impl/lib/control-file.ts';
import type { Time } from '../../impl/protocol.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { jobs } from './mapping.ts';
import { clients, nodes } from './settings.ts';

const setting: Setting = { ...nodes, replicas: [], beats: 3, renewalsMax: 0 };

/** Whether a leader sends a read after a pause of so many ticks, which began with its claim and in which no timer fired. */
function readsAfter(pause: number): boolean {
  const client = clientProgram(setting);
  const at = (ticks: number): Time => ({ monotonic: 100 + ticks, wall: 0 });
  const reply = { source: 'store', dest: 'alice', lock: jobs, number: 1 };
  const idle = client.start('alice', [], new Map());
  const looks = client.call?.(idle.state, { type: 'acquire', lock: jobs }, at(0));
  const claims = looks && client.receive(looks.state, { type: 'Free', ...reply, last: 0 }, at(0));
  const leads =
    claims && client.receive(claims.state, { type: 'Granted', ...reply, token: 1 }, at(0));
  const reads =
    leads && client.call?.(leads.state, { type: 'read', lock: jobs, token: 1 }, at(pause));
  return reads?.effects.some(({ kind }) => kind === 'send') === true;
}

function startWithControlFile(): string {
  const { effects } = storeProgram(setting).start('store', [], new Map([[controlFile, '']]));
  return effects.map(({ kind }) => kind).join(', ');
}

export const directScenarios: readonly Scenario[] = [
  scenario('a paused leader reads its clock, and sends requests only within three beats')
    .from('Kleppmann, How to do distributed locking, 2016: the client that is paused')
    .expect(() => [0, 29, 30].map(readsAfter).join(' '), 'true true false'),
  scenario('a store that has been replicated does not start alone')
    .from('its records lack the tokens that the group has given')
    .expect(startWithControlFile, 'halt'),
  refusedOptions<Partial<LeaderLeaseOptions>>(
    (options) => leaderLease({ ...nodes, clients, ...options }),
    [
      [{ storage: 'alice' }, 'two nodes have one name'],
      [{ replicas: ['store2', 'storage'] }, 'two nodes have one name'],
      [{ beats: 0 }, 'beats must be'],
      [{ beats: 1.5 }, 'beats must be'],
    ],
    [{ beats: 1 }],
  ),
];
