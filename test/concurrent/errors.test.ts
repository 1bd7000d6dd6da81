/** An error is a result: a fault excuses it only for a while, and a refusal must be due. */
import http from 'node:http';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Env } from '../../concurrent/concurrent.ts';
import { check, sleep, summary } from './support.ts';

const faults = ['error before effect'] as const;

/** Loads its settings once. After a failure it tries again when `retryMillis` have passed. */
const settings = (retryMillis: number) => (env: Env) => {
  const load = env.wrap('load', async () => 'on', { faults });
  let loading: Promise<string> | undefined;
  let failedAt = Infinity;
  const read = (): Promise<string> => {
    if (Date.now() - failedAt >= retryMillis) [loading, failedAt] = [undefined, Infinity];
    loading ??= load().catch((error) => {
      failedAt = Date.now();
      throw error;
    });
    return loading;
  };
  return { read };
};

describe('after the faults have ended', () => {
  const calls = { read: {} };

  test('a lasting failure is a violation, and replays', async () => {
    const options = { create: settings(Infinity), calls };
    const { story, token = '' } = await check(options);
    expect(story).toMatch(/FAULT.*No recovery.*injected error.*indeterminate/s);
    expect((await check({ ...options, replay: token })).story).toBe(story);
  });

  test('one that ends within an hour is none', async () => {
    const options = { create: settings(3_600_000), calls, recoveryMillis: 1000 };
    expect(summary(await check(options))).toBe('[ok]');
  });

  test.each([
    [Infinity, /^\[violation].*No recovery/s],
    [1000, /^\[ok]/],
  ])('what atEnd closes is not blamed on a failure of %d ms', async (millis, report) => {
    function create(env: Env) {
      const { read } = settings(millis)(env);
      let last: Promise<unknown> | undefined;
      const subject = {
        isClosed: false,
        read() {
          if (!subject.isClosed) last = read();
          return last;
        },
      };
      return subject;
    }
    const atEnd = (subject: object) => void Object.assign(subject, { isClosed: true });
    const options = { create, calls, atEnd };
    expect(summary(await check(options))).toMatch(report);
  });

  test('the line that the report prints allows it', async () => {
    const options = { create: settings(Infinity), calls };
    const [, pattern = ''] = /^indeterminate: \/(.+)\/$/m.exec(summary(await check(options))) ?? [];
    expect(pattern).toContain('injected error');
    expect(summary(await check({ ...options, indeterminate: new RegExp(pattern) }))).toBe('[ok]');
  });

  test.each([
    [false, /^\[violation].*No recovery.*busy/s],
    [true, /^\[ok]/],
  ])('a lock must not stay busy (released: %s)', async (isReleased, report) => {
    const create = (env: Env) => {
      const job = env.wrap('job', async () => {}, { faults });
      let isBusy = false;
      const release = (): void => {
        isBusy = false;
      };
      const run = async (): Promise<void> => {
        if (isBusy) throw new Error('busy');
        isBusy = true;
        await (isReleased ? job().finally(release) : job().then(release));
      };
      return { run };
    };
    const options = { create, calls: { run: {} }, refusals: /busy/, runs: 200 };
    expect(summary(await check(options))).toMatch(report);
  });

  test('a refusal may last because a deposit failed', async () => {
    const create = (env: Env) => {
      let balance = 0;
      const deposit = env.wrap('deposit', async () => void balance++, { faults });
      const withdraw = async (): Promise<void> => {
        if (balance === 0) throw new Error('not covered');
        balance--;
      };
      return { deposit, withdraw };
    };
    const calls = { deposit: {}, withdraw: {} };
    const options = { create, calls, refusals: /covered/, recoveryMillis: 1000, runs: 200 };
    expect(summary(await check(options))).toBe('[ok]');
  });
});

test.each([
  [true, /^\[violation].*No recovery: after the delays.*timed out/s],
  [false, /^\[ok]/],
])('a timeout must not outlast its delay (cached: %s)', async (isCached, report) => {
  async function create(env: Env) {
    await env.host('api', () => http.createServer((_, response) => response.end()).listen(80));
    const giveUp = () => sleep(2000).then(() => Promise.reject(new Error('connect timed out')));
    let connection: Promise<unknown> | undefined;
    async function use(): Promise<void> {
      if (!isCached || !connection) connection = Promise.race([fetch('http://api/'), giveUp()]);
      await connection;
    }
    return { use };
  }
  const options = { create, calls: { use: {} }, clients: 2, runs: 40, shrink: false };
  expect(summary(await check(options))).toMatch(report);
});

describe("an error that reaches a host's handler", () => {
  const logging = (fail: (env: Env) => () => Promise<unknown>) => ({
    async create(env: Env) {
      const audit = fail(env);
      const host = await env.host('api', () => process.on('unhandledRejection', () => {}));
      return { act: () => host.call(() => void audit()).then(() => env.work()) };
    },
    calls: { act: {} },
  });

  test('is a violation without a fault, unless the test expects it', async () => {
    const options = logging(() => () => Promise.reject(new Error('job 17 (mail) failed')));
    const report = summary(await check(options));
    expect(report).toMatch(/^\[violation].*unhandledRejection handler of api/s);
    const indeterminate = /Error: job .+ \(mail\) failed/;
    expect(report).toContain(`indeterminate: ${indeterminate}`);
    expect(summary(await check({ ...options, indeterminate }))).toBe('[ok]');
  });

  test('is allowed after a fault, unless it is a programming error', async () => {
    const saving = (env: Env) => env.wrap('save', async () => {}, { faults });
    const { remarks } = await check(logging(saving));
    expect(remarks?.join()).toMatch(/handler of api.*after a fault.*Catch it.*indeterminate/);
    const mistaken = (env: Env) => {
      const save = saving(env);
      return () => save().catch((error) => error.details.length);
    };
    expect(summary(await check(logging(mistaken)))).toMatch(/^\[violation].*TypeError/s);
  });
});

class Seats {
  free = 3;
  book(count: number): boolean {
    if (count > this.free) throw new Error(`only ${this.free} are free`);
    this.free -= count;
    return true;
  }
}

/** `undoes`: it takes the seats first, and returns them if there were too few. */
const seats = (way: 'undoes' | 'checks' | 'sheds') => (env: Env) => {
  const row = new Seats();
  const db = env.wrap('db', {
    add: async (count: number) => (row.free += count),
    book: async (count: number) => row.book(count),
  });
  let open = 0;
  const book = async (count: number): Promise<boolean> => {
    if (way === 'sheds' && open > 0) throw new Error('too many bookings are open');
    open++;
    if (way !== 'undoes') return db.book(count).finally(() => open--);
    if ((await db.add(-count)) >= 0) return true;
    throw new Error(`only ${Math.abs(await db.add(count))} are free`);
  };
  return { book };
};

describe.each([Seats, 'serial'])('a refusal under %s', (object) => {
  const options = {
    calls: { book: { count: fc.constantFrom(1, 9) } },
    refusals: /free|open/,
    object,
  };

  test('must be due where it occurs', async () => {
    expect((await check({ ...options, create: seats('undoes') })).verdict).toBe('violation');
    expect(summary(await check({ ...options, create: seats('checks') }))).toBe('[ok]');
  });

  test('only has to have no effect if the object never gives it', async () => {
    const { verdict, remarks } = await check({ ...options, create: seats('sheds') });
    expect(verdict).toBe('ok');
    // No class can refuse a call because another is open, so there is nothing to advise.
    const isNamed = /failed with "too many bookings are open".*a conflict/.test(String(remarks));
    expect(isNamed).toBe(object === 'serial');
  });
});

test('a refusal must be due even if no run reaches the limit of the class', async () => {
  const object = class extends Seats {
    override free = 100;
  };
  const create = (env: Env) => {
    let isHeld = false;
    async function book(): Promise<boolean> {
      if (isHeld) throw new Error('only 0 are free');
      isHeld = true;
      await env.work();
      isHeld = false;
      return true;
    }
    return { book };
  };
  const calls = { book: { count: fc.constant(1) } };
  const result = await check({ create, calls, refusals: /free/, object, atEnd: () => true });
  expect(result.kind).toBe('not linearizable');
});

/** Code whose `pay` throws this message while another call is running. */
const refusingOverlaps = (message: string) => (env: Env) => {
  let isHeld = false;
  async function pay(): Promise<void> {
    if (isHeld) throw new Error(message);
    isHeld = true;
    await env.work();
    isHeld = false;
  }
  return { pay };
};

class Rich {
  balance = 1_000_000;
  pay(): void {
    if (this.balance === 0) throw new Error(`a balance of ${this.balance} is too low`);
    this.balance--;
  }
}

class Expiring {
  end = Date.now() + 3_600_000;
  error = new Error('a balance of 0 is too low');
  pay(): void {
    if (Date.now() > this.end) throw this.error;
  }
}

test.each([
  ['many calls', Rich],
  ['an hour', Expiring],
])('an overlap excuses no error that the class throws only after %s', async (_, object) => {
  const create = refusingOverlaps('a balance of 0 is too low');
  const options = { create, calls: { pay: {} }, refusals: /too low/, atEnd: () => true };
  expect((await check({ ...options, object })).kind).toBe('not linearizable');
});

test("a template in the class's error does not stand for other words", async () => {
  const create = refusingOverlaps('cannot pay: busy');
  const object = class {
    obstacle = '';
    pay(): void {
      if (this.obstacle) throw new Error(`cannot pay: ${this.obstacle}`);
    }
  };
  const options = { create, calls: { pay: {} }, refusals: /cannot pay/, atEnd: () => true };
  expect((await check({ ...options, object })).verdict).toBe('ok');
});

test('an ok names a refusal that needs no other call, if the class never gives it', async () => {
  const object = class {
    book = () => true;
  };
  const calls = { book: { count: fc.constant(2) } };
  const options = { create: seats('checks'), calls, refusals: /free/, object, atEnd: () => true };
  expect((await check(options)).remarks?.join()).toMatch(/are free.*let object throw/);
});

test('a method that is always refused is vacuous, unless the class refuses it too', async () => {
  const calls = { book: { count: fc.constant(9) }, wait: {} };
  const create = (env: Env) => ({ ...seats('checks')(env), wait: () => env.work() });
  const options = { create, calls, refusals: /free/, atEnd: () => true };
  expect(summary(await check(options))).toMatch(
    /^\[vacuous] book was refused, and never succeeded/,
  );
  const object = class extends Seats {
    wait(): void {}
  };
  expect(summary(await check({ ...options, object }))).toBe('[ok]');
});

describe('an HTTP status', () => {
  const counting = (result: (response: Response) => unknown) => async (env: Env) => {
    let count = 0;
    const increase = env.wrap('increase', async () => ++count);
    const handle: http.RequestListener = async (_, response) => {
      const value = await Promise.race([increase(), sleep(30_000)]);
      response.writeHead(value ? 200 : 408).end(String(value));
    };
    await env.host('api', () => http.createServer(handle).listen(80));
    return { hit: () => fetch('http://api/').then(result) };
  };
  const options = { calls: { hit: {} }, clients: 2, callsMax: 1, runs: 30, shrink: false };

  test('of a timeout after a delay is indeterminate', async () => {
    const statuses = new Set();
    const create = counting((response) => statuses.add(response.status) && response.text());
    const result = await check({ ...options, create, object: 'serial' });
    expect(summary(result)).toBe('[ok]');
    expect(statuses).toContain(408);
  });

  test('excuses no result that hides it', async () => {
    const object = class {
      count = 0;
      hit = () => ++this.count;
    };
    const create = counting(async (response) => (response.ok ? response.json() : 0));
    expect((await check({ ...options, create, object })).kind).toBe('not linearizable');
  });

  test('is no data to compare while it is inside a Response', async () => {
    const result = await check({ ...options, create: counting((same) => same), object: 'serial' });
    expect(summary(result)).toMatch(/^\[vacuous].*returns a Response/s);
  });
});
