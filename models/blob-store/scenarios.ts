/** Scenarios of the blob store. Extent 1 is on e1, e2 and e3. A block has three bytes, and an extent two blocks. */
import {
  arrive,
  call,
  crash,
  type FinishedRun,
  lose,
  loseAll,
  type Move,
  type Moves,
  overtake,
  reboot,
  restart,
  rot,
  type Scenario,
  scenario,
  sync,
  synced,
  timer,
  work,
} from 'lockstep/model';
import type { ExtentNode } from '../../impl/blob-store/extent-node.ts';
import type { FrontEnd } from '../../impl/blob-store/front-end-state.ts';
import type { Operation } from '../../impl/blob-store/message.ts';
import { sent } from './cluster.ts';
import { directScenarios } from './direct-scenarios.ts';
import { extentsIn, newestStore } from './metadata.ts';
import { close, get, put, remove, scan } from './workload.ts';

const paper = 'Calder et al. 2011, section';
const nodes = ['e1', 'e2', 'e3', 'e4'];
const all = work('alice', 'bob', 'manager', 'custodian', ...nodes);
const background = work('manager', 'custodian', ...nodes);
const metadata = work('alice', 'manager');
const timeout = timer('alice', 'storage');
const scans = (count: number, move: Move = background): Moves =>
  Array.from({ length: count }, () => [scan, move]).flat();

function results({ world }: FinishedRun): string {
  const lines = world.history.map(({ operation, outcome }) => {
    const { type } = operation as Operation;
    if (outcome?.type !== 'ok') return `${type} ${outcome?.type ?? 'waits'}`;
    return type === 'get'
      ? `get ${(outcome.output as { value: string } | null)?.value}`
      : `${type} ok`;
  });
  return lines.join(', ');
}

/** The first extent as the manager has it, and the blocks of each node. `?` is a damaged block. */
function firstExtent({ world }: FinishedRun): string {
  const extent = extentsIn(newestStore(world)).find(({ id }) => id === 1);
  const held = nodes.map((node) => {
    const blocks =
      (world.nodes.get(node)?.state as ExtentNode | undefined)?.replicas.get(1)?.blocks ?? [];
    return blocks.map(({ bytes }) => bytes ?? '?').join('') || '-';
  });
  return `${extent ? `${extent.status} on ${extent.replicas.join(' ')}` : 'collected'}: ${held.join(' ')}`;
}

const suspects = ({ world }: FinishedRun): string =>
  `[${(world.nodes.get('alice')?.state as FrontEnd | undefined)?.suspects}]`;

const lastHalt = ({ steps }: FinishedRun): string =>
  `${steps.at(-1)?.effects.find((effect) => effect.kind === 'halt')?.reason}`;

/** The kinds of the effects of the last step. */
const lastEffects = ({ steps }: FinishedRun): string =>
  `${steps
    .at(-1)
    ?.effects.map(({ kind }) => kind)
    .join(', ')}`;

/** Only e1 gets the second block. */
const tornAppend: Moves = [
  put('alice', 'cat'),
  all,
  put('alice', 'dog', 'photo/1'),
  ...arrive('Append e1'),
  synced('e1'),
];

/** Alice has uploaded one block, and her commit is on its way. */
const uploaded: Moves = [put('alice', 'cat'), metadata, work('alice', ...nodes)];

export const names = {
  failure: 'after a failure the extent is sealed, and the upload continues in a new one',
  zombie: 'a replica that missed the seal is cut to the sealed length',
  shortest: 'the seal takes the smallest length',
  stale: 'a stale writer cannot append to a sealed extent',
  inFlight: 'a block that is being synced when the fence comes is dropped',
  rot: 'a rotten block is not returned, and is repaired from another replica',
  collectorWins:
    'the collector wins the race, so the commit is refused and the blob is uploaded again',
  commitWins: 'the commit wins the race, so the collector is refused',
  directorySync: 'after a failed sync of the directory, a copy goes to a new file',
};

export const scenarios: readonly Scenario[] = [
  scenario(names.failure)
    .from(`${paper} 4.3.2`)
    .play(
      put('alice', 'cat'),
      all,
      crash('e1'),
      put('alice', 'dog', 'photo/1'),
      all,
      timeout,
      timeout,
      all,
    )
    .play(get('alice'), all, scans(6))
    .expect(results, 'put ok, put ok, get cat')
    .expect(firstExtent, 'sealed on e4 e2 e3: - catdog catdog catdog'),
  scenario(names.zombie)
    .from(`${paper} 4.3.2`)
    .play(
      tornAppend,
      loseAll,
      crash('e1'),
      close(1),
      background,
      scans(1),
      restart('e1'),
      background,
    )
    .expect(firstExtent, 'sealed on e1 e2 e3: cat cat cat -'),
  scenario(names.shortest)
    .from(`${paper} 4.3.2`)
    .play(tornAppend, loseAll, close(1), background, scans(1))
    .expect(firstExtent, 'sealed on e1 e2 e3: cat cat cat -'),
  scenario(names.stale)
    .from(`${paper} 4.3.3`)
    .play(
      put('alice', 'cat'),
      all,
      close(1),
      background,
      scans(1),
      put('alice', 'dog', 'photo/1'),
      all,
    )
    .play(get('bob', 'photo/1'), all)
    .expect(results, 'put ok, put ok, get dog')
    .expect(firstExtent, 'sealed on e1 e2 e3: cat cat cat -'),
  scenario(names.inFlight)
    .from(`${paper} 4.3.2`)
    .play(
      tornAppend,
      arrive('Append e2'),
      lose('Append e3'),
      close(1),
      work('custodian', 'manager'),
    )
    .play(arrive('Survey e2'), sync('e2', '1'), background, scans(1))
    .expect(firstExtent, 'sealed on e1 e2 e3: cat cat cat -'),
  scenario(names.rot)
    .from(`${paper} 4.1`)
    .play(
      put('alice', 'cat'),
      all,
      rot('e1', 'extent-1', 1),
      reboot('e1'),
      get('bob'),
      all,
      scans(1),
    )
    .expect(results, 'put ok, get cat')
    .expect(firstExtent, 'open on e1 e2 e3: cat cat cat -'),
  scenario(names.collectorWins)
    .from(`${paper} 4.1: extents that no stream refers to are collected`)
    .play(uploaded, close(1), background, scans(2), all, get('bob'), all)
    .expect(results, 'put ok, get cat')
    .expect(firstExtent, 'collected: - - - -'),
  scenario(names.commitWins)
    .from(`${paper} 4.1`)
    .play(uploaded, close(1), background, scans(1), scan, metadata, all, get('bob'), all)
    .expect(results, 'put ok, get cat')
    .expect(firstExtent, 'sealed on e1 e2 e3: cat cat cat -'),
  scenario('an extent is re-replicated although the only copy of its failed last block is lost')
    .from(`${paper} 4.3.2`)
    .play(
      tornAppend,
      loseAll,
      close(1),
      work('custodian', 'manager', 'e1'),
      loseAll,
      crash('e1'),
      scans(5),
    )
    .expect(firstExtent, 'sealed on e4 e2 e3: - cat cat cat'),
  scenario('a repair that is being synced when the seal cuts off its block is dropped')
    .from(`${paper} 4.3.2`)
    .play(
      tornAppend,
      arrive('Append e2'),
      synced('e2'),
      loseAll,
      rot('e1', 'extent-1', 4),
      reboot('e1'),
    )
    .play(timeout, arrive('Append e1'), loseAll, close(1), work('custodian', 'manager', 'e2', 'e3'))
    .play(arrive('Survey e1', 'Read e1 e2', 'Block e2 e1'), scan, work('custodian', 'manager'))
    .play(arrive('Survey e1'), background)
    .expect(firstExtent, 'sealed on e1 e2 e3: cat cat cat -'),
  scenario('a get whose blob is replaced and collected looks it up again')
    .from(`${paper} 4.1`)
    .play(put('alice', 'cat'), all, get('bob'), work('bob', 'manager'), remove('alice'), metadata)
    .play(
      close(1),
      background,
      scans(2),
      put('alice', 'dog'),
      work('alice', 'manager', ...nodes),
      all,
    )
    .expect(results, 'put ok, get dog, delete ok, put ok'),
  scenario('a blob is appended to three replicas, committed, and read')
    .from(`${paper} 4.3.1`)
    .play(put('alice', 'cat'), all, get('bob'), all)
    .expect(results, 'put ok, get cat'),
  scenario("a writer's first extent does not close the extent of another")
    .from(`${paper} 4.1`)
    .play(put('alice', 'cat'), all, put('bob', 'dog', 'photo/1'), all)
    .expect(firstExtent, 'open on e1 e2 e3: cat cat cat -'),
  scenario('a suspected node that answers its ping is no longer suspected')
    .from('a node that was only slow')
    .play(put('alice', 'cat'), metadata, lose('Append e1'), all, timeout, loseAll, timeout, all)
    .expect(results, 'put ok')
    .expect(suspects, '[]'),
  scenario('after a refused commit the upload asks for a new extent, and retries that request')
    .from(`${paper} 4.1`)
    .play(uploaded, close(1), background, scans(2), arrive('ClientRequest', 'ClientResponse'))
    .play(loseAll, timer('alice', 'retry'), all)
    .expect(results, 'put ok')
    .expect(
      ({ steps }) => `${steps.flatMap((step) => sent(step, 'Refused')).length} refused`,
      '0 refused',
    ),
  scenario('a replica that is being written is collected by the next survey')
    .from(`${paper} 4.1`)
    .play(put('alice', 'cat'), all, remove('alice'), all, put('alice', 'dog'), arrive('Append e1'))
    .play(loseAll, close(1), work('custodian', 'manager', 'e2', 'e3'))
    .play(scans(2, work('custodian', 'manager', 'e2', 'e3')), overtake('Survey e1'), synced('e1'))
    .play(loseAll, scans(1))
    .expect(firstExtent, 'collected: - - - -'),
  scenario('a replica makes its fence durable before it reports its length')
    .from(`${paper} 4.3.2`)
    .play(tornAppend, loseAll, close(1), work('custodian', 'manager'), arrive('Survey e1'))
    .expect(lastEffects, 'persist, send'),
  scenario('a replica makes the seal durable before it cuts its file')
    .from('after a crash in between, a cut block would count as damaged')
    .play(tornAppend, loseAll, close(1), background, scan, work('custodian', 'manager'))
    .play(arrive('Survey e1'))
    .expect(lastEffects, 'persist, truncate, send'),
  scenario('an extent node halts when a sync fails')
    .from('after a failed sync, the content of the file is unknown')
    .play(put('alice', 'cat'), metadata, arrive('Append e1'), sync('e1', '1', 'io error'))
    .expect(lastHalt, 'a sync failed: io error'),
  scenario(names.directorySync)
    .from('Rebello et al., Can Applications Recover from fsync Failures?, 2020')
    .play(put('alice', 'cat'), metadata, work('alice', 'e2', 'e3'), loseAll)
    .play(close(1), work('custodian', 'manager', 'e2', 'e3'), loseAll)
    .play(scan, work('custodian', 'manager'), arrive('Survey e1', 'Read e1 e2', 'Block e2 e1'))
    .play(sync('e1', '1'), sync('e1', '1', 'io error'), restart('e1'))
    .play(arrive('Read e1 e3', 'Block e3 e1'), synced('e1'), reboot('e1'))
    .expect(firstExtent, 'sealed on e1 e2 e3: cat cat cat -'),
  scenario('a scan without changes writes nothing on the manager')
    .from('an idle cluster must not fill its log')
    .play(scans(2))
    .expect(({ world }) => `${world.nodes.get('manager')?.records.length} records`, '0 records'),
  scenario('a listing ends at its limit')
    .from('the documentation of `list`')
    .play(put('alice', ''), all, put('alice', '', 'photo/1'), all)
    .play(call('bob', { type: 'list', prefix: 'photo', limit: 1 }), all)
    .expect(
      ({ world }) => JSON.stringify(world.history.at(-1)?.outcome),
      '{"type":"ok","output":["photo"]}',
    ),
  ...directScenarios,
];
