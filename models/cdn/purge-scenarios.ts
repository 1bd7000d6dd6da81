/** Scenarios for the purge log: its retransmission, its recovery and its compaction. */
import {
  arrive,
  copy,
  type FinishedRun,
  lose,
  loseAll,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import { applyBatch, type Edge } from '../../impl/cdn/edge.ts';
import type { Message } from '../../impl/cdn/message.ts';
import { compactedCount } from '../lib/compacted-count.ts';
import { finish, finishWithout, get, purge, put, reads } from './moves.ts';

/** Bob's purge, the n-th in the log, does not reach e1. The shield and then Bob time out. */
const missed = (index: number, uri = '/x'): Moves =>
  [
    purge('bob', uri),
    finishWithout('e1'),
    lose('Purge e1'),
    timer('shield', `purge ${index}`),
    finishWithout('e1'),
    lose('Request bob e1'),
    timer('bob', 'timeout'),
  ].flat();

const retryIsLost: Moves = [timer('shield', 'retry e1'), loseAll];
const purged: Moves = [purge('bob'), finish];

const sentIn = ({ world }: FinishedRun) => world.network.everSent as readonly Message[];

/** The status and the `Purge-Id` of each response of the shield. */
function answers(run: FinishedRun): string {
  return sentIn(run)
    .flatMap((one) => (one.type === 'Response' && one.source === 'shield' ? [one.response] : []))
    .map(({ status, fields }) => `${status} for ${new Map(fields).get('Purge-Id')}`)
    .join(', ');
}

function waitsForE1({ steps }: FinishedRun): string {
  return steps
    .flatMap(({ effects }) => effects)
    .flatMap((effect) =>
      effect.kind === 'setTimer' && effect.timer === 'retry e1' ? [effect.ticks] : [],
    )
    .join(', ');
}

function purgeTimers({ world }: FinishedRun): string {
  const timers = [...(world.nodes.get('shield')?.timers.keys() ?? [])];
  return timers.filter((name) => /^(purge|retry) /.test(name)).join(', ') || 'no timer';
}

/** e1's cache after a truncated batch of one other URI, which begins at this index. */
const afterTruncated =
  (after: number) =>
  ({ world }: FinishedRun): string => {
    const batch = {
      type: 'Purge',
      source: 'shield',
      dest: 'e1',
      after,
      uris: ['/z'],
      truncated: true,
    } as const;
    const { pages, open } = applyBatch(world.nodes.get('e1')?.state as Edge, batch).state.cache;
    return `${pages.size} stored, ${[...open.values()].filter(({ good }) => good).length} good fills`;
  };

export const purgeScenarios: readonly Scenario[] = [
  scenario('a purge that every edge has applied leaves no timer')
    .from('PurgeLog.tla, Confirm')
    .play(purged)
    .expect(answers, '200 for 1')
    .expect(purgeTimers, 'no timer'),
  scenario(
    'a purge that misses an edge times out, and is retransmitted with a backoff that doubles twice',
  )
    .from('the documentation of `purgeTicks` and `retryTicks`')
    .play(missed(1), retryIsLost, retryIsLost, retryIsLost)
    .expect(answers, '504 for 1')
    .expect(waitsForE1, '9, 18, 36, 36'),
  scenario(
    'an edge that is behind gets the next batch with its acknowledgement, and none for a duplicate',
  )
    .from('PurgeLog.tla, ReceiveAck')
    .play(missed(1), missed(2), missed(3), timer('shield', 'retry e1'), arrive('Purge shield e1'))
    .play(copy('PurgeAck e1 shield'), finish)
    .expect(waitsForE1, '9, 9, 9, 18, 9')
    .expect(purgeTimers, 'no timer'),
  scenario('a truncated batch spoils all pages and fills, unless the edge has missed nothing')
    .from('PurgeLog.tla, ApplyBatch')
    .play(purged, get('alice'), finish, get('alice', '/y'), arrive('Request alice e1'))
    .expect(afterTruncated(1), '1 stored, 1 good fills')
    .expect(afterTruncated(2), '0 stored, 0 good fills'),
  scenario('a restarted shield sends the purges that an edge has missed')
    .from('the README: the purge stays in the log')
    .play(purged, get('alice'), finish, put('bob', 'second'), finish, missed(2), reboot('shield'))
    .play(timer('shield', 'retry e1'), finish, get('alice'), finish)
    .expect(reads, 'alice: first en, alice: second en'),
  scenario('compaction keeps the last start and the last `logMax` purges')
    .from('the documentation of `logMax`')
    .play(reboot('shield'), reboot('shield'), purged, purged, purged, purged)
    .expect(compactedCount('shield'), '7 records compact to 4'),
];
