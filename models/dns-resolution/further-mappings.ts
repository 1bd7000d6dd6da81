/**
 * The mappings to DnsLookup.tla (one lookup), ZoneTransfer.tla (the secondary ns2) and
 * RecordTypes.tla (one name at ns).
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type { Primary } from '../../impl/dns-resolution/authority.ts';
import {
  type Content,
  keyOfQuestion,
  type Message,
  type MessageOf,
  type Owner,
  type Published,
  recordTypes,
  typeOf,
} from '../../impl/dns-resolution/message.ts';
import type { Lookup } from '../../impl/dns-resolution/resolver.ts';
import type { Secondary } from '../../impl/dns-resolution/secondary.ts';
import { emptyZone, type ZoneData } from '../../impl/dns-resolution/zone.ts';
import { cached } from '../lib/cached.ts';
import { foldSent } from '../lib/fold-sent.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { stateOf } from '../lib/world.ts';
import { followed, resolverOf, typedName } from './setup.ts';

const { received } = messageReaders<Message>();
const lookupIn = (world: World) => resolverOf(world)?.lookups.get(keyOfQuestion(followed));

/**
 * The queries of the followed lookup. While it waits for a nested lookup that it has started, that
 * one has the count.
 */
function queriesIn(world: World): number {
  let queries = 0;
  for (let lookup = lookupIn(world); lookup !== undefined; ) {
    const { depth, question, server, query } = lookup;
    const nested: Lookup | undefined = query
      ? undefined
      : resolverOf(world)?.lookups.get(keyOfQuestion({ name: server.name }));
    const hasStartedIt =
      nested?.depth === depth + 1 && nested.dependents[0] === keyOfQuestion(question);
    queries = lookup.queries;
    lookup = hasStartedIt ? nested : undefined;
  }
  return queries;
}

/**
 * `End` is not an action of its own, but the common result of Finish, GiveUp, Exhaust and Crash.
 */
const lookupSpec = defineSignature({
  module: 'DnsLookup',
  variables: ['phase', 'level', 'target', 'untried', 'tries', 'queries'],
  actions: {
    Begin: [],
    AskNested: [],
    AddressFound: [],
    Refer: [],
    Finish: [],
    FailOver: [],
    Retry: [],
    GiveUp: [],
    Exhaust: [],
    Crash: [],
  },
});
type LookupAction = ActionOf<typeof lookupSpec>;

/** The step of the followed lookup itself. */
function ownAction(context: MappingContext): LookupAction | undefined {
  const was = lookupIn(context.before);
  const is = lookupIn(context.after);
  if (was === is) return undefined;
  if (was === undefined) return ['Begin'];
  const response = was.query && received(context, 'Answer');
  const hasRecords = (response?.records.length ?? 0) > 0;
  if (is === undefined) {
    if (hasRecords && was.zone !== '') return ['Finish'];
    const isSpent = queriesIn(context.before) === resolverOf(context.before)?.setting.queriesMax;
    return [isSpent ? 'Exhaust' : 'GiveUp'];
  }
  // Another stub has joined.
  if (is.query === was.query && is.server === was.server) return undefined;
  // A nested lookup that fails may leave a stale address.
  if (was.query === undefined && is.server === was.server) return ['AddressFound'];
  if (hasRecords) return ['Refer'];
  return [was.untried.length > 0 ? 'FailOver' : 'Retry'];
}

function lookupActions(context: MappingContext): readonly LookupAction[] {
  const { before, after } = context;
  if (resolverOf(after) === undefined) return [];
  const own = ownAction(context);
  const isNested = lookupIn(after)?.query === undefined && queriesIn(after) > queriesIn(before);
  return [...(own === undefined ? [] : [own]), ...(isNested ? [['AskNested'] as const] : [])];
}

export const lookupMapping = lookupSpec.mapping({
  strict: true,
  abstraction(world) {
    const lookup = lookupIn(world);
    if (lookup === undefined)
      return {
        phase: 'idle',
        level: 0,
        target: new Set(),
        untried: new Set(),
        tries: 0,
        queries: 0,
      };
    return {
      phase: lookup.query === undefined ? 'address' : 'query',
      level: lookup.zone === '' ? 1 : 2,
      target: new Set([lookup.server.name]),
      untried: new Set(lookup.untried.map(({ name }) => name)),
      tries: lookup.tries,
      queries: queriesIn(world),
    };
  },
  actions: {
    deliver: lookupActions,
    timer: lookupActions,
    crash: ({ node }) => (node === 'resolver' ? ['Crash'] : stutter),
  },
});

const changesAt = ({ nodes }: World) => (nodes.get('ns')?.records ?? []) as readonly Published[];

const isPublished = (context: MappingContext): boolean =>
  context.node === 'ns' && outcomeIn(context)?.type !== 'fail';

const logOf = cached((changes: readonly Published[]) =>
  changes.map(({ name }) => changes.findIndex((first) => first.name === name) + 1),
);

const lastChanges = (names: Iterable<Owner>) =>
  new Set([...names].map(([, records]) => records.at(-1)?.serial ?? 0));

const versionOf = cached(({ serial, names }: ZoneData) => ({
  serial,
  changes: lastChanges(names),
}));

const isTransfer = (message: Message): message is MessageOf<'Transfer'> =>
  message.type === 'Transfer' && message.dest === 'ns2';

const transfersIn = foldSent<readonly MessageOf<'Transfer'>[], Message>([], (all, message) =>
  isTransfer(message) ? [...all, message] : all,
);

/** A version is its `serial`, with the serial of the last change of each name. */
export const transferMapping = defineSignature({
  module: 'ZoneTransfer',
  variables: ['log', 'staged', 'served', 'waiting', 'batches'],
  actions: { Publish: ['name'], Refresh: [], Transfer: [], Load: [], Expire: [], Crash: [] },
}).mapping({
  strict: true,
  abstraction(world) {
    const secondary = stateOf<Secondary>(world, 'ns2');
    // FIFO links keep only the messages in flight.
    const queued = (world.network.inFlight as readonly Message[]).filter(isTransfer);
    const open = [...transfersIn(world), ...queued].filter(
      ({ number }) => secondary?.isWaiting && number === secondary.number,
    );
    return {
      log: logOf(changesAt(world)),
      staged: versionOf(secondary?.staged ?? emptyZone),
      served: new Set(secondary?.served === undefined ? [] : [versionOf(secondary.served)]),
      // A secondary that is down will begin with a request.
      waiting: secondary?.isWaiting ?? true,
      batches: new Set(
        open.map(({ serial, names, isLast }) => ({ serial, changes: lastChanges(names), isLast })),
      ),
    };
  },
  actions: {
    call: (context) =>
      isPublished(context) ? ['Publish', logOf(changesAt(context.after)).at(-1) ?? 0] : stutter,
    deliver(context) {
      // The answer to a request that the secondary has given up is in no variable.
      if (context.node === 'ns')
        return received(context, 'Refresh')?.source === 'ns2' ? orStutter(['Transfer']) : stutter;
      if (context.node !== 'ns2' || stateOf(context.after, 'ns2') === undefined) return stutter;
      // A question finds the copy expired if it precedes an overdue timer.
      if (received(context, 'Question')) return orStutter(['Expire']);
      // At `refreshesMax` a batch that needs a further request is discarded, as it is by a retry.
      const isIgnored = stateOf(context.before, 'ns2') === stateOf(context.after, 'ns2');
      return [received(context, 'Transfer') && !isIgnored ? 'Load' : 'Refresh'];
    },
    timer({ event, node, after }) {
      if (node !== 'ns2' || stateOf(after, 'ns2') === undefined) return stutter;
      return [event.timer === 'expire' ? 'Expire' : 'Refresh'];
    },
    crash: ({ node }) => (node === 'ns2' ? ['Crash'] : stutter),
  },
});

function resultOf(content: Content): string {
  if (content.type === 'nodata') return 'NODATA';
  return typeOf(content) ?? (content.type === 'alias' ? 'CNAME' : 'NXDOMAIN');
}

const responseIn = foldSent<readonly string[], Message>(['A', 'NXDOMAIN'], (last, message) => {
  if (message.type !== 'Answer' || message.source !== 'ns' || message.name !== typedName)
    return last;
  const [record] = message.records;
  return [message.recordType ?? 'A', record === undefined ? 'lame' : resultOf(record.content)];
});

const primaryIn = (world: World): Primary => recoveredState(world, 'ns');

export const typesMapping = defineSignature({
  module: 'RecordTypes',
  variables: ['present', 'response'],
  actions: { Publish: ['type'], Delete: ['types'], Answer: ['type'] },
}).mapping({
  strict: true,
  abstraction(world) {
    const records = primaryIn(world).served.names.get(typedName) ?? [];
    const results = records.map(({ content }) => resultOf(content));
    const present = new Set(results.filter((one) => one !== 'NODATA' && one !== 'NXDOMAIN'));
    return { present, response: responseIn(world) };
  },
  actions: {
    call(context) {
      const { name, content } = context.event.operation as Published;
      if (!isPublished(context) || name !== typedName) return stutter;
      if (content.type === 'none') return ['Delete', new Set([...recordTypes, 'CNAME'])];
      if (content.type === 'nodata') return ['Delete', new Set([content.value])];
      return ['Publish', resultOf(content)];
    },
    deliver(context) {
      const question = received(context, 'Question');
      if (context.node !== 'ns' || question?.name !== typedName) return stutter;
      return ['Answer', question.recordType ?? 'A'];
    },
    crash: stutter,
  },
});
