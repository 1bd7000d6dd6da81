/** The model of the textbook version. It has no mapping, because the names agree. */
import {
  brokenSpec,
  call,
  defineModel,
  type Event,
  type FinishedRun,
  freeClients,
  type Mutant,
  patch,
  type TypesOf,
  type World,
} from 'lockstep/model';
import {
  type Operation,
  type Served,
  textbookRing,
} from '../../impl/consistent-hashing/textbook.ts';
import { keys, lesson, lessonScenarios } from './textbook-lesson.ts';

type Ring = TypesOf<typeof textbookRing>;

const clients = ['alice', 'bob'];
const servers = ['cache1', 'cache2', 'cache3', 'cache4'];
const first = ['cache2', 'cache4'];

/** The client itself must refuse a change that makes no sense, such as losing its last server. */
const operations: readonly Operation[] = [
  ...servers.map((server): Operation => ({ type: 'join', server })),
  ...servers.map((server): Operation => ({ type: 'leave', server })),
  ...keys.map((key): Operation => ({ type: 'get', key })),
];

function workload(world: World<Ring>): readonly Event[] {
  return freeClients(world, 10).flatMap((client) =>
    operations.map((operation) => call(client, operation)),
  );
}

interface Lookup {
  readonly key: string;
  readonly server: string;
  readonly view: readonly string[];
}

/** The completed gets, each with the servers that its client had been told of. */
function lookupsIn({ history }: World<Ring>): readonly Lookup[] {
  const views = new Map<string, readonly string[]>();
  const lookups: Lookup[] = [];
  for (const { process, operation, outcome } of history) {
    const view = views.get(process) ?? first;
    if (operation.type !== 'get') {
      const others = view.filter((server) => server !== operation.server);
      views.set(process, operation.type === 'join' ? [...others, operation.server] : others);
    } else if (outcome?.type === 'ok') {
      lookups.push({ key: operation.key, server: (outcome.output as Served).server, view });
    }
  }
  return lookups;
}

const condition = {
  name: 'a key goes to a server of the view, and never moves between two that stay',
  judge({ world }: FinishedRun<Ring>): true | string {
    const lookups = lookupsIn(world);
    for (const { key, server, view } of lookups) {
      if (!view.includes(server)) return `${key} went to ${server}, which is not in the view`;
      const moved = lookups
        .filter((other) => other.key === key && other.server !== server)
        .find((other) => other.view.includes(server) && view.includes(other.server));
      if (moved !== undefined) return `${key} moved between ${server} and ${moved.server}`;
    }
    return true;
  },
};

const file = 'impl/consistent-hashing/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'a key is hashed modulo the number of servers',
    source: 'the naive design: the ordinary hash table of Karger et al. 1997, introduction',
    harm: 'When one server joins, most keys move and miss.',
    code: [
      patch(
        file,
        'owner',
        'return [...servers]',
        'return [...servers].sort().reverse()[hash(key) % servers.size] ?? [...servers]',
      ),
    ],
    spec: brokenSpec('MCTextbookRingBrokenModulo.cfg', 'MinimalMovementProp'),
    demonstration: 'a third server joins, and a cached key stays where it is',
  },
  {
    name: "a server's position comes from its place in the client's list",
    source: 'Karger et al. 1997: a position must not depend on the view',
    harm: 'When a server leaves, those after it move on the ring, and lose their keys.',
    code: [
      patch(
        file,
        'owner',
        'distance(key, server) < distance(key, nearest)',
        `distance(key, 'cache' + [...servers].indexOf(server)) <
          distance(key, 'cache' + [...servers].indexOf(nearest))`,
      ),
    ],
  },
  {
    name: 'the ring does not wrap around',
    source: 'the arc from the last server to the first is forgotten',
    harm: 'A client disagrees with correct ones on the keys behind the last server.',
    code: [
      patch(
        file,
        'distance',
        '(hash(server) + ringSize - hash(key)) % ringSize',
        'hash(server) >= hash(key) ? hash(server) - hash(key) : ringSize',
      ),
    ],
  },
];

export const model = defineModel({
  name: 'consistent-hashing/textbook',
  replay: {
    config: 'MCTextbookRingReplay.cfg',
    protocol: textbookRing({ clients, servers, first }),
    workload,
    faults: ['loss', 'duplication', 'reordering', 'partition'],
    histories: 200,
    eventsMax: 60,
  },
  condition,
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
