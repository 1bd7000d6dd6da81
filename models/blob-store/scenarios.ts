/**
 * Scenarios of the blob store. Extent 1 is on e1, e2 and e3. A block has three bytes, and an extent
 * two blocks.
 */
import {
  crash,
  type FinishedRun,
  type Move,
  type Moves,
  reboot,
  rot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Operation } from '../../impl/blob-store/message.ts';
import { close, get, put, scan } from './workload.ts';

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

/** Alice has uploaded one block, and her commit is on its way. */
const uploaded: Moves = [put('alice', 'cat'), metadata, work('alice', ...nodes)];

export const names = {
  failure: 'after a failure the extent is sealed, and the upload continues in a new one',
  rot: 'a rotten block is not returned, and is repaired from another replica',
  collectorWins:
    'the collector wins the race, so the commit is refused and the blob is uploaded again',
  commitWins: 'the commit wins the race, so the collector is refused',
};

export const scenarios: readonly Scenario[] = [
  scenario('a blob is appended to three replicas, committed, and read')
    .from(`${paper} 4.3.1`)
    .play(put('alice', 'cat'), all, get('bob'), all)
    .expect(results, 'put ok, get cat'),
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
    .play(get('alice'), all)
    .expect(results, 'put ok, put ok, get cat'),
  scenario(names.rot)
    .from(`${paper} 4.1`)
    .play(put('alice', 'cat'), all, rot('e1', 'extent-1', 1), reboot('e1'), get('bob'), all)
    .expect(results, 'put ok, get cat'),
  scenario(names.collectorWins)
    .from(`${paper} 4.1: extents that no stream refers to are collected`)
    .play(uploaded, close(1), background, scans(2), all, get('bob'), all)
    .expect(results, 'put ok, get cat'),
  scenario(names.commitWins)
    .from(`${paper} 4.1`)
    .play(uploaded, close(1), background, scans(1), scan, metadata, all, get('bob'), all)
    .expect(results, 'put ok, get cat'),
];
