/**
 * The growth check finds a flaw for each size in a small store, and names the size and the cost.
 */
import { expect, test } from 'vitest';
import { soakModel } from '../../../../harness/conformance/checks/soak.ts';
import type { GrowthSize } from '../../../../harness/conformance/model/growth-scope.ts';
import { defineSoak, type SoakScope } from '../../../../harness/conformance/model/soak-scope.ts';
import { complete, send, setTimer } from '../../../../impl/lib/effects.ts';
import { withOptions } from '../../../../impl/lib/option-classes.ts';
import type { Envelope, Program, Protocol } from '../../../../impl/protocol.ts';
import { reproducePart } from '../../../../scripts/verify/reproduce.ts';

type Flaw = GrowthSize | 'storm' | 'timer' | 'rare phase' | undefined;
type Message = Envelope & { readonly keys: readonly string[] };

interface Options {
  readonly mirrors: readonly string[];
  readonly clients: readonly string[];
}

interface Server {
  readonly stored: readonly string[];
  readonly unacknowledged: Readonly<Record<string, readonly string[]>>;
}

/** Stores the keys of each request, and copies them to the mirrors. */
function server(flaw: Flaw, { mirrors, clients }: Options): Program<Server, Message> {
  const copied = [...mirrors, ...(flaw === 'clients' ? clients : [])];
  return {
    start: () => ({ state: { stored: [], unacknowledged: {} }, effects: [] }),
    receive(state, { type, source, keys }) {
      const { unacknowledged: old } = state;
      if (type === 'Ack')
        return { state: { ...state, unacknowledged: { ...old, [source]: [] } }, effects: [] };
      const isNew = (key: string): boolean => !state.stored.includes(key);
      const fresh = flaw === 'operation size' ? keys.filter(isNew) : keys;
      const stored = [...new Set([...state.stored, ...fresh])];
      const backlog = (mirror: string): readonly string[] =>
        flaw === 'outage length' ? [...(old[mirror] ?? []), 'x'.repeat(100)] : [];
      const copy = flaw === 'stored data' ? stored : keys;
      return {
        state: { stored, unacknowledged: Object.fromEntries(mirrors.map((m) => [m, backlog(m)])) },
        effects: [
          send({ type: 'Reply', source: 'server', dest: source, keys: [] }),
          ...copied.map((dest) => send({ type: 'Copy', source: 'server', dest, keys: copy })),
        ],
      };
    },
  };
}

/** After many copies, it either lengthens its timer, or now and then audits them. */
const auditor = (flaw: Flaw): Program<{ copies: number; buffer: string }, Message> => ({
  start: () => ({ state: { copies: 0, buffer: '' }, effects: [] }),
  receive({ copies }) {
    const isAuditing = flaw === 'rare phase' && copies > 100 && copies % 8 < 2;
    const timers = [setTimer('idle', flaw === 'timer' && copies > 100 ? 50 : 10)];
    return {
      state: { copies: copies + 1, buffer: isAuditing ? 'x'.repeat(5000) : '' },
      effects: isAuditing ? [...timers, setTimer('audit', 500)] : timers,
    };
  },
  timeout: (state) => ({ state, effects: [] }),
});

const mirror = (flaw: Flaw, { mirrors }: Options): Program<null, Message> => ({
  start: () => ({ state: null, effects: [] }),
  receive(state, { type, dest: source }) {
    const told = type === 'Copy' ? ['server', ...(flaw === 'servers' ? mirrors : [])] : [];
    if (flaw === 'storm' && mirrors.length > 2) told.push(...mirrors.slice(0, 2));
    return { state, effects: told.map((dest) => send({ type: 'Ack', source, dest, keys: [] })) };
  },
});

interface Client {
  readonly self: string;
  readonly ticks: number;
  readonly open: Message | null;
}

const client = (flaw: Flaw): Program<Client, Message, never, Pick<Message, 'keys'>> => ({
  start: (self) => ({ state: { self, ticks: 5, open: null }, effects: [] }),
  call(state, { keys }) {
    const open = { type: 'Request', source: state.self, dest: 'server', keys };
    return { state: { ...state, open }, effects: [send(open), setTimer('retry', state.ticks)] };
  },
  timeout(state) {
    if (state.open === null) return { state, effects: [] };
    const ticks = state.ticks + (flaw === 'past outages' ? 2 : 0);
    return { state: { ...state, ticks }, effects: [send(state.open), setTimer('retry', 5)] };
  },
  receive: (state, { type }) =>
    type === 'Reply' && state.open !== null
      ? { state: { ...state, open: null }, effects: [complete({ type: 'ok', output: null })] }
      : undefined,
});

function store(flaw: Flaw, options: Options): Protocol {
  const { mirrors, clients } = options;
  const program: Protocol['program'] = (node) => {
    if (node === 'server') return server(flaw, options);
    if (node === 'm1' && (flaw === 'timer' || flaw === 'rare phase')) return auditor(flaw);
    return clients.includes(node) ? client(flaw) : mirror(flaw, options);
  };
  const protocol = { name: 'store', nodes: ['server', ...mirrors, ...clients], clients, program };
  return withOptions(protocol, options, { fixed: ['mirrors'], changeable: ['clients'] });
}

function modelOf(flaw: Flaw, growth: SoakScope['growth'] = {}) {
  const cluster = ({ count }: { count: number }): Protocol =>
    store(flaw, { mirrors: Array.from({ length: count }, (_, n) => `m${n}`), clients: ['a', 'b'] });
  const soak = defineSoak({
    draw: (fc) => fc.constant({ count: 2 }),
    cluster,
    load: ({ random }) => ({ keys: [random.pick(['x', 'y'])] }),
    survives: [{ kind: 'node down', among: ['m0'] }],
    stress: { build: (options) => store(flaw, options) },
    bounds: { recoveryTicks: 10 },
    ticks: 24,
    growth,
  });
  const replay = { protocol: cluster({ count: 2 }), options: {}, faults: [] };
  return { name: 'store', replay, soak };
}

const flaws = [
  ['clients', 'bytes'],
  ['servers', 'steps'],
  ['operation size', 'reads'],
  ['stored data', 'bytes'],
  ['past outages', 'recovery'],
  ['outage length', 'state'],
] as const;

const only = (size: GrowthSize) =>
  Object.fromEntries(
    flaws.flatMap(([other]) => (other === size ? [] : [[other, { waived: 'not the subject' }]])),
  );

test('a store without a flaw passes at every size', () => {
  const { verdict, growth = [], notChecked } = soakModel(modelOf(undefined), { growth: true });
  expect([verdict, notChecked]).toEqual(['ok', []]);
  expect([...new Set(growth.map(({ size }) => size))]).toEqual(flaws.map(([size]) => size));
});

test.each(flaws)('a flaw that grows with the %s shows in the cost %s', (size, cost) => {
  const result = soakModel(modelOf(size, only(size)), { growth: true });
  const summaries = result.failures.map(({ summary }) => summary).join();
  expect(summaries).toContain(`at 8 times the ${size}, ${cost} went from`);
  expect(reproducePart('soak', 'store', result)).toContain('--growth');
});

test('a timer that grows with the past outages shows in the cost timeout', () => {
  const { failures } = soakModel(modelOf('timer', only('past outages')), { growth: true });
  expect(failures.map(({ summary }) => summary).join()).toContain('timeout went from');
});

test('a rare phase that only the longer run meets is no growth', () => {
  const { failures, growth } = soakModel(modelOf('rare phase', only('past outages')), {
    growth: true,
  });
  expect(failures).toEqual([]);
  expect(growth?.map(({ cost }) => cost)).toEqual(expect.arrayContaining(['state', 'timeout']));
});

test('a stated exponent allows that growth', () => {
  const growth = { ...only('stored data'), 'stored data': { bytes: 1, why: 'copies are whole' } };
  expect(soakModel(modelOf('stored data', growth), { growth: true }).verdict).toBe('ok');
});

test('growth that exhausts the events of the large run does not pass', () => {
  const { verdict, shortfalls } = soakModel(modelOf('storm'), { growth: true });
  expect([verdict, shortfalls]).toEqual(['vacuous', [expect.stringContaining('the servers')]]);
});

test('a check that compares no size is vacuous', () => {
  const growth = { ...only('clients'), clients: { waived: 'there are two' } };
  expect(soakModel(modelOf(undefined, growth), { growth: true }).verdict).toBe('vacuous');
});
