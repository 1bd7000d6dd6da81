/** Scenarios for what clients do not see at once: backlogs, fences, timers, orphans and compaction. */
import {
  arrive,
  copy,
  type FinishedRun,
  lose,
  type Moves,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import { acknowledged, backlogOf, withWritten } from '../../impl/range-partitioning/backlog.ts';
import type { NamedVersion } from '../../impl/range-partitioning/message.ts';
import { fenceIfDue, hear } from '../../impl/range-partitioning/move.ts';
import { firstMap } from '../../impl/range-partitioning/shard-map.ts';
import type { Server } from '../../impl/range-partitioning/shards.ts';
import { compactedCount } from '../lib/compacted-count.ts';
import { begin, write } from './moves.ts';
import { serverOf, service } from './projection.ts';
import { middle, other } from './settings.ts';
import { move, split } from './workload.ts';

const versionsOf = (names: string): readonly NamedVersion[] => [...names].map((name) => [name, 1]);

/** What s1 does at its fence timer, after a pass over `pass` during which the entries `written` were written. */
const afterPass =
  (pass: string, written: string) =>
  ({ world }: FinishedRun): string => {
    const backlog = withWritten(backlogOf(versionsOf(pass)), versionsOf(written));
    const left = acknowledged(backlog, versionsOf(pass), pass.length) ?? backlog;
    const server = serverOf(world, 's1');
    const state = {
      ...server,
      setting: { ...server.setting, batch: 1 },
      backlogs: new Map([[1, left]]),
    };
    return fenceIfDue(state, 'fence 1', 1)?.state.fenced.has(1) ? 'fenced' : 'open';
  };

/** The server after it has heard of a later map with these first keys and owners. */
function withMap(
  server: Server,
  ...ranges: readonly (readonly [from: string, owner: string])[]
): Server {
  const map = firstMap(ranges.map(([from, owner]) => ({ from, owner })));
  return hear(server, { ...map, version: server.map.version + ranges.length })?.state ?? server;
}

/** The keys of s1 after it has lost those from `middle` on: by a split that it has missed, and into a merged range. */
function keysLeft({ world }: FinishedRun): string {
  const whole = serverOf(world, 's1');
  const halves = withMap(whole, ['', 's1'], [middle, 's1']);
  const upper = withMap(halves, ['', 's2'], [middle, 's1']);
  return [withMap(whole, ['', 's1'], [middle, 's2']), upper, withMap(upper, ['', 's2'])]
    .map(({ index }) => [...index.keys()].join() || 'none')
    .join('; ');
}

function passOverData({ world }: FinishedRun): string | undefined {
  const before = withMap(serverOf(world, 's1'), ['', 's2'], [middle, 's1']);
  const after = withMap(before, ['', 's2'], [middle, 's1'], ['x', 's1']);
  return after.entries === before.entries ? undefined : 'a split has rebuilt the entries';
}

const lastEffects = ({ steps }: FinishedRun): string =>
  (steps.at(-1)?.effects ?? []).map(({ kind }) => kind).join(', ');

const twoKeys: Moves = [...write('alice', 'a'), ...write('bob', 'b', other)];
const halves: Moves = [split(middle), work(service, 's1')];
const aMove = 'the README, a move without faults';

export const serverScenarios: readonly Scenario[] = [
  scenario('A range is fenced if a pass has more than half the entries of the one before')
    .from(aMove)
    .play(begin('s1', 's2'))
    .expect(afterPass('abcd', 'ef'), 'open')
    .expect(afterPass('abcd', 'efg'), 'fenced'),
  scenario('Only the acknowledgement of the batch at the cursor continues the copy')
    .from("RFC 1123, section 4.2.3.1: the Sorcerer's Apprentice bug")
    .check(
      () => acknowledged(backlogOf(versionsOf('b')), versionsOf('a'), 1) && 'the cursor has moved',
    ),
  scenario('An acknowledgement sends the next batch, and restarts the retransmission timer')
    .from(aMove)
    .play(twoKeys, begin('s1', 's2'), timer('s1', 'copy 1'), arrive('Copy', 'Copied'))
    .expect(lastEffects, 'send, setTimer'),
  scenario('A range is fenced once, and a repeated acknowledgement only repeats Ready')
    .from(aMove)
    .play(
      begin('s1', 's2'),
      timer('s1', 'copy 1'),
      arrive('Copy'),
      copy('Copied'),
      arrive('Copied', 'Copied'),
    )
    .expect(lastEffects, 'send'),
  scenario('A fence outlasts a new map in which its range still moves')
    .from(aMove)
    .play(halves, begin('s1', 's2'), timer('s1', 'copy 3'), arrive('Copy', 'Copied'), lose('Ready'))
    .play(move('s3', other), arrive('Map map s1', 'Map map s3'))
    .expect(({ world }) => `fenced: ${[...serverOf(world, 's1').fenced]}`, 'fenced: 3')
    .expect(({ world }) => [...(world.nodes.get('s3')?.timers.keys() ?? [])].join(), 'copy 2'),
  scenario('A server that has missed some maps deletes the keys that it has lost')
    .from('MongoDB, orphaned documents')
    .play(twoKeys)
    .expect(keysLeft, other, 'x', 'none'),
  scenario('A map that takes no range away costs no pass over the data')
    .from('the documentation of `withoutOrphans`')
    .play(twoKeys)
    .check(passOverData),
  scenario('The map service compacts its records to the last map')
    .from('a decision is the whole new map')
    .play(split(middle), split('z'), split('c'))
    .expect(compactedCount(service), '3 records compact to 1'),
];
