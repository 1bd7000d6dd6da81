/** The cuts of a guided run. A packet may be late on any link, so they need no fault. */

import { type Random, remembered } from '../../../harness/conformance/run/random.ts';
import { odds } from '../odds.ts';
import type { Mix } from './mix.ts';
import { type Cut, isHost, type Packet, rank } from './packets.ts';

type Holds = (packet: Packet) => boolean;

/**
 * The first packet of each kind to this host is late. A retry overtakes it, so it can return as a
 * stale answer.
 */
export function straggling(victim: string): Cut {
  const first = remembered(
    ({ kind }: Packet) => kind,
    (packet) => packet,
  );
  return (packet) =>
    packet.dest === victim && isHost(packet.source) && packet.bytes && first(packet) === packet
      ? rank.late
      : rank.free;
}

export function isolating(victim: string): Cut {
  return ({ source, dest }) =>
    dest === victim || (source === victim && isHost(dest)) ? rank.held : rank.free;
}

export function drawCut(victim: string, hosts: readonly string[], random: Random, mix: Mix): Cut {
  const { chance, pick } = random;
  const missed = remembered(
    ({ type }: Packet) => type,
    () => pick(hosts),
  );
  const byCoin = (keyOf: (packet: Packet) => unknown): Holds =>
    remembered(keyOf, () => chance(odds.holdByCoin));
  const isIsolated = chance(mix.isolate);
  const ofLinks: Holds = isIsolated
    ? ({ source, dest }) => source === victim || dest === victim
    : pick<Holds>([
        () => false,
        ({ dest }) => dest === victim,
        ({ source }) => source === victim,
        byCoin(({ source, dest }) => `${source} ${dest}`),
        byCoin(({ type, dest }) => `${type} ${dest}`),
        // Each type misses another host, so that each round of an operation meets another quorum.
        (packet) => packet.dest === missed(packet),
      ]);
  const ofHosts = chance(mix.stopRound) ? stopping(ofLinks, pick(hosts), random) : ofLinks;
  const isWithVictim = remembered(
    ({ source }: Packet) => source,
    () => chance(mix.withVictim),
  );
  const ofClients = remembered(
    ({ source, dest }: Packet) => `${source} ${dest}`,
    (packet) =>
      isIsolated &&
      (isWithVictim(packet)
        ? packet.dest !== victim
        : packet.dest === victim && chance(mix.missVictim)),
  );
  return (packet) =>
    isHost(packet.dest) && (isHost(packet.source) ? ofHosts : ofClients)(packet)
      ? rank.held
      : rank.free;
}

/** One of the next types of message reaches no host, only this one, or all others. */
function stopping(others: Holds, host: string, { below, pick }: Random): Holds {
  let left = below(5);
  const isStopped = remembered(
    ({ type }: Packet) => type,
    () => left-- === 0,
  );
  const holds = pick<Holds>([() => true, ({ dest }) => dest !== host, ({ dest }) => dest === host]);
  return (packet) => (isStopped(packet) ? holds : others)(packet);
}
