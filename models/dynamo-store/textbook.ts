/** The model of the textbook version: its sets of versions, its history variables, and its bugs. */
import {
  arrive,
  brokenSpec,
  call,
  defineModel,
  defineSettings,
  type Event,
  type FinishedRun,
  freeClients,
  lastOperation,
  loseAll,
  type Mutant,
  mapByName,
  openOperations,
  patch,
  type RecordedOperation,
  role,
  type Scenario,
  scenario,
  type TypesOf,
  usualFaults,
  type World,
  work,
} from 'lockstep/model';
import { textbookDynamo, type Version } from '../../impl/dynamo-store/textbook.ts';
import { lesson } from './textbook-lesson.ts';

type Dynamo = TypesOf<typeof textbookDynamo>;

const replicas = ['n1', 'n2', 'n3'];
const clients = ['alice', 'bob'];
const values = 'abcdefgh';

const put = (node: string, value: string): Event => call(node, { type: 'put', value });
const get = (node: string): Event => call(node, { type: 'get' });

/** Each put has a value of its own. */
function workload(world: World<Dynamo>): readonly Event[] {
  const value = values[world.history.length];
  if (value === undefined) return [];
  return freeClients(world).flatMap((node) => [put(node, value), get(node)]);
}

function written({ operation }: RecordedOperation<Dynamo>): readonly string[] {
  return operation.type === 'put' ? [operation.value] : [];
}

function returned({ outcome }: RecordedOperation): readonly string[] {
  return outcome?.type === 'ok' ? ((outcome.output as readonly string[] | null) ?? []) : [];
}

/** The values whose put had succeeded by this time. */
function confirmedBefore({ history }: World<Dynamo>, time: number): readonly string[] {
  return history
    .filter(({ outcome, return: ended = time }) => outcome?.type === 'ok' && ended < time)
    .flatMap(written);
}

/** For each value, those that its writer knew. Operations are in the order of their calls. */
function ancestorsIn({ history }: World<Dynamo>): ReadonlyMap<string, readonly string[]> {
  const ancestors = new Map<string, readonly string[]>();
  for (const [index, operation] of history.entries()) {
    const seen = history
      .slice(0, index)
      .filter(({ process }) => process === operation.process)
      .flatMap((earlier) => [...written(earlier), ...returned(earlier)]);
    const known = seen.flatMap((value) => [value, ...(ancestors.get(value) ?? [])]);
    for (const value of written(operation)) ancestors.set(value, [...new Set(known)]);
  }
  return ancestors;
}

const condition = {
  name: 'a get returns siblings that include every confirmed put',
  judge({ world }: FinishedRun<Dynamo>) {
    const ancestors = ancestorsIn(world);
    for (const read of world.history) {
      if (written(read).length > 0 || read.outcome?.type !== 'ok') continue;
      const result = returned(read);
      const replaced = result.flatMap((value) => ancestors.get(value) ?? []);
      const wrong = result.find((value) => !ancestors.has(value) || replaced.includes(value));
      if (wrong !== undefined) return `${read.process} gets ${wrong}, which is no current value`;
      const missed = confirmedBefore(world, read.invoke).find(
        (value) => !result.includes(value) && !replaced.includes(value),
      );
      if (missed !== undefined) return `${read.process} misses the confirmed value ${missed}`;
    }
    return true;
  },
};

const replica = role(textbookDynamo, 'versions');
const client = role(textbookDynamo, 'found');

function settled(world: World<Dynamo>): boolean | string {
  if (openOperations(world).length > 0) return 'a call has no answer';
  const contents = replicas.map((node) =>
    replica
      .state(world, node)
      ?.versions.map(({ value }) => value)
      .sort()
      .join(),
  );
  return new Set(contents).size === 1 || `the replicas differ: ${contents.join(' and ')}`;
}

function versionsOf(world: World<Dynamo>, wanted: readonly string[]): ReadonlySet<Version> {
  const puts = world.network.everSent.filter(({ type }) => type === 'Put');
  return new Set(puts.flatMap(({ versions }) => versions).filter((v) => wanted.includes(v.value)));
}

const forEach = (nodes: readonly string[], value: (node: string) => unknown): unknown =>
  new Map(nodes.map((node) => [node, value(node)]));

/** A message is JSON, so the code has arrays where the module has sets. */
const mapping = mapByName({
  variables: {
    versions: (world) => forEach(replicas, (node) => new Set(replica.state(world, node)?.versions)),
    found: (world) => forEach(clients, (node) => new Set(client.state(world, node)?.found)),
    messages: (world: World<Dynamo>) =>
      new Set(world.network.everSent.map((m) => ({ ...m, versions: new Set(m.versions) }))),
    confirmed: (world: World<Dynamo>) =>
      versionsOf(world, confirmedBefore(world, Number.POSITIVE_INFINITY)),
    expected: (world: World<Dynamo>) =>
      forEach(clients, (node) => {
        const last = lastOperation(world.history, node);
        const isGet = last && written(last).length === 0 && last.outcome?.type !== 'info';
        return versionsOf(world, isGet ? confirmedBefore(world, last.invoke) : []);
      }),
  },
});

function results({ world }: FinishedRun<Dynamo>): string {
  const gets = world.history.filter((each) => written(each).length === 0);
  return gets.map((each) => `[${returned(each)}]`).join(' ');
}

const paper = 'DeCandia et al. 2007';

const scenarios: readonly Scenario[] = [
  scenario('a get meets a confirmed put at one replica')
    .from(`${paper}, section 4.5`)
    .play(put('alice', 'a'), work('alice', 'n1', 'n2'), loseAll)
    .play(get('bob'), work('bob', 'n3'), work('bob', 'n2'))
    .expect(results, '[a]'),
  scenario('concurrent puts stay as siblings, until a put that knows both')
    .from(`${paper}, section 4.4, figure 3`)
    .play(put('alice', 'a'), work('alice', ...replicas), put('bob', 'b'), work('bob', ...replicas))
    .play(get('alice'), work('alice', ...replicas), put('alice', 'c'), work('alice', ...replicas))
    .play(get('bob'), work('bob', ...replicas))
    .expect(results, '[a,b] [c]'),
  scenario('one get finds a put in progress, and the next get misses it')
    .from('Attiya, Bar-Noy and Dolev 1995: why a linearizable read must write')
    .play(put('alice', 'a'), arrive('Put n1'), loseAll)
    .play(get('bob'), arrive('Get n1', 'Reply', 'Get n2', 'Reply'), loseAll)
    .play(get('bob'), work('bob', 'n2', 'n3'))
    .expect(results, '[a] []'),
];

const file = 'impl/dynamo-store/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'a get waits for one replica',
    source: `the naive design: read from any replica, against ${paper}, section 4.5`,
    harm: 'A get misses a confirmed put.',
    code: [patch(file, 'endGet', 'heard.size < cluster.R', 'heard.size < 1')],
    spec: brokenSpec('MCTextbookDynamoBrokenQuorums.cfg', 'FreshReadInv'),
    demonstration: 'a get meets a confirmed put at one replica',
  },
  {
    name: 'the last version to arrive wins',
    source: `${paper}, section 4.4: concurrent versions must be reconciled`,
    harm: 'Of two concurrent puts, one is confirmed and lost.',
    code: [patch(file, 'reconcile', '[...kept, ...news]', '[...kept, ...news].slice(-1)')],
    spec: brokenSpec('MCTextbookDynamoBrokenOneVersion.cfg', 'DurableInv'),
    demonstration: 'concurrent puts stay as siblings, until a put that knows both',
  },
  {
    name: 'a reply to an earlier request counts',
    source: 'Attiya, Bar-Noy and Dolev 1995: replies must match their request',
    harm: 'A get returns what the replicas had before a confirmed put.',
    code: [patch(file, 'collect', 'if (reply.request !== client.request) return undefined;', '')],
    spec: brokenSpec('MCTextbookDynamoBrokenLateReply.cfg', 'FreshReadInv'),
  },
  {
    name: 'a replica acknowledges from memory',
    source: `${paper}, section 6.1: buffered writes`,
    harm: 'A crash leaves a confirmed put on too few replicas.',
    code: [patch(file, 'store', 'persist(versions), ', '')],
  },
  {
    name: 'replicas never synchronize',
    source: `${paper}, section 4.7`,
    harm: 'A replica that has missed a put stays behind until a get happens to repair it.',
    code: [patch(file, 'synchronize', 'versions.length === 0', 'versions.length >= 0')],
  },
];

/** Where R and W differ, a put must not end with the quorum of a get, nor the reverse. */
const settings = defineSettings({
  draw: (fc) => fc.constantFrom({ R: 1, W: 3 }, { R: 3, W: 1 }),
  scope: (quorums) => ({
    protocol: textbookDynamo({ replicas, clients, ...quorums }),
    constants: quorums,
  }),
  histories: 10,
});

export const model = defineModel({
  name: 'dynamo-store/textbook',
  mapping,
  replay: {
    config: 'MCTextbookDynamoReplay.cfg',
    protocol: textbookDynamo({ replicas, clients, R: 2, W: 2 }),
    workload,
    faults: usualFaults,
    crashable: replicas,
    isRare: () => true,
    settings,
    histories: 20,
    eventsMax: 80,
    // Anti-entropy never ends.
    settleEventsMax: 100,
    settled,
  },
  condition,
  scenarios,
  mutants,
  lesson,
});
