/** The mapping to DnsResolution.tla, which follows the A record of one name. */
import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import { type Entry, keyOfZone } from '../../impl/dns-resolution/cache.ts';
import {
  type DnsRecord,
  isDelegation,
  keyOfQuestion,
  type Message,
  type MessageOf,
  type Published,
  type Question,
  typeOf,
} from '../../impl/dns-resolution/message.ts';
import type { Resolver } from '../../impl/dns-resolution/resolver.ts';
import { foldSent } from '../lib/fold-sent.ts';
import { messageReaders } from '../lib/step-io.ts';
import { victim, victimsZone } from './attacker.ts';
import { resolverOf, ticksIn } from './setup.ts';

const spec = defineSignature({
  module: 'DnsResolution',
  variables: ['zone', 'server', 'cached', 'left', 'asked', 'open', 'waited', 'answers'],
  actions: {
    Publish: ['exists'],
    Answer: ['question'],
    AnswerFromCopy: ['question', 'version'],
    Ask: [],
    Refer: [],
    FailOver: [],
    Learn: ['seconds'],
    Receive: ['answer'],
    Serve: [],
    GiveUp: [],
    Tick: [],
    Evict: [],
    EvictServer: [],
    DropQuestion: [],
  },
});
type Mapped = MappedOf<typeof spec>;
type Action = ActionOf<typeof spec>;

const { sent } = messageReaders<Message>();
const key = keyOfQuestion({ name: victim });
const isWatched = (question: Question): boolean => keyOfQuestion(question) === key;
const answerIn = (resolver?: Resolver) => resolver?.cache.entries.get(key);
const delegationIn = (resolver?: Resolver) => resolver?.cache.entries.get(keyOfZone(victimsZone));
const lookupIn = (world: World) => resolverOf(world)?.lookups.get(key);

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const resolver = resolverOf(world);
    const entry = answerIn(resolver);
    const query = lookupIn(world)?.query;
    const { queries, responses } = trafficOf(world);
    return {
      zone: [false, ...versionsOf(world).map(({ content }) => content.type === 'address')],
      server: Math.max(0, secondsLeft(resolver, delegationIn(resolver))),
      cached: entry === undefined ? 'Nothing' : versionOf(world, entry.record),
      left: secondsLeft(resolver, entry),
      asked: queries.map(({ dest }) => dest.replace(/^ns\d*$/, 'zone').replace(/\d+$/, '')),
      open: query === undefined ? 0 : numberOf(queries, query),
      waited:
        resolver === undefined || query === undefined
          ? 0
          : Math.min(resolver.now - query.askedAt, resolver.setting.timeout + 1),
      answers: new Set(responses.map((response) => answerOf(world, response))),
    };
  },

  actions: {
    deliver: (context) => received(context, context.event.message as Message),
    timer: (context) => (context.node === 'resolver' ? ticked(context) : stutter),
    call({ before, after }) {
      const change = versionsOf(after)[versionsOf(before).length];
      return change === undefined ? stutter : ['Publish', change.content.type === 'address'];
    },
    crash: ({ node }) =>
      node === 'resolver' ? [['Evict'], ['EvictServer'], ['DropQuestion']] : stutter,
    input: stutter,
    restart: stutter,
  },
});

function received(context: MappingContext, message: Message): Mapped {
  const { node, after } = context;
  if (node.startsWith('ns')) {
    const [response] = sent(context, 'Answer').filter(isWatched);
    if (response === undefined || response.records.length === 0) return stutter;
    const { question, version } = answerOf(after, response);
    return node === 'ns' ? ['Answer', question] : ['AnswerFromCopy', question, version];
  }
  return node === 'resolver' ? [...ticksIn(context), ...resolved(context, message)] : stutter;
}

function resolved(context: MappingContext, message: Message): readonly Action[] {
  const { before, after } = context;
  if (message.type === 'Resolve') {
    if (hasAsked(context)) return [['Ask']];
    return isWatched(message) && sent(context, 'Resolved').length > 0 ? [['Serve']] : [];
  }
  if (message.type !== 'Answer') return [];
  const isOpen = lookupIn(before) !== undefined;
  if (hasAsked(context)) {
    // A CNAME may have led to the name.
    const action = !isOpen ? 'Ask' : message.records.length > 0 ? 'Refer' : 'FailOver';
    return [[action], ...evicted(context)];
  }
  if (!isOpen || resolverOf(after) === undefined || lookupIn(after) !== undefined)
    return [...learned(context), ...evicted(context)];
  // A referral or a lame response calls for another query.
  if (isExhausted(before) && message.records.every(isDelegation))
    return [['DropQuestion'], ...learned(context), ...evicted(context)];
  return [['Receive', answerOf(after, message)], ...evicted(context)];
}

/** If a crash cut the step short, only a query that was sent counts. */
function ticked(context: MappingContext): Mapped {
  const lookup = lookupIn(context.before);
  if (hasAsked(context))
    return [...ticksIn(context), [lookup?.untried.length ? 'FailOver' : 'Ask']];
  if (resolverOf(context.after) === undefined) return stutter;
  const isOver = lookup !== undefined && lookupIn(context.after) === undefined;
  return isOver ? [...ticksIn(context), ['GiveUp']] : ticksIn(context);
}

function learned({ before, after }: MappingContext): readonly Action[] {
  const entry = delegationIn(resolverOf(after));
  if (entry === undefined || entry.until === delegationIn(resolverOf(before))?.until) return [];
  const seconds = secondsLeft(resolverOf(after), entry);
  return [seconds > 0 ? ['Learn', seconds] : ['EvictServer']];
}

function evicted({ before, after }: MappingContext): readonly Action[] {
  const was = resolverOf(before);
  const is = resolverOf(after);
  if (is === undefined) return [];
  return [
    ...(answerIn(was) && !answerIn(is) ? [['Evict'] as const] : []),
    ...(delegationIn(was) && !delegationIn(is) ? [['EvictServer'] as const] : []),
  ];
}

const isExhausted = (world: World): boolean =>
  lookupIn(world)?.queries === resolverOf(world)?.setting.queriesMax;

const hasAsked = (context: MappingContext): boolean => sent(context, 'Question').some(isWatched);

function secondsLeft(resolver: Resolver | undefined, entry: Entry | undefined): number {
  return resolver === undefined || entry === undefined ? 0 : entry.until - resolver.now;
}

/**
 * The changes of the record, each with its serial. Deleting it from a deleted name or a CNAME
 * changes neither the answer nor its serial.
 */
function versionsOf({ nodes }: World) {
  const records = (nodes.get('ns')?.records ?? []) as readonly Published[];
  const changes = records
    .map((record, index) => ({ ...record, serial: index + 1 }))
    .filter(({ name }) => name === victim);
  return changes.filter(({ content }, at) => {
    if ((typeOf(content) ?? 'A') !== 'A') return false;
    if (content.type !== 'nodata') return true;
    const earlier = changes.slice(0, at).findLast((one) => one.content.type !== 'nodata');
    return earlier === undefined || typeOf(earlier.content) !== undefined;
  });
}

/** A negative answer can be from any version without a record, and the serial says which. */
function versionOf(world: World, { content, serial }: DnsRecord): number | string {
  if (content.type === 'address' && content.value === 'forged') return 'Forged';
  if (content.type === 'address' && content.value === 'outside') return 'Outside';
  return 1 + versionsOf(world).filter((version) => version.serial <= serial).length;
}

interface Traffic {
  readonly queries: readonly MessageOf<'Question'>[];
  /** Those of the zone's servers, without the attacker's wrong guesses and without lame ones. */
  readonly responses: readonly MessageOf<'Answer'>[];
}

const trafficOf = foldSent<Traffic, Message>({ queries: [], responses: [] }, (all, message) => {
  if (message.type === 'Question' && isWatched(message))
    return { ...all, queries: [...all.queries, message] };
  if (message.type !== 'Answer' || !isWatched(message) || message.records.length === 0) return all;
  if (message.source.startsWith('root')) return all;
  if (all.queries[numberOf(all.queries, message) - 1]?.dest !== message.source) return all;
  return { ...all, responses: [...all.responses, message] };
});

type Identity = Pick<MessageOf<'Question'>, 'id' | 'port'>;

/** The specification numbers queries; the code gives them an ID and a port. */
function numberOf(queries: Traffic['queries'], { id, port }: Identity): number {
  return queries.findIndex((one) => one.id === id && one.port === port) + 1;
}

function answerOf(world: World, response: MessageOf<'Answer'>) {
  const [record] = response.records;
  const version = record === undefined ? 'Nothing' : versionOf(world, record);
  return { question: numberOf(trafficOf(world).queries, response), version };
}
