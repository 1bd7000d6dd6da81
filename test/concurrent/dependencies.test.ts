/**
 * Whatever shape a dependency has, a race through it is found, or the verdict says what was not
 * scheduled.
 */
import { Readable } from 'node:stream';
import { describe, expect, test } from 'vitest';
import { type Env, register, unique } from '../../concurrent/concurrent.ts';
import { check, summary } from './support.ts';

class Seats {
  taken = 0;
  async count() {
    return this.taken;
  }
  async store(taken: number) {
    this.taken = taken;
  }
  async take() {
    return ++this.taken;
  }
}

type Book = (seats: Seats) => Promise<number>;

const racily: Book = async (seats) => {
  const seat = (await seats.count()) + 1;
  await seats.store(seat);
  return seat;
};
const atomically: Book = (seats) => seats.take();

type Shape = (env: Env, seats: Seats, book: Book) => () => Promise<unknown>;

async function verdictOn(shape: Shape, book: Book): Promise<string> {
  const result = await check({
    create: (env) => ({ take: shape(env, new Seats(), book) }),
    calls: { take: {} },
    object: class {
      taken = 0;
      take = () => ++this.taken;
    },
    microtasks: false,
    shrink: false,
    runs: 20,
  });
  return summary(result);
}

const scheduled: Readonly<Record<string, Shape>> = {
  'a nested object': (env, seats, book) => {
    const db = env.wrap('db', { hall: Object.freeze({ seats }) });
    return () => book(db.hall.seats);
  },
  'a returned object': (env, seats, book) => {
    const connect = env.wrap('connect', () => seats);
    return async () => book(await connect());
  },
  'a returned object that the test wraps too': (env, seats, book) => {
    const connect = env.wrap('connect', () => seats);
    return async () => book(env.wrap('seats', await connect()));
  },
  'a returned object with wrapped methods': (env, seats, book) => {
    const { count, store, take } = env.wrap('seats', seats);
    const connect = env.wrap('connect', () => ({ count, store, take, taken: 0 }));
    return async () => book(await connect());
  },
  'a returned function that is not declared async': (env, seats, book) => {
    const { store, take } = env.wrap('seats', seats);
    const prepare = env.wrap('count', () => () => seats.count());
    return async () => book({ count: await prepare(), store, take, taken: 0 });
  },
  "a transaction's callback": (env, seats, book) => {
    const db = env.wrap('db', { transaction: (body: Book) => body(seats) });
    return () => db.transaction(book);
  },
};

describe.each(Object.entries(scheduled))('through %s', (_, shape) => {
  test('a lost update is found, and an atomic update passes', async () => {
    expect(await verdictOn(shape, racily)).toMatch(/^\[violation].*count\(\)/s);
    expect(await verdictOn(shape, atomically)).toBe('[ok]');
  });
});

const unscheduled: readonly (readonly [string, RegExp, Shape])[] = [
  [
    "a real client's transaction",
    /db\.transaction is given a callback/,
    (env, seats) => {
      const transaction = ({ body }: { body: Book }) => body(seats);
      const db = env.wrap('db', { transaction }, { real: true });
      return () => db.transaction({ body: atomically });
    },
  ],
  [
    "a callback in Node's style",
    /take calls a callback/,
    (env, seats) => {
      const take = env.wrap('take', (done: (seat: number) => void) => done(++seats.taken));
      return () => new Promise((resolve) => take(resolve));
    },
  ],
  [
    'a nested method that is synchronous',
    /db\.seats\.take is not scheduled/,
    (env, seats) => {
      const db = env.wrap('db', { seats: { take: () => ++seats.taken } });
      return async () => db.seats.take();
    },
  ],
  [
    'a builder',
    /dependencies\.test\.ts:\d+ takes the result of table without await and asks it for take/,
    (env, seats) => {
      const table = env.wrap('table', () => seats);
      return () => table().take();
    },
  ],
  [
    'a builder whose TypeError the code catches',
    /asks it for take/,
    (env, seats) => {
      const table = env.wrap('table', () => seats);
      return () => (async () => table().take())().catch(() => 0);
    },
  ],
  [
    'an async iterator',
    /result of scan without await and iterates over it/,
    (env, seats) => {
      const scan = env.wrap('scan', async function* () {
        yield seats.take();
      });
      return async () => {
        for await (const seat of scan()) return seat;
        return 0;
      };
    },
  ],
  [
    'a stream',
    /open\(\) is a stream or an async iterator/,
    (env, seats) => {
      const open = env.wrap('open', async () => Readable.from([++seats.taken]));
      return async () => (await (await open()).toArray())[0];
    },
  ],
];

test.each(unscheduled)('%s is unknown', async (_, reason, shape) => {
  const verdict = await verdictOn(shape, atomically);
  expect(verdict).toMatch(/^\[unknown]/);
  expect(verdict).toMatch(reason);
});

test('a forgotten await is still blamed on the code', async () => {
  const shape: Shape = (env, seats) => {
    const connect = env.wrap('connect', async () => seats);
    return () => (connect() as unknown as Seats).take();
  };
  expect(await verdictOn(shape, atomically)).toMatch(/^\[violation].*take is not a function/s);
});

test("data, and the code's own objects, come back as themselves", async () => {
  const values = [new Date(0), new Map(), new URL('file:///a'), new Seats(), async () => {}];
  const result = await check({
    create(env) {
      const echo = env.wrap('echo', async (value: unknown) => value);
      const load = env.wrap('load', async (at: number) => values[at]);
      return {
        async act() {
          for (const at of [0, 1, 2]) env.assert((await load(at)) === values[at], 'loaded');
          for (const value of values) env.assert((await echo(value)) === value, 'echoed');
        },
      };
    },
    calls: { act: {} },
    runs: 5,
  });
  expect(summary(result)).toBe('[ok]');
});

class Connection {
  row = 0;
  load() {
    return Promise.resolve(this.row);
  }
  save(value: number) {
    this.row = value;
    return Promise.resolve();
  }
}

test('the methods of a returned object are scheduled if they return promises', async () => {
  async function create(env: Env) {
    const db = await env.wrap('connect', async () => new Connection())();
    let entry: number | undefined;
    const write = async (value: number): Promise<void> => {
      await db.save(value);
      entry = undefined;
    };
    return { write, read: async () => (entry ??= await db.load()) };
  }
  const calls = { read: {}, write: { value: unique } };
  const result = await check({ create, calls, object: register(0), runs: 300, microtasks: false });
  expect(summary(result)).toMatch(/^\[violation].*connect\(\)\.load\(\)/s);
});
