/** The moves and summaries that the scenarios of name resolution share. */
import {
  createWorld,
  type Event,
  type FinishedRun,
  lose,
  type Move,
  timer,
  work,
} from 'lockstep/model';
import { dnsResolution } from '../../impl/dns-resolution/dns-resolution.ts';
import type { DnsRecord, Message, MessageOf } from '../../impl/dns-resolution/message.ts';
import type { Setting } from '../../impl/dns-resolution/options.ts';
import { playedOrThrow } from '../lib/played-or-throw.ts';
import { messageReaders } from '../lib/step-io.ts';
import { fixed } from './setup.ts';

type Script = readonly (Event | Move)[];

const { sent } = messageReaders<Message>();

/** Every message arrives, and no time passes. */
export const deliver = work(...fixed.stubs, 'resolver', 'root', 'ns', 'sub', 'liar');
export const seconds = (count: number): Script =>
  Array<Event>(count).fill(timer('resolver', 'clock'));
export const calls = (...events: readonly Event[]): Script =>
  events.flatMap((event) => [event, deliver]);
export const timeOut: Script = [...lose('Question'), ...seconds(2)];

/** A run with other options than those of the replay scope. Throws if a move is impossible, which fails the scenario. */
export function runWith(
  options: Partial<Setting>,
  ...moves: readonly (Script[number] | Script)[]
): FinishedRun {
  return playedOrThrow(createWorld(dnsResolution({ ...fixed, ...options })), moves.flat());
}

/** `alice: old for 4 s`: the result of each lookup, and its TTL. */
export function results({ world }: FinishedRun): string {
  const reads = world.history.filter(({ process }) => fixed.stubs.includes(process));
  const texts = reads.map(({ process, outcome }) => {
    if (outcome?.type !== 'ok') return `${process}: ${outcome?.type ?? 'waits'}`;
    const { content, ttl } = (outcome.output as readonly DnsRecord[]).at(-1) as DnsRecord;
    return `${process}: ${content.type === 'none' ? 'none' : content.value} for ${ttl} s`;
  });
  return texts.join(', ');
}

export const queries = ({ steps }: FinishedRun): readonly MessageOf<'Question'>[] =>
  steps.flatMap((step) => sent(step, 'Question'));

export const serversAsked = (run: FinishedRun): string =>
  queries(run)
    .map(({ dest }) => dest)
    .join(' ');
