/** The workloads of a chain of caches, and what must hold at rest. */
import {
  call,
  callsOf,
  type Event,
  freeClients,
  isFree,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Origin } from '../../impl/http-cache/origin.ts';
import { pickerOf } from '../lib/picker.ts';
import { secondTicks } from './checks.ts';
import { generatedRequest, hotRequest } from './generated-requests.ts';
import { getRequest, type Kind, kinds, type PageOptions, putRequest, watched } from './pages.ts';
import { isStored, sharedBrowser } from './projection.ts';
import { settings } from './settings.ts';

type Call = Extract<Event, { type: 'call' }>;

export const get = (user: string, uri = watched) => call(user, getRequest(user, uri)) as Call;
export const put = (user: string, kind: Kind, text: string, options?: PageOptions) =>
  call(user, putRequest(user, kind, text, options)) as Call;

export const second: Event = { type: 'elapse', ticks: secondTicks };
const eviction: Event = { type: 'input', node: 'proxy', input: { type: 'evict' } };

/** A user mostly reads the watched page, and sometimes writes it, with another kind each time. */
function callsFor(world: World, user: string): readonly Event[] {
  const made = callsOf(world, user);
  // The specification stores a variant for each of the three users.
  const holdsVariants = (settings.of(world)?.capacity ?? 3) >= 3;
  const names = (Object.keys(kinds) as Kind[]).filter((one) => holdsVariants || one !== 'varied');
  const kind = names[(world.history.length + made) % names.length] as Kind;
  const others = [
    get(user, 'constructor'),
    put(user, 'open', `${user} ${made}`, { uri: 'constructor' }),
    get(user, ''),
  ];
  return [
    get(user),
    get(user),
    get(user),
    put(user, kind, `${user} ${made}`),
    others[made % others.length] as Event,
  ];
}

/** With a setting, most requests are generated ones, for pages with similar names. */
function generatedCalls(world: World, user: string): readonly Event[] {
  const { uris, salt, isHot } = settings.of(world) ?? {};
  if (uris === undefined) return [];
  const pick = pickerOf(world, salt);
  const origin = world.nodes.get('origin')?.state as Origin | undefined;
  const text = `${user} ${callsOf(world, user)}`;
  if (isHot) return [call(user, hotRequest(pick, { uri: uris[1] as string, text, origin }))];
  const uri = pick([...uris, uris[1] as string, uris[1] as string]);
  return pick([0, 1, 2, 3]) === 0
    ? []
    : [call(user, generatedRequest(pick, { uri, text, origin }))];
}

/**
 * The users take turns, and with a setting each ends by reading the watched page. The proxy may
 * evict a page.
 */
function requests(world: World): readonly Event[] {
  const free = freeClients(world, 10);
  const user = free[world.history.length % Math.max(1, free.length)];
  const evictions = isStored(world) ? [eviction] : [];
  if (user === undefined) return evictions;
  if (callsOf(world, user) === 9 && settings.of(world) !== undefined)
    return [get(user), ...evictions];
  const generated = generatedCalls(world, user);
  return generated.length > 0 ? generated : [...callsFor(world, user), ...evictions];
}

/** Caches set no timer for their ages, so in a run without a clock the workload passes time. */
export function anything(world: World): readonly Event[] {
  const events = requests(world);
  return world.clock === undefined && events.length > 0 ? [...events, second] : events;
}

/** An endless load of all users at once. */
export const load = (world: World): readonly Event[] =>
  freeClients(world).flatMap((user) => callsFor(world, user));

export const getTogether = (user: string) => call(sharedBrowser, getRequest(user)) as Call;

/** Each of these happens once, at any time. */
export function each(...events: readonly Call[]) {
  return ({ history, ...world }: World): readonly Event[] =>
    events.filter(
      ({ node, operation }) =>
        isFree({ history, ...world }, node) && !history.some((one) => one.operation === operation),
    );
}

/** The workload, and at any time the browser may evict the page or count a second. */
export const withInputs =
  (workload: (world: World) => readonly Event[]) =>
  (world: World): readonly Event[] => [
    ...workload(world),
    { type: 'input', node: sharedBrowser, input: { type: 'second' } },
    ...(isStored(world) ? [{ ...eviction, node: sharedBrowser } as Event] : []),
  ];

/** At rest every call has ended, and no upstream request is open. */
export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for a response: AnsweredProp`;
  const waiting = [...world.nodes].find(([, { timers }]) =>
    [...timers.keys()].some((timer) => timer !== 'second'),
  );
  return waiting && `${waiting[0]} still waits`;
}
