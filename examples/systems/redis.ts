/**
 * A Redis primary, a replica and three sentinels. It needs redis-server and the npm package
 * `@redis/client`. Replication is asynchronous, so a failover loses acknowledged writes. Locks have
 * a lease of 200 ms.
 *
 *     --set fence=off      the store that the fencing lock protects accepts any token
 *     --set downAfter=5000 the milliseconds of silence after which sentinels replace the primary
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createClient } from '@redis/client';
import { defineSystem, type Site, type SystemInput } from 'lockstep';

const servers = ['r1', 'r2'];
const sentinels = ['s1', 's2', 's3'];

type Send = (...words: (string | number)[]) => Promise<unknown>;

/** The client neither reconnects nor queues commands, so each is sent at most once. */
async function open(port: number): Promise<{ readonly send: Send; close(): void }> {
  const socket = { host: '127.0.0.1', port, reconnectStrategy: false } as const;
  const client = createClient({ RESP: 2, socket, disableOfflineQueue: true });
  await client.on('error', () => {}).connect();
  return {
    send: (...words) => client.sendCommand(words.map(String)),
    close: () => client.isOpen && client.destroy(),
  };
}

async function ask(port: number, ...words: string[]): Promise<unknown> {
  const { send, close } = await open(port);
  return send(...words).finally(close);
}

async function primary(site: Site, sentinel = 's1'): Promise<string> {
  const [, port] = (await ask(
    site.port(sentinel),
    'SENTINEL',
    'GET-MASTER-ADDR-BY-NAME',
    'main',
  )) as string[];
  return servers.find((node) => [site.relay(node), site.port(node)].includes(Number(port)))!;
}

/** Nodes name each other by their relays. */
function configuration(node: string, site: Site, downAfter: string): readonly string[] {
  if (sentinels.includes(node))
    return [
      `sentinel monitor main 127.0.0.1 ${site.relay('r1')} 2`,
      `sentinel known-replica main 127.0.0.1 ${site.relay('r2')}`,
      `sentinel down-after-milliseconds main ${downAfter}`,
      'sentinel failover-timeout main 3000',
    ];
  return [
    'appendonly yes',
    'save ""',
    'repl-diskless-sync-delay 0',
    `replica-announce-port ${site.relay(node)}`,
    node === 'r1' ? '' : `replicaof 127.0.0.1 ${site.relay('r1')}`,
  ];
}

const scripts = {
  acquire:
    "return redis.call('SET', 'lock', ARGV[1], 'NX', 'PX', 200) and redis.call('INCR', 'token')",
  release: "return redis.call('GET', 'lock') == ARGV[1] and redis.call('DEL', 'lock')",
  write: `if ARGV[3] == 'on' and tonumber(ARGV[1]) < tonumber(redis.call('GET', 'seen') or 0) then return 0 end
    redis.call('MSET', 'seen', ARGV[1], 'value', ARGV[2]) return 1`,
};

const numberOf = (reply: unknown): number | null => (reply === null ? null : Number(reply));

async function invoke(
  send: Send,
  input: SystemInput,
  workload: string,
  fence: string,
): Promise<unknown> {
  switch (input.type) {
    case 'get':
      return numberOf(await send('GET', input.key));
    case 'put':
      return send('SET', input.key, input.value);
    case 'add':
      return workload === 'set'
        ? send('SADD', 'set', input.value!)
        : send('INCRBY', 'value', input.amount!);
    case 'members':
      return ((await send('SMEMBERS', 'set')) as string[]).map(Number);
    case 'read':
      return numberOf(await send('GET', 'value')) ?? (workload === 'counter' ? 0 : null);
    case 'enqueue':
      return send('LPUSH', 'queue', input.value);
    case 'dequeue':
      return numberOf(await send('RPOP', 'queue'));
    case 'acquire': {
      const token = await send('EVAL', scripts.acquire, 0, input.owner);
      return workload === 'lock' ? token !== null : token;
    }
    case 'release':
      return (await send('EVAL', scripts.release, 0, input.owner)) === 1;
    case 'write':
      return (await send('EVAL', scripts.write, 0, input.token, input.value, fence)) === 1;
    default:
      return send('INCR', 'id');
  }
}

// With a much shorter `downAfter`, a busy machine fails over without any fault.
export const system = defineSystem(({ fence = 'on', downAfter = '1500', workload }) => {
  if (fence !== 'on' && fence !== 'off') throw new Error('fence is on or off');
  return {
    nodes: [...servers, ...sentinels],
    workloads: ['register', 'set', 'counter', 'queue', 'lock', 'fencing-lock', 'unique-ids'],
    entries: sentinels,
    targets: servers,
    faultMillis: 6000,
    prepare(node, site) {
      const lines = [
        'bind 127.0.0.1',
        `port ${site.port(node)}`,
        ...configuration(node, site, downAfter),
      ];
      writeFileSync(join(site.folder(node), 'redis.conf'), `${lines.join('\n')}\n`);
    },
    start: (node) => [
      'redis-server',
      './redis.conf',
      ...(sentinels.includes(node) ? ['--sentinel'] : []),
    ],
    async ready(site) {
      const reports = await Promise.all(
        sentinels.map((node) => ask(site.port(node), 'INFO', 'sentinel')),
      );
      const replica = String(await ask(site.port('r2'), 'INFO', 'replication'));
      return (
        replica.includes('master_link_status:up') &&
        reports.every((report) => String(report).includes('slaves=1,sentinels=3'))
      );
    },
    leader: primary,
    async connect(sentinel, site) {
      const { send, close } = await open(site.port(await primary(site, sentinel)));
      return { invoke: (input) => invoke(send, input, workload, fence), close };
    },
    // Redis gives these errors before it runs the command.
    isDefinite: ({ message }) => /^(READONLY|LOADING|MASTERDOWN|NOREPLICAS)\b/.test(message),
  };
});
