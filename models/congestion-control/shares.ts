/**
 * Senders that share a link on one exact clock: 100 packets a second, an RTT of 100 ms, and a queue
 * of ten packets by default.
 */
import { type Chart, call, type TimedRun, timedRun } from 'lockstep/model';
import type { Client, Transfer } from '../../impl/congestion-control/client.ts';
import { congestionControl } from '../../impl/congestion-control/congestion-control.ts';
import type { Controller } from '../../impl/congestion-control/controller.ts';
import { cubic } from '../../impl/congestion-control/cubic.ts';
import { newReno } from '../../impl/congestion-control/new-reno.ts';
import { mapOf, sumOf } from '../lib/collections.ts';

const names = ['alice', 'bob', 'carol', 'dave'];
/** A tick is a millisecond. */
const serviceTicks = 10;
const delays = { Packet: 45, Ack: 45 };

interface Contest {
  readonly senders: number;
  readonly controller: Controller;
  /** The time between the starts of two senders. */
  readonly apart: number;
  readonly until: number;
  readonly queueMax?: number;
}

export function contest({ senders, controller, apart, until, queueMax = 10 }: Contest): TimedRun {
  const clients = names.slice(0, senders);
  const protocol = congestionControl({
    clients: mapOf(clients, () => controller),
    initialWindow: 2,
    windowMax: 100,
    duplicateThreshold: 3,
    packetBytes: 1,
    timeout: { least: 200, most: 8_000 },
    tickMillis: 1,
    clockTicks: 20,
    queueMax,
    markThreshold: queueMax,
    serviceTicks,
    reassemblyTicks: 20_000,
  });
  const endless: Transfer = { type: 'transfer', bytes: 'x'.repeat(until) };
  return timedRun(protocol, {
    until,
    events: clients.map((node, index) => ({ at: index * apart, event: call(node, endless) })),
    delay: ({ type, source }) => (source === 'gateway' ? 10 : delays[type as keyof typeof delays]),
  });
}

function flowAt({ steps }: TimedRun, client: string, time: number) {
  const last = steps.findLast(({ node, at }) => node === client && at <= time);
  return (last?.state as Client | undefined)?.flow;
}

/** How many packets of each sender were acknowledged between two times. */
export function received(run: TimedRun, from: number, to: number): readonly number[] {
  return run.world.protocol.clients.map((client) => {
    const [before, after] = [from, to].map((time) => flowAt(run, client, time)?.acked ?? 0);
    return (after ?? 0) - (before ?? 0);
  });
}

/** The share of the link that was in use. */
export function usedShare(packets: readonly number[], millis: number): number {
  return (sumOf(packets, (one) => one) * serviceTicks) / millis;
}

/** Jain's fairness index: 1 if all shares are equal, and 1/n if one sender has everything. */
export function fairness(packets: readonly number[]): number {
  const sum = sumOf(packets, (one) => one);
  return sum ** 2 / (packets.length * sumOf(packets, (one) => one ** 2));
}

/** The window of a sender at the end of each second. */
function windowsOf(run: TimedRun, client: string, seconds: number): readonly number[] {
  return Array.from({ length: seconds }, (_, second) => {
    return flowAt(run, client, 1_000 * (second + 1))?.window.cwnd ?? 0;
  });
}

export const windowsChart: Chart = {
  name: 'windows',
  column: '1 second',
  unit: 'packets in the congestion window',
  parameters: {
    queue: { label: 'queue length', min: 2, max: 30, step: 2, initial: 10 },
    start: { label: "bob's start, in seconds", min: 0, max: 30, step: 5, initial: 10 },
    cubic: { label: 'NewReno (0) or CUBIC (1)', min: 0, max: 1, step: 1, initial: 0 },
  },
  compute({ queue: queueMax = 10, start = 10, cubic: isCubic }) {
    const controller = isCubic ? cubic : newReno;
    const run = contest({ senders: 2, controller, queueMax, apart: 1_000 * start, until: 40_000 });
    return { alice: windowsOf(run, 'alice', 40), bob: windowsOf(run, 'bob', 40) };
  },
};
