/** The workloads of name resolution, and the state in which a run must end. */
import {
  callsOf,
  type Event,
  freeClients,
  giveUpAfter,
  input,
  isFree,
  openOperations,
  type World,
} from 'lockstep/model';
import {
  type Content,
  keyOfQuestion,
  type RecordType,
  recordTypes,
} from '../../impl/dns-resolution/message.ts';
import { attacker, type Forgery, traps, victim } from './attacker.ts';
import { fixed, followed, resolverOf, typedName } from './setup.ts';

type Call = Extract<Event, { type: 'call' }>;

export const resolve = (stub: string, name = victim, recordType?: RecordType): Call => ({
  type: 'call',
  node: stub,
  operation: { type: 'resolve', name, ...(recordType && { recordType }) },
});
export const publish = (content: Content, name = victim): Call => ({
  type: 'call',
  node: 'ns',
  operation: { type: 'publish', name, content },
});
export const address = (value: string): Content => ({ type: 'address', value });
export const alias = (value: string): Content => ({ type: 'alias', value });
export const none: Content = { type: 'none' };

/** The events after which a stub may give up. */
const giveUpEvents = 40;

const pick = <Item>(items: readonly Item[], index: number) => items[index % items.length] as Item;

/**
 * Stubs resolve, the primary changes records, and the attacker guesses. `labels` give names in
 * `shop`; `host` is a server's name.
 */
export function anything(callsMax: number, host = 'web', labels: readonly string[] = ['a', 'b']) {
  const names = labels.map((label) => `${label}.shop`);
  return (world: World): readonly Event[] => [
    ...freeClients(world, callsMax).flatMap((client) => {
      const made = callsOf(world, client);
      // The name is delegated, so the root must refuse it.
      if (client === 'root') return [{ ...publish(address('root')), node: 'root' }];
      if (client === 'bank')
        return made < 3 ? [{ ...publish(address(`${made}`), 'www.bank'), node: client }] : [];
      if (client !== 'ns') return lookups(client, world.time, names, host);
      return [...changes(made, world.time, names), ...(made === 3 ? [publish(none, host)] : [])];
    }),
    ...giveUpAfter(world, giveUpEvents),
    // One guess in three worlds leaves room for the other events.
    ...(world.time % 3 === 0 ? [...guesses(world), ...fromOtherServer(world)] : []),
  ];
}

/**
 * Stubs resolve one name, which the primary creates and deletes in turn: once at first, and then
 * after each lookup that has ended.
 */
export function oneName(callsMax: number): (world: World) => readonly Event[] {
  return (world) => {
    const made = callsOf(world, 'ns');
    const ended = world.history.filter(({ process, outcome }) => process !== 'ns' && outcome);
    const change = publish(made % 2 === 0 ? address(`${made + 1}`) : none);
    const calls = [
      ...(made <= ended.length ? [change] : []),
      ...(made > 0 ? fixed.stubs.map((stub) => resolve(stub)) : []),
    ];
    return calls.filter(({ node }) => freeClients(world, callsMax).includes(node));
  };
}

/**
 * The first two lookups of a stub may enter a cycle of delegations: at any of its hosts, or at
 * another name.
 */
export function withCycle(hosts: readonly string[], workload: (world: World) => readonly Event[]) {
  const names = hosts.flatMap((host, at) => (at === 0 ? [host, `www.${host}`] : [host]));
  return (world: World): readonly Event[] => [
    ...workload(world),
    ...freeClients(world, 2)
      .filter((client) => fixed.stubs.includes(client))
      .flatMap((stub) => names.map((name) => resolve(stub, name))),
  ];
}

function lookups(
  stub: string,
  turn: number,
  names: readonly string[],
  host: string,
): readonly Event[] {
  const others = ['www.evil', 'www.bank', 'constructor', '', host, 'shop', victim];
  const type = pick(recordTypes, turn);
  return [
    resolve(stub),
    resolve(stub),
    resolve(stub, followed.name, followed.recordType),
    resolve(stub, typedName, type),
    resolve(stub, pick(names, turn >> 2), turn % 4 === 0 ? type : undefined),
    turn % 2 === 0
      ? resolve(stub, pick(traps, turn >> 1))
      : resolve(stub, pick(others, turn >> 3), type),
  ];
}

/** Every value is new. CNAME chains cross zones, and may form a loop. */
function changes(made: number, turn: number, names: readonly string[]): readonly Event[] {
  const value = `${made + 1}`;
  const deletion: Content = { type: 'nodata', value: pick(recordTypes, turn >> 3) };
  const data: readonly Content[] = [
    address(value),
    { type: 'TXT', value },
    { type: 'AAAA', value },
  ];
  const target = alias(pick([...names, typedName], turn >> 1));
  return [
    publish(pick([address(value), address(value), none, deletion, ...data], turn)),
    publish(pick([...data, deletion, target, none, deletion], turn), typedName),
    publish(pick([target, target, address(value)], turn), pick(names, made)),
  ];
}

/** Of the ID, the port and the source address, each guess has two right. */
function guesses(world: World): readonly Event[] {
  const query = resolverOf(world)?.lookups.get(keyOfQuestion({ name: victim }))?.query;
  if (query === undefined || !world.protocol.nodes.includes(attacker)) return [];
  const right: Forgery = { type: 'forge', id: query.id, port: query.port, source: query.address };
  return [{ port: '0000' }, { id: '0000' }, { source: attacker }].map((wrong) =>
    input(attacker, { ...right, ...wrong }),
  );
}

/** The right ID and port, from a server of the root or of the zone that was not asked. */
function fromOtherServer(world: World): readonly Event[] {
  const query = resolverOf(world)?.lookups.get(keyOfQuestion({ name: victim }))?.query;
  const { nodes } = world.protocol;
  if (query === undefined || !nodes.includes(attacker)) return [];
  const others = nodes.filter((node) => /^(ns|root)/.test(node) && node !== query.address);
  const source = pick(others, Math.floor(world.time / 3));
  return [input(attacker, { type: 'forge', id: query.id, port: query.port, source })];
}

/** Each client makes one of its calls, at any time. */
export function each(...calls: readonly Call[]) {
  return (world: World): readonly Event[] =>
    calls.filter(({ node }) => callsOf(world, node) === 0 && isFree(world, node));
}

/** After the faults, every call is answered, the cache empties, and all timers stop. */
export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer: ResolvesProp`;
  const size = resolverOf(world)?.cache.entries.size;
  if (size !== 0) return `${size} records stay in the cache for ever: ConvergesProp`;
  const busy = [...world.nodes].find(([, { timers }]) => timers.size > 0);
  return busy && `${busy[0]} never stops its timers`;
}
