/** The model of the textbook version. It has no mapping, because the names agree. */
import {
  brokenSpec,
  call,
  callsOf,
  defineModel,
  type Event,
  type FinishedRun,
  freeClients,
  type Mutant,
  openOperations,
  patch,
  type RecordedOperation,
  stepProperty,
  type TypesOf,
  usualFaults,
  type World,
} from 'lockstep/model';
import {
  type Client,
  type Operation,
  type Store,
  textbookLease,
} from '../../impl/leader-lease/textbook.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

type Lease = TypesOf<typeof textbookLease>;

const clients = ['alice', 'bob'];
const callsMax = 6;

const values = clients.flatMap((client) =>
  Array.from({ length: callsMax }, (_, index) => `${client} ${index}`),
);

/**
 * Each write of a lease has a value of its own, by which the client recognizes the reply. The first
 * write may repeat a value of an earlier lease, so that only the tokens tell those two apart.
 */
function workload(world: World<Lease>): readonly Event[] {
  return freeClients(world, callsMax).flatMap((client) => {
    if (!recoveredState<Client>(world, client).leads) return call(client, { type: 'acquire' });
    const fresh = call(client, { type: 'write', value: `${client} ${callsOf(world, client)}` });
    const own = world.history.filter(({ process }) => process === client);
    const lastWrite = own.findLast(({ operation }) => operation.type === 'write');
    if (lastWrite !== undefined && lastWrite !== own.at(-1))
      return [fresh, call(client, lastWrite.operation)];
    return fresh;
  });
}

type WithToken = RecordedOperation & { readonly token: number };

/** The leases that clients got, and the accepted writes with the token that their client held. */
function successes({ history }: World<Lease>): Record<Operation['type'], WithToken[]> {
  const found: Record<Operation['type'], WithToken[]> = { acquire: [], write: [] };
  for (const entry of history) {
    if (entry.outcome?.type !== 'ok' || entry.outcome.output === false) continue;
    const { type } = entry.operation;
    const held = found.acquire.findLast(({ process }) => process === entry.process)?.token;
    found[type].push({ ...entry, token: Number(type === 'write' ? held : entry.outcome.output) });
  }
  return found;
}

const condition = {
  name: 'tokens are unique, and no leader writes after a later one',
  judge({ world }: FinishedRun<Lease>): true | string {
    const { acquire: leases, write: writes } = successes(world);
    const tokens = leases.map(({ token }) => token);
    if (new Set(tokens).size < tokens.length) return `a token was given twice: ${tokens}`;
    const stale = writes.find(({ token, invoke }) =>
      writes.some((other) => other.token > token && (other.return ?? invoke) < invoke),
    );
    return stale === undefined || `${stale.process} wrote with token ${stale.token} too late`;
  },
};

/** A client without a timer would believe for ever that it leads, and never ask for a new lease. */
function settled(world: World<Lease>): true | string {
  if (openOperations(world).length > 0) return 'a call was never answered';
  const stuck = clients.find(
    (client) =>
      recoveredState<Client>(world, client).leads && world.nodes.get(client)?.timers.size === 0,
  );
  return stuck === undefined || `${stuck} never steps down`;
}

/**
 * The specification lets a lease expire at any moment, so it would take this for Expire and Grant.
 */
const leaseIsKept = stepProperty<Store>(
  'a request does not end the lease of the holder',
  ({ node, event, before }) =>
    node === 'store' && event.type === 'deliver' && before.holder !== null,
  ({ before, after }) => after.issued === before.issued && after.holder === before.holder,
);

/** The specification has no step for the arrival of a reply, so it cannot require this. */
const resultIsTrue = stepProperty<Client, Lease>(
  'a write returns what the storage has answered to that write',
  ({ node, before, after }) =>
    clients.includes(node) && before.request?.type === 'Write' && after.request === null,
  ({ before: { request }, effects, world }) => {
    const outcome = effects.find((effect) => effect.kind === 'complete')?.outcome;
    if (outcome?.type !== 'ok' || request?.type !== 'Write') return true;
    const answer = outcome.output === true ? 'Accepted' : 'Rejected';
    return world.network.everSent
      .filter(({ type }) => type === answer)
      .some(
        (reply) =>
          'token' in reply &&
          'value' in reply &&
          reply.token === request.token &&
          reply.value === request.value,
      );
  },
);

const file = 'impl/leader-lease/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'the storage has no fence',
    source: 'the naive design, a lock with a timeout: Kleppmann, How to do distributed locking',
    harm: "A paused leader overwrites its successor's data.",
    code: [patch(file, 'accept', 'if (request.token < fence) return undefined;', '')],
    spec: brokenSpec('MCTextbookLeaseBrokenNoFence.cfg', 'FencedInv'),
    demonstration: 'Bob takes over, and the write of Alice arrives after his',
  },
  {
    name: 'the lock does not expire',
    source: 'Gray and Cheriton 1989: the reason for leases',
    harm: 'After the holder dies, no client ever gets the lock.',
    code: [patch(file, 'grant', `setTimer('lease', leaseTicks), `, '')],
    spec: brokenSpec('MCTextbookLeaseBrokenForever.cfg', 'LeaseEndsProp'),
  },
  {
    name: 'the lock is taken without a compare-and-swap',
    source: 'Redis: SET in place of SET with NX',
    harm: 'Every client that asks deposes a healthy leader.',
    code: [patch(file, 'grant', 'if (holder !== null) return undefined;', '')],
  },
  {
    name: 'the store grants a lease before it is durable',
    source: 'Redis persists and replicates asynchronously',
    harm: 'After a crash of the store, two clients have the same token.',
    code: [patch(file, 'grant', 'persist(state), ', '')],
  },
];

export const model = defineModel({
  name: 'leader-lease/textbook',
  replay: {
    config: 'MCTextbookLease.cfg',
    constants: { Value: new Set(values) },
    protocol: textbookLease(clients),
    workload,
    faults: usualFaults,
    histories: 400,
    eventsMax: 60,
    settled,
  },
  condition,
  stepProperties: [leaseIsKept, resultIsTrue],
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
