/**
 * The mapping to TlsRotation.tla, and its exhaustive scope. The workload plays the operator and the
 * certificate authority. The presented certificate is read from the server's real response to a
 * ClientHello.
 */
import {
  defineSignature,
  type Event,
  input,
  type Protocol,
  type RefineScopeDefinition,
  type World,
} from 'lockstep/model';
import { ask } from '../../impl/tls/client.ts';
import type { Credential } from '../../impl/tls/connection.ts';
import type { Host } from '../../impl/tls/host.ts';
import { tls } from '../../impl/tls/tls.ts';
import { credential, setting } from './scopes.ts';
import { partsOfRecord, symbolic } from './symbolic.ts';

/** As in MCTlsRotationRefine.cfg. */
const life = 12;
const early = 4;
const outage = 3;
const skew = 1;
const today = 100;

/** `down`: the days for which the authority stays down. */
type Server = Host & { readonly down: number };
type Input = { readonly type: 'renew' } | { readonly type: 'next day'; readonly down: number };

const issued = (from: number): Credential => credential('<key>', 'shop', [from, from + life])[0];
const nodes = { ...setting, clients: [], servers: ['shop'], today };
const plain = tls(nodes, symbolic, new Map([['shop', [issued(today - skew)]]]));
const program = plain.program('shop');

/** After each day all dates are shifted back, so that the states are finite. */
function nextDay(state: Server, down: number): Server {
  const next = program.input?.(state, { type: 'today', day: today + 1 })?.state ?? state;
  const credentials = next.credentials.map(({ from }) => issued(from - (next.today - today)));
  return { ...next, today, credentials, down };
}

const protocol: Protocol = {
  name: plain.name,
  nodes: plain.nodes,
  clients: [],
  program: () => ({
    start: (self, records, files) => ({
      state: { ...program.start(self, records, files).state, down: 0 },
      effects: [],
    }),
    receive: () => undefined,
    input: (state: Server, given: Input) =>
      given.type === 'renew'
        ? program.input?.(state, { type: 'install', credential: issued(today) })
        : { state: nextDay(state, given.down), effects: [] },
  }),
};

const serverIn = (world: World) => world.nodes.get('shop')?.state as Server;

function ageShown(server: Server): number {
  const wanted = { id: 'alice 1', server: 'shop', name: 'shop', ticket: undefined, early: '' };
  const { records } = ask({ ...wanted, groups: setting.groups }, symbolic);
  const envelope = { type: 'ClientHello', source: 'alice', dest: 'shop' } as const;
  const step = program.receive(server, {
    ...envelope,
    connection: 'alice 1',
    records,
    isLast: false,
  });
  const flight = step?.effects.find((effect) => effect.kind === 'send')?.message.records[1];
  const contents = flight?.type === 'sealed' ? partsOfRecord(flight.sealed).contents : [];
  const { chain } = contents.find((content) => content.type === 'Certificate') ?? {};
  return today - ((chain && symbolic.inspect(chain, 'shop'))?.from ?? 0);
}

const mapping = defineSignature({
  module: 'TlsRotation',
  variables: ['ages', 'shown', 'down'],
  actions: { Install: [], Tick: [] },
}).mapping({
  strict: true,
  abstraction(world) {
    const server = serverIn(world);
    const ages = new Set(server.credentials.map(({ from }) => today - from));
    return { ages, shown: ageShown(server), down: server.down };
  },
  actions: { input: ({ event }) => [(event.input as Input).type === 'renew' ? 'Install' : 'Tick'] },
});

function workload(world: World): readonly Event[] {
  const { credentials, down } = serverIn(world);
  const isDue = credentials.every(({ from }) => today - from >= life - early);
  if (isDue && down === 0) return [input('shop', { type: 'renew' })];
  const next = down > 0 ? [down - 1] : Array.from({ length: outage + 1 }, (_, days) => days);
  return next.map((days) => input('shop', { type: 'next day', down: days }));
}

export const refinedRotation: RefineScopeDefinition = {
  config: 'MCTlsRotationRefine.cfg',
  mapping,
  protocol,
  workload,
  options: { network: 'set' },
  faults: [],
  crashesMax: 0,
  worldsMax: 2_000,
};
