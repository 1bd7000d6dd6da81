/** The workload of names, and how their resolver must come to rest. */
import {
  callsOf,
  type Event,
  type FinishedRun,
  freeClients,
  giveUpAfter,
  idleTimer,
  input,
  isFree,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Content } from '../../impl/dns-resolution/message.ts';
import { type Forgery, liar, victim } from './attacker.ts';
import { resolverOf } from './mapping.ts';

type Call = Extract<Event, { type: 'call' }>;

export const resolve = (stub: string, name = victim): Call => ({
  type: 'call',
  node: stub,
  operation: { type: 'resolve', name },
});
export const publish = (content: Content, name = victim): Call => ({
  type: 'call',
  node: 'ns',
  operation: { type: 'publish', name, content },
});
export const address = (value: string): Content => ({ type: 'address', value });
export const alias = (value: string): Content => ({ type: 'alias', value });
export const none: Content = { type: 'none' };

/** After so many events a stub may have had enough. */
const patience = 40;

/** Stubs resolve, mostly the name that the liar is after; its owner changes it; and the liar guesses. */
export function anything(callsMax: number) {
  return (world: World): readonly Event[] => [
    ...freeClients(world, callsMax).flatMap((client) => callsBy(client, callsOf(world, client))),
    ...giveUpAfter(world, patience),
    ...guesses(world),
  ];
}

/** Each takes room in the cache, and some lead in circles. */
const others = ['www.evil', 'a.shop', 'b.shop', 'constructor', ''] as const;

function callsBy(client: string, made: number): readonly Event[] {
  // That is not for the root to say, and refused.
  if (client === 'root') return [{ ...publish(address('root')), node: 'root' }];
  const other = others[made % others.length];
  if (client !== 'ns') return [resolve(client), resolve(client), resolve(client, other)];
  // Every address is another one.
  const next = made % 3 === 2 ? none : address(`${made + 1}`);
  const elsewhere = [alias('a.shop'), next, address('b')][made % 3] as Content;
  return [publish(next), publish(alias('b.shop'), 'a.shop'), publish(elsewhere, 'b.shop')];
}

/** The liar is lucky, but not lucky enough: of the ID, the port and the source address, each guess has two right. */
export function guesses(world: World): readonly Event[] {
  const question = resolverOf(world)?.questions.get(victim);
  if (question === undefined || !world.protocol.nodes.includes(liar)) return [];
  const right = { id: question.id, port: question.port, source: question.zone ? 'ns' : 'root' };
  return [{ port: '0000' }, { id: '0000' }, { source: liar }].map((wrong) =>
    forge({ ...right, ...wrong }),
  );
}

export function forge(guess: Omit<Forgery, 'type'>): Event {
  return input(liar, { type: 'forge', ...guess });
}

/** Each of these once, at any time. */
export function each(...calls: readonly Call[]) {
  return (world: World): readonly Event[] =>
    calls.filter(({ node }) => callsOf(world, node) === 0 && isFree(world, node));
}

/** When the faults have stopped: everybody has an answer, and nothing is kept for ever. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer: ResolvesProp`;
  const kept = resolverOf(world)?.cache.size;
  if (kept !== 0) return `${kept} records are kept for ever: ConvergesProp`;
  const restless = [...world.nodes].find(([, { timers }]) => timers.size > 0);
  return restless === undefined ? idleTimer(run) : `${restless[0]} never rests`;
}
