/** Races in packages whose servers and storage are replaced by wrapped stand-ins. */
import type { Env } from '../../concurrent/concurrent.ts';
import { load, type Race, sleep } from './race.ts';

/**
 * One Redis key with an expiry, behind the three scripts of redlock. The owner is their fourth
 * argument.
 */
function lockServer(env: Env, name: string): object {
  let lease: { readonly owner: string; readonly until: number } | undefined;
  const script =
    (isHeld: boolean) =>
    (_count: number, _key: string, _db: number, owner: string, ttl = 0): number => {
      const holder = lease !== undefined && Date.now() < lease.until ? lease.owner : undefined;
      if (holder !== (isHeld ? owner : undefined)) return 0;
      lease = { owner, until: Date.now() + ttl };
      return 1;
    };
  return env.wrap(name, {
    acquireLock: script(false),
    extendLock: script(true),
    releaseLock: script(true),
  });
}

/** Two routines never run at once, unless one was told to stop. */
const redlock: Race = {
  name: 'redlock',
  report: /two routines run, and neither was aborted/,
  async test() {
    const { Redlock } = await load('@sesamecare-oss/redlock');
    return {
      create(env) {
        const servers = ['r1', 'r2', 'r3'].map((name) => lockServer(env, name));
        const running = new Set<AbortSignal>();
        async function routine(signal: AbortSignal): Promise<void> {
          const isAlone = signal.aborted || [...running].every(({ aborted }) => aborted);
          env.assert(isAlone, 'two routines run, and neither was aborted');
          running.add(signal);
          await sleep(100);
          running.delete(signal);
        }
        const settings = { retryCount: 3, retryDelay: 600 };
        return { use: () => new Redlock(servers, settings).using(['job'], 1000, routine) };
      },
      calls: { use: {} },
      refusals: /quorum/,
    };
  },
};

/** Issues tokens until the user logs out. */
function authServer(): (path: string) => Response {
  let issued = 0;
  let isRevoked = false;
  return (path) => {
    isRevoked ||= path === '/logout';
    if (path === '/logout') return new Response(null, { status: 204 });
    if (isRevoked) return Response.json({ msg: 'revoked' }, { status: 400 });
    const tokens = { access_token: `a${++issued}`, refresh_token: `r${issued}` };
    return Response.json({ ...tokens, expires_in: 3600, user: { id: 'u' } });
  };
}

/** No session is stored once `signOut` has succeeded. */
const supabase: Race = {
  name: 'supabase',
  report: /a session is stored after signOut/,
  async test() {
    const { GoTrueClient } = await load('@supabase/auth-js');
    return {
      async create(env) {
        const items = new Map<string, string>();
        const storage = {
          getItem: (key: string) => items.get(key) ?? null,
          setItem: (key: string, text: string) => void items.set(key, text),
          removeItem: (key: string) => void items.delete(key),
        };
        const post = env.wrap('POST', authServer());
        const auth = new GoTrueClient({
          url: 'http://auth.invalid',
          fetch: (url: string) => post(new URL(url).pathname),
          storage: env.wrap('storage', storage, { ordered: true }),
          storageKey: 'session',
          autoRefreshToken: false,
        });
        await auth.signInWithPassword({ email: 'user@example.test', password: 'unused' });
        let hasSignedOut = false;
        return {
          refresh: async () => void (await auth.refreshSession()),
          async signOut() {
            if (!(await auth.signOut()).error) hasSignedOut = true;
          },
          isRestored: () => hasSignedOut && items.has('session'),
        };
      },
      calls: { refresh: {}, signOut: {} },
      atEnd: ({ isRestored }, env) =>
        env.assert(!isRestored(), 'a session is stored after signOut'),
    };
  },
};

/**
 * A read that starts after `delete` has returned finds nothing. At first, only the second tier has
 * the entry.
 */
const cacheable: Race = {
  name: 'cacheable',
  report: /a deleted entry is read/,
  async test() {
    const { Cacheable, Keyv } = await load('cacheable');
    return {
      async create(env) {
        const rows = new Map<string, string>();
        const tier = {
          get: (key: string) => rows.get(key),
          set: (key: string, text: string) => void rows.set(key, text),
          delete: (key: string) => rows.delete(key),
          clear: () => rows.clear(),
        };
        const store = env.wrap('tier2', tier, { ordered: true });
        const cache = new Cacheable({ secondary: new Keyv({ store }) });
        await cache.secondary.set('x', 'old');
        let isDeleted = false;
        return {
          async get() {
            const wasDeleted = isDeleted;
            const value = await cache.get('x');
            env.assert(!wasDeleted || value === undefined, 'a deleted entry is read');
          },
          async delete() {
            await cache.delete('x');
            isDeleted = true;
          },
        };
      },
      calls: { get: {}, delete: {} },
    };
  },
};

export const standInRaces: readonly Race[] = [redlock, supabase, cacheable];
