/**
 * The resolver. For each name it has one question open at most, and all who want the name wait for it. It believes an answer
 * only if it fits the question, and of the answer only what lies in the zone that was asked. A crash takes all but the count of
 * starts, which is a part of every identifier: an answer from before the crash must not fit a later question.
 */

import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { persist, send, setTimer } from '../lib/effects.ts';
import { sha256 } from '../lib/hash/sha256.ts';
import { forEachItem } from '../lib/steps.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import {
  type Cache,
  cachedRecord,
  closestZone,
  type Entry,
  withRecord,
  type Zone,
} from './cache.ts';
import {
  aliasesMax,
  type Content,
  type DnsEffect,
  type DnsRecord,
  isWithin,
  type Message,
  type MessageOf,
  type Setting,
} from './message.ts';

/** A stub that wants a name. */
interface Waiter {
  readonly stub: NodeId;
  readonly number: number;
  /** What it waits for: the last alias that was followed, or the name itself. */
  readonly name: string;
  /** The aliases that led there. They keep ageing while the waiter waits. */
  readonly aliases: readonly Entry[];
}

/** An open question to the server of a zone. */
interface Question extends Zone {
  readonly id: string;
  readonly port: string;
  readonly askedAt: number;
  readonly tries: number;
  /** By stub: each wants one name at a time. */
  readonly waiters: ReadonlyMap<NodeId, Waiter>;
}

export interface Resolver {
  readonly setting: Setting;
  /** How often it had started before. */
  readonly starts: number;
  /** How many questions it has sent since. */
  readonly asked: number;
  /** In seconds. The clock stands while there is nothing to keep, and nobody waits. */
  readonly now: number;
  readonly cache: Cache;
  readonly questions: ReadonlyMap<string, Question>;
}

type ResolverStep = Step<Resolver, DnsEffect>;

/** Longer names do not exist (RFC 1035, section 2.3.4). */
const nameLengthMax = 253;

/** @spec DnsResolution!Serve */
export function serve(state: Resolver, waiter: Waiter): ResolverStep | undefined {
  const entry = cachedRecord(state.cache, waiter.name);
  if (entry === undefined || entry.until <= state.now) return undefined;
  return tell(state, waiter);
}

/** @spec DnsResolution!Ask */
export function ask(state: Resolver, waiter: Waiter): ResolverStep | undefined {
  const { name, stub } = waiter;
  if (name.length > nameLengthMax) return { state, effects: [reply(state, waiter, [])] };
  const open = state.questions.get(name);
  if (open === undefined) {
    if (state.questions.size >= state.setting.capacity) return undefined;
    return sendQuestion(state, name, { tries: 1, waiters: new Map([[stub, waiter]]) });
  }
  const waiters = withEntry(open.waiters, stub, waiter);
  const questions = withEntry(state.questions, name, { ...open, waiters });
  return { state: { ...state, questions }, effects: [] };
}

/** Whoever waits gets an answer, or waits for the next one. */
function attend(state: Resolver, waiter: Waiter): ResolverStep {
  return serve(state, waiter) ?? ask(state, waiter) ?? { state, effects: [] };
}

/** Replies with the entry, fresh or stale. An alias is followed, up to a limit. */
function tell(
  state: Resolver,
  waiter: Waiter,
  entry: Entry | undefined = cachedRecord(state.cache, waiter.name),
): ResolverStep {
  if (entry === undefined) return { state, effects: [reply(state, waiter, [])] };
  const records = [...waiter.aliases, entry];
  const { content } = entry.record;
  if (content.type !== 'alias') return { state, effects: [reply(state, waiter, records)] };
  if (records.length >= aliasesMax) return { state, effects: [reply(state, waiter, [])] };
  return attend(state, { ...waiter, name: content.value, aliases: records });
}

function tellAll(state: Resolver, { waiters }: Question, entry?: Entry): ResolverStep {
  return forEachItem({ state, effects: [] }, waiters.values(), (next, waiter) =>
    tell(next, waiter, entry),
  );
}

/** The identifier and the port are new each time, and nobody can guess them (RFC 5452, section 9). */
function sendQuestion(
  state: Resolver,
  name: string,
  { tries, waiters }: Pick<Question, 'tries' | 'waiters'>,
  referral?: Zone,
): ResolverStep | undefined {
  const { resolver: source, zones, secret, questionsMax } = state.setting;
  if (state.asked >= questionsMax) return undefined;
  const root = { zone: '', server: zones.get('') as NodeId };
  const { zone, server: dest } = referral ?? closestZone(state.cache, name, state.now) ?? root;
  const asked = state.asked + 1;
  const chance = sha256(`${secret} ${state.starts} ${asked}`);
  const [id, port] = [chance.slice(0, 4), chance.slice(4, 8)];
  const question = { id, port, zone, server: dest, askedAt: state.now, tries, waiters };
  return {
    state: { ...state, asked, questions: withEntry(state.questions, name, question) },
    effects: [send({ type: 'Question', source, dest, id, port, name })],
  };
}

/** The question whose name, ID, port and server address all match the answer (RFC 5452, section 9.1). */
function questionOf(
  state: Resolver,
  { id, port, name, source }: MessageOf<'Answer'>,
): Question | undefined {
  const question = state.questions.get(name);
  if (question?.id !== id) return undefined;
  if (question.port !== port) return undefined;
  if (question.server !== source) return undefined;
  return question;
}

/**
 * A server is believed as far as its zone goes. Who serves the zone itself is for the zone above to say: a server that could
 * renew its own delegation would keep a zone that was taken from it.
 */
function believed({ records }: MessageOf<'Answer'>, { zone }: Question): readonly DnsRecord[] {
  const isOwn = (name: string, { type }: Content) => type === 'server' && name === zone;
  return records
    .slice(0, aliasesMax)
    .filter(({ name, content }) => isWithin(name, zone) && !isOwn(name, content));
}

/**
 * The records of an answer serve the request in progress even if the cache does not keep them, because their TTL is 0 or over, or
 * because they evict each other (RFC 1035, section 3.2.1).
 * @spec DnsResolution!Receive
 */
export function receive(state: Resolver, message: MessageOf<'Answer'>): ResolverStep | undefined {
  const question = questionOf(state, message);
  if (question === undefined) return undefined;
  const { name } = message;
  const records = believed(message, question);
  // The delay of an answer is unknown, so its TTL counts from the question.
  const entries = records.map((record) => ({ record, until: question.askedAt + record.ttl }));
  const cache = entries.reduce(
    (all, entry) => withRecord(all, entry, state.setting.capacity),
    state.cache,
  );
  const answer = entries.findLast(
    ({ record }) => record.name === name && record.content.type !== 'server',
  );
  if (answer === undefined)
    return refer({ ...state, cache }, name, question, referralIn(records, name));
  const questions = without(state.questions, name);
  return tellAll({ ...state, cache, questions }, question, answer);
}

/** The delegation of a zone that contains the name. */
function referralIn(records: readonly DnsRecord[], name: string): Zone | undefined {
  for (const { name: zone, content } of records)
    if (content.type === 'server' && isWithin(name, zone)) return { zone, server: content.value };
  return undefined;
}

/** Only zones below the one that was asked are believed, so referrals come to an end.
 *  @spec DnsResolution!Refer */
export function refer(
  state: Resolver,
  name: string,
  question: Question,
  referral: Zone | undefined,
): ResolverStep | undefined {
  return referral && sendQuestion(state, name, question, referral);
}

/** The stale answer is better than none, and the failure is not kept in its place.
 *  @spec DnsResolution!GiveUp */
export function giveUp(state: Resolver, name: string, question: Question): ResolverStep {
  return tellAll({ ...state, questions: without(state.questions, name) }, question);
}

/** @spec DnsResolution!Tick */
export function tick(state: Resolver): ResolverStep {
  const { staleMax, patience, triesMax } = state.setting;
  const now = state.now + 1;
  const cache = new Map([...state.cache].filter(([, { until }]) => until + staleMax > now));
  const first: ResolverStep = { state: { ...state, now, cache }, effects: [] };
  return forEachItem(first, state.questions.keys(), (next, name) => {
    // The question may have been sent again earlier in this tick, to follow an alias.
    const question = next.questions.get(name);
    if (question === undefined || now - question.askedAt < patience) return undefined;
    const tries = question.tries + 1;
    const again = tries > triesMax ? undefined : sendQuestion(next, name, { ...question, tries });
    return again ?? giveUp(next, name, question);
  });
}

/** Each record has the TTL that is left of it now. */
function reply({ setting, now }: Resolver, waiter: Waiter, entries: readonly Entry[]): DnsEffect {
  const { stub: dest, number } = waiter;
  const records = entries.map(({ record, until }) => ({
    ...record,
    ttl: Math.max(0, until - now),
  }));
  return send({ type: 'Resolved', source: setting.resolver, dest, number, records });
}

const isBusy = ({ cache, questions }: Resolver) => cache.size + questions.size > 0;

/** The clock goes on as long as there is something to wait for. */
function wound(isRunning: boolean, step: ResolverStep | undefined): ResolverStep | undefined {
  if (step === undefined || isRunning || !isBusy(step.state)) return step;
  const ticks = step.state.setting.secondTicks;
  return { ...step, effects: [...step.effects, setTimer('clock', ticks)] };
}

export type ResolverProgram = Program<Resolver, Message, 'started', never, never, DnsEffect>;

export function resolverProgram(setting: Setting): ResolverProgram {
  return {
    start: (_self, { length: starts }) => ({
      state: { setting, starts, asked: 0, now: 0, cache: new Map(), questions: new Map() },
      effects: [persist('started')],
    }),
    receive(state, message) {
      if (message.type === 'Answer') return wound(isBusy(state), receive(state, message));
      if (message.type !== 'Resolve') return undefined;
      const { source: stub, number, name } = message;
      return wound(isBusy(state), attend(state, { stub, number, name, aliases: [] }));
    },
    timeout: (state) => wound(false, tick(state)),
  };
}
