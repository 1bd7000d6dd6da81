/**
 * Scenarios of configuration distribution. A result `p1 v2 b` is a read: the proxy, the version
 * that it serves, and the value of `x`.
 */
import {
  arrive,
  crash,
  type FinishedRun,
  lose,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import { uploadTimer } from '../../impl/config-distribution/control-plane.ts';
import type { ReadOutput } from '../../impl/config-distribution/message.ts';
import { pollTimer } from '../../impl/config-distribution/proxy.ts';
import { control, corrupt } from './scopes.ts';
import { publish, read } from './workload.ts';

const upload: Moves = [timer(control, uploadTimer), ...arrive('Put s1', 'Put s2')];
const poll: Moves = [timer('p1', pollTimer), ...arrive('Get p1', 'Snapshot p1')];
const readX = read('p1', 'x');

function reads({ world }: FinishedRun): string {
  return world.history
    .filter(({ process }) => process !== control)
    .map(({ process, outcome }) => {
      if (outcome?.type !== 'ok') return `${process} fails`;
      const { version, values } = outcome.output as ReadOutput;
      return `${process} v${version} ${values}`;
    })
    .join('; ');
}

export const scenarios: readonly Scenario[] = [
  scenario('a snapshot travels through a store, and a proxy may skip a version')
    .from("MacCárthaigh, Reliability, constant work, and a good cup of coffee, Builders' Library")
    .play(readX, publish(['x', 'a']), publish(['x', 'b']), upload, poll, readX)
    .expect(reads, 'p1 fails', 'p1 v2 b'),
  scenario('a proxy restarts with its last known good configuration while everything else is down')
    .from("Weiss and Furr, Static stability using Availability Zones, Builders' Library")
    .play(publish(['x', 'a']), upload, poll, crash(control), crash('s1'), crash('s2'))
    .play(reboot('p1'), readX)
    .expect(reads, 'p1 v1 a'),
  scenario('a configuration with too many entries is rejected, and the next good one is applied')
    .from('Cloudflare outage of 18 November 2025')
    .play(publish(['x', 'a']), upload, poll)
    .play(publish(['x', 'b'], ['y', 'b'], ['z', 'b']), upload, poll, readX, reboot('p1'), readX)
    .play(publish(['z', null]), upload, poll, readX)
    .expect(reads, 'p1 v1 a', 'p1 v1 a', 'p1 v3 b'),
  scenario('the older snapshot of a lagging store is ignored')
    .from('a failover to a replica that has missed an upload')
    .play(publish(['x', 'a']), upload, publish(['x', 'b']), timer(control, uploadTimer))
    .play(arrive('Put s1'), lose('Put s2'), poll, poll, readX, poll, readX)
    .expect(reads, 'p1 v2 b', 'p1 v2 b'),
  scenario('a corrupt file is ignored, and the next upload replaces it')
    .from("MacCárthaigh, Reliability, constant work, and a good cup of coffee, Builders' Library")
    .play(publish(['x', 'a']), upload, corrupt('s1', 'entries'), corrupt('s2', 'truncated'))
    .play(poll, poll, readX, upload, poll, readX)
    .expect(reads, 'p1 fails', 'p1 v1 a'),
];
