/** Scenarios of one server whose records span frames and whose store is in snapshot files. They run without the specification. */
import {
  type Applied,
  createWorld,
  reboot,
  type Scenario,
  scenario,
  synced,
  timer,
  type World,
  work,
} from 'lockstep/model';
import { controlFile } from '../../impl/lib/control-file.ts';
import type { Node } from '../../impl/raft/node-state.ts';
import { raft } from '../../impl/raft/raft.ts';
import { playedOrThrow } from '../lib/played-or-throw.ts';
import { put } from './moves.ts';

const source = 'Pillai et al., All File Systems Are Not Created Equal, OSDI 2014';
const lead = [synced('s1'), timer('s1', 'election'), synced('s1')];
const keys = [...'abcdefg'];
const valueFor = (key: string): string => `value ${key.repeat(70)}`;

/** A new server starts, and a client writes each key once. A value is longer than a frame. */
function writes(): { readonly world: World; readonly steps: readonly Applied[] } {
  const sizes = { segments: 3, segmentFrames: 5, frameBytes: 64, pieceBytes: 120 };
  const snapshots = { snapshotEntries: 2, keptEntries: 1 };
  const protocol = raft({ servers: ['s1'], clients: ['c1'], ...sizes, ...snapshots });
  const puts = keys.flatMap((key) => [put('c1', valueFor(key), key), work('s1', 'c1')]);
  return playedOrThrow(createWorld(protocol, { sectorBytes: 64 }), [
    ...reboot('s1'),
    ...lead,
    ...puts,
  ]);
}

function lostWrite(): string | undefined {
  const { world: last, steps } = writes();
  if (last.history.some(({ outcome }) => outcome?.type !== 'ok')) return 'a write has failed';
  let acknowledged = 0;
  for (const { event, effects, after: world } of steps) {
    if (event.type !== 'sync') continue;
    acknowledged += effects.filter(({ kind }) => kind === 'send').length;
    const { nodes } = playedOrThrow(world, [...reboot('s1'), ...lead]).world;
    const store = (nodes.get('s1')?.state as Node | undefined)?.server.machine.store;
    const lost = keys.slice(0, acknowledged).find((key) => store?.get(key) !== valueFor(key));
    if (lost !== undefined) return `a power failure after the sync '${event.tag}' loses ${lost}`;
  }
  return acknowledged === keys.length ? undefined : `${acknowledged} writes were acknowledged`;
}

/** The syncs of each checkpoint that writes to snapshot files, without repetitions. */
function checkpointSyncs(): string {
  const tags = writes().steps.flatMap(({ event }) =>
    event.type === 'sync' && /^(snapshot|control)/.test(event.tag) ? [event.tag] : [],
  );
  const checkpoints = tags
    .filter((tag, index) => tag !== tags[index - 1])
    .join(', ')
    .split(/(?<=control name), /);
  return [...new Set(checkpoints.filter((syncs) => syncs.includes('snapshot')))].join('; ');
}

/** The values in the last control file, and the greatest number of times that one value was written to the snapshot files. */
function copies(): string {
  const written = writes()
    .steps.flatMap(({ effects }) => effects)
    .flatMap((effect) => (effect.kind === 'write' ? [effect] : []));
  const count = (key: string, bytes = ''): number => bytes.split(valueFor(key)).length - 1;
  const control = written.findLast(({ file }) => file.startsWith(controlFile))?.bytes;
  const pieces = written.filter(({ file }) => file.startsWith('snapshot.'));
  const all = pieces.map(({ bytes }) => bytes).join('');
  const inControl = keys.filter((key) => count(key, control) > 0).length;
  return `${inControl} in the control file, ${Math.max(...keys.map((key) => count(key, all)))} copies`;
}

/** The syncs before the first election. */
function startSyncs(steps: readonly Applied[]): string {
  const election = steps.findIndex(({ event }) => event.type === 'timer');
  const events = steps.slice(0, election).map(({ event }) => event);
  return events.flatMap((event) => (event.type === 'sync' ? [event.tag] : [])).join(', ');
}

/** The first of the two restarts moves the entries of the log into the snapshot files. */
function secondRestart(): string {
  const { world } = playedOrThrow(writes().world, [...reboot('s1'), synced('s1')]);
  return startSyncs(playedOrThrow(world, [...reboot('s1'), ...lead]).steps);
}

export const checkpointScenarios: readonly Scenario[] = [
  scenario('a power failure after any sync of a large store loses no acknowledged write')
    .from(source)
    .check(lostWrite),
  scenario('the name of a new snapshot file is durable before a control file lists it')
    .from(source)
    .expect(
      checkpointSyncs,
      'snapshot file, snapshot names, control file, control name',
      'snapshot file, control file, control name',
    ),
  scenario('a value of a large store is written to the snapshot files as an entry and as a pair')
    .from('impl/raft/snapshot-files.ts')
    .expect(copies, '0 in the control file, 2 copies'),
  scenario('a new server records that its log is complete before it runs')
    .from('impl/raft/startup.ts')
    .expect(
      () => startSyncs(writes().steps),
      'control file, control name, segment, segment, segment, log names, control file, control name',
    ),
  scenario('a restart does not write the store again, and its log is known to be complete')
    .from('impl/raft/startup.ts')
    .expect(secondRestart, 'control file, control name, segment, segment, segment, log names'),
];
