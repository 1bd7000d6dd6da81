/** The mapping to DnsResponses.tla, for the question whose responses the attacker forges. */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import {
  type DnsRecord,
  isDelegation,
  keyOfQuestion,
  type Message,
  type MessageOf,
} from '../../impl/dns-resolution/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { victim } from './attacker.ts';
import { fixed, resolverOf } from './setup.ts';

const spec = defineSignature({
  module: 'DnsResponses',
  variables: ['query', 'cached'],
  actions: {
    Send: ['header'],
    Abandon: [],
    Redirect: ['header'],
    Accept: ['header', 'answer', 'result'],
    Evict: [],
  },
});
type Action = ActionOf<typeof spec>;

interface Header {
  readonly id: string;
  readonly port: string;
  readonly address: string;
}

const { received, sent } = messageReaders<Message>();
const key = keyOfQuestion({ name: victim });

const queryIn = (world: World): Header | undefined => resolverOf(world)?.lookups.get(key)?.query;
const cachedIn = (world: World): DnsRecord | undefined =>
  resolverOf(world)?.cache.entries.get(key)?.record;
const headerOf = ({ id, port, address }: Header): Header => ({ id, port, address });
const dataOf = ({ content }: DnsRecord): string =>
  content.type === 'address' ? content.value : content.type;

function accepted(context: MappingContext, response: MessageOf<'Answer'>): Action {
  const header = headerOf({ ...response, address: response.source });
  const record = response.records.find((one) => !isDelegation(one));
  if (record === undefined) return ['Redirect', header];
  const served = sent(context, 'Resolved').flatMap(({ records }) => records.slice(-1));
  const answer = { data: dataOf(record), cacheable: record.ttl > 0 };
  return ['Accept', header, answer, new Set(served.map(dataOf))];
}

function steps(context: MappingContext): readonly Action[] {
  const { before, after } = context;
  if (resolverOf(after) === undefined) return [];
  const was = queryIn(before);
  const is = queryIn(after);
  const response = received(context, 'Answer');
  const actions: Action[] = [];
  if (cachedIn(before) && !cachedIn(after)) actions.push(['Evict']);
  if (was && was !== is) actions.push(response ? accepted(context, response) : ['Abandon']);
  if (is && was !== is) actions.push(['Send', headerOf(is)]);
  return actions;
}

export const responseMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const query = queryIn(world);
    const record = cachedIn(world);
    return {
      query: new Set(query && [headerOf(query)]),
      cached: new Set(record && [dataOf(record)]),
    };
  },
  actions: {
    deliver: steps,
    timer: steps,
    crash: ({ node }) => (node === fixed.resolver ? [['Abandon'], ['Evict']] : stutter),
  },
});
