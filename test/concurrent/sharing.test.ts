/**
 * Where hosts share memory or a disk in a way that could hide a race, the verdict is not `ok`.
 * Correct sharing passes.
 */
import fs from 'node:fs';
import net from 'node:net';
import { Mutex } from 'async-mutex-0.2.6';
import { describe, expect, test } from 'vitest';
import { client, type Env } from '../../concurrent/concurrent.ts';
import { check, sleep, summary } from './support.ts';

type Act = (name: string) => unknown;

/** Each of two clients acts in its own host. */
async function inTwoHosts(open: (env: Env) => Act | Promise<Act>): Promise<string> {
  async function create(env: Env) {
    const a = await env.host('a', () => fs.writeFileSync('n', '0'));
    const b = await env.host('b', () => {}, { diskOf: a });
    const act = await open(env);
    return {
      act: (name: string) => env.work().then(() => (name === 'c1' ? a : b).call(() => act(name))),
    };
  }
  return summary(
    await check({
      create,
      calls: { act: { client } },
      clients: 2,
      callsMax: 1,
      runs: 25,
      shrink: false,
    }),
  );
}

function ownLock(): { take(): Promise<void>; give(): Promise<void> } {
  const queue: (() => void)[] = [];
  return {
    take: () => new Promise((resolve) => queue.push(resolve) === 1 && resolve()),
    give: async () => queue.shift() && queue[0]?.(),
  };
}

const under = (lock: ReturnType<typeof ownLock>, body: () => unknown) => () =>
  lock
    .take()
    .then(body)
    .then(() => lock.give());

describe('memory', () => {
  test.each(
    Object.entries<(env: Env) => Act | Promise<Act>>({
      "a package's mutex"(env) {
        const mutex = new Mutex();
        return () => mutex.runExclusive(() => env.work());
      },
      "a mutex in the test's file": (env) => under(ownLock(), () => env.work()),
      'a chain of promises'(env) {
        let last = Promise.resolve();
        return () => (last = last.then(() => env.work()));
      },
      async 'a connection'(env) {
        await env.host('server', () => net.createServer().listen(80));
        let socket: net.Socket;
        return () => {
          socket ??= net.connect(80, 'server');
          socket.write('x');
        };
      },
    }),
  )('%s that hosts share gives unknown', async (_, open) => {
    expect(await inTwoHosts(open)).toMatch(/^\[unknown] The host [ab] .*from a file/s);
  });

  let loading: Promise<void> | undefined;
  test.each(
    Object.entries<(env: Env) => Act | Promise<Act>>({
      'a wrapped lock': (env) => under(env.wrap('lock', ownLock()), () => env.work()),
      'a gate that create has made'(env) {
        let open: () => void;
        const gate = Promise.race([sleep(50), new Promise<void>((resolve) => (open = resolve))]);
        return (name) => (name === 'c1' ? gate.then(() => env.work()) : open());
      },
      async "the test's wait for a delivery"(env) {
        const waiting: (() => void)[] = [];
        await env.host('server', () => net.createServer(() => waiting.shift()!()).listen(80));
        return () =>
          new Promise<void>((resolve) => [waiting.push(resolve), net.connect(80, 'server')]);
      },
      async 'a call into another host'(env) {
        const other = await env.host('other', () => {});
        return () => other.call(() => env.work()).then(() => env.work());
      },
      async "a library's first use"(env) {
        const other = await env.host('other', () => {});
        const load = () => (loading ??= Promise.resolve().then());
        return () => Promise.all([load(), other.call(load)]).then(() => env.work());
      },
    }),
  )('%s passes', async (_, open) => {
    expect(await inTwoHosts(open)).toBe('[ok]');
  });
});

describe('synchronous functions on one disk', () => {
  const load = () => Number(fs.existsSync('n') && fs.readFileSync('n', 'utf8'));
  const add = () => fs.writeFileSync('n', `${load() + 1}`);
  function replace(name: string, value: number): void {
    fs.writeFileSync(name, `${value}`);
    fs.renameSync(name, 'n');
  }
  function locked<T>(body: () => T): T {
    fs.writeFileSync('lock', '', { flag: 'wx' });
    const result = body();
    fs.rmSync('lock');
    return result;
  }
  function store(name: string): void {
    fs.mkdirSync('d/e', { recursive: true });
    fs.writeFileSync(`d/e/${name}`, '');
  }

  test.each(
    Object.entries<Act>({
      'a read and a write': add,
      'a read and a write in timers': () => sleep(100).then(add),
      'a read and a rename': (name) => replace(name, load() + 1),
      'a check and a creation': () => fs.existsSync('d') || fs.mkdirSync('d'),
      'a check and a removal': () => fs.existsSync('n') && fs.unlinkSync('n'),
      'a write beside a reader': (name) => (name === 'c1' ? add() : fs.promises.readFile('n')),
      'a copy beside a reader': (name) =>
        name === 'c1' ? [fs.writeFileSync(name, '1'), fs.copyFileSync(name, 'n')] : load(),
      'a write in a folder that is removed': (name) =>
        name === 'c1' ? store(name) : fs.rmSync('d', { recursive: true, force: true }),
      'a folder that is moved beside a reader': (name) =>
        name === 'c1' ? [store(name), fs.renameSync('d', 'old')] : fs.existsSync('d/e/c1'),
      'a creation and a recursive listing': (name) => [
        store(name),
        fs.readdirSync('d', { recursive: true }),
      ],
      'a lock that is released between a read and a write'(name) {
        const value = locked(load);
        locked(() => replace(name, value + 1));
      },
      'a line in two appends': (name) => [name, '\n'].map((part) => fs.appendFileSync('n', part)),
    }),
  )('%s gives unknown', async (_, act) => {
    expect(await inTwoHosts(() => act)).toMatch(
      /^\[unknown].*between two synchronous calls of [ab], \w+ at sharing/,
    );
  });

  test.each(
    Object.entries<(env: Env) => Act>({
      reading: () => load,
      'a file for each host': () => (name) => fs.writeFileSync(name, `${load()}`),
      'a log': () => () => ['one\n', 'two\n'].map((line) => fs.appendFileSync('log', line)),
      'a folder on demand': () => () =>
        fs.existsSync('d') || fs.mkdirSync('d', { recursive: true }),
      'a rename beside a reader': () => (name) =>
        name === 'c1' ? replace(name, load() + 1) : load(),
      'a lock file': () => () => locked(add),
      'a lock that is taken again for another file': () => (name) => [
        locked(add),
        locked(() => store(name)),
      ],
      'files in a common folder': () => store,
      'a lock on a server': (env) => under(env.wrap('lock', ownLock()), add),
    }),
  )('%s passes', async (_, open) => {
    expect(await inTwoHosts(open)).toBe('[ok]');
  });
});
