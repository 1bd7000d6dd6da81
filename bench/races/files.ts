/** Races in packages that keep their data in files. The files exist only in the simulated hosts. */
import { createRequire } from 'node:module';
import { client, register, unique } from '../../concurrent/concurrent.ts';
import { load, type Race, sleep, type Untyped } from './race.ts';

/** An acknowledged `set` survives a restart, which comes long after the last call. */
const keyvFile: Race = {
  name: 'keyv-file',
  report: /an acknowledged set is lost/,
  async test() {
    const { KeyvFile } = await load('keyv-file');
    return {
      async create(env) {
        const host = await env.host<Untyped>('app', () => new KeyvFile({ filename: 'keyv.json' }));
        const acknowledged: number[] = [];
        return {
          async set(value: number) {
            await host.call((store) => store.set(`k${value}`, value));
            acknowledged.push(value);
          },
          async restart() {
            await sleep(10_000);
            host.inject('crash');
            await host.recover();
            for (const value of acknowledged) {
              const stored = await host.call((store) => store.get(`k${value}`));
              env.assert(stored === value, 'an acknowledged set is lost');
            }
          },
        };
      },
      calls: { set: { value: unique } },
      atEnd: ({ restart }) => restart(),
    };
  },
};

/** One key behaves as a register. */
const nodePersist: Race = {
  name: 'node-persist',
  report: /does not look like a valid storage file/,
  async test() {
    const { default: storage } = await load('node-persist');
    return {
      async create(env) {
        const host = await env.host<Untyped>('app', async () => {
          const store = storage.create({ dir: 'persisted', expiredInterval: 0 });
          await store.init();
          return store;
        });
        return {
          write: async (value: number) =>
            void (await host.call((store) => store.setItem('k', value))),
          read: () => host.call((store) => store.getItem('k')),
        };
      },
      calls: { write: { value: unique }, read: {} },
      object: register(),
    };
  },
};

/** A new instance of a package that keeps state in its modules, as each process would have. */
function loadAgain(name: string): Untyped {
  const require = createRequire(import.meta.url);
  for (const path of Object.keys(require.cache))
    if (path.includes(name)) delete require.cache[path];
  return require(name);
}

/**
 * One process at a time holds the lock, whose first holder has crashed. No time passes while it is
 * held.
 */
const lockfile: Race = {
  name: 'proper-lockfile',
  report: /two processes hold the lock/,
  async test() {
    const main = () => loadAgain('proper-lockfile');
    const acquire = ({ lock }: Untyped) => lock('job', { realpath: false });
    main();
    return {
      async create(env) {
        const diskOf = await env.host('first', main);
        const hosts = {
          c1: await env.host('a', main, { diskOf }),
          c2: await env.host('b', main, { diskOf }),
        };
        await diskOf.call(acquire);
        diskOf.inject('crash');
        await sleep(20_000);
        let holders = 0;
        async function use(library: Untyped): Promise<void> {
          const release: Untyped = await acquire(library);
          env.assert(++holders === 1, 'two processes hold the lock');
          await env.work();
          holders--;
          await release();
        }
        return { use: (caller: keyof typeof hosts) => hosts[caller].call(use) };
      },
      calls: { use: { caller: client } },
      refusals: /already being held|ENOENT/,
      clients: 2,
      callsMax: 1,
      earlyTimersMax: 0,
    };
  },
};

export const fileRaces: readonly Race[] = [keyvFile, nodePersist, lockfile];
