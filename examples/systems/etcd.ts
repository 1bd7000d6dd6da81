/**
 * A cluster of three etcd members. It needs etcd 3.4 or later (Debian: etcd-server), and uses its
 * JSON gateway, so no client library retries a write behind the recorder's back.
 *
 *     --set reads=serializable      members answer reads from their own state, which may be stale
 */
import { Agent, request } from 'node:http';
import { json } from 'node:stream/consumers';
import { defineSystem, type Site, type SystemInput } from 'lockstep';

const nodes = ['n1', 'n2', 'n3'];
const url = (port: number): string => `http://127.0.0.1:${port}`;

/**
 * The fields of etcd's replies that are used here. The gateway omits those that are false or empty.
 */
interface Reply {
  readonly header: { readonly member_id: string; readonly revision: string };
  readonly leader?: string;
  readonly kvs?: readonly { readonly value: string }[];
  readonly succeeded?: boolean;
  readonly ID?: string;
  readonly message?: string;
}

type Post = (path: string, body: object) => Promise<Reply>;

/** Without an agent, each request has its own connection. */
function poster(node: string, site: Site, agent: Agent | false = false): Post {
  return (path, body) =>
    new Promise((resolve, reject) => {
      const address = `${url(site.port(node, 'client'))}/v3/${path}`;
      request(address, { method: 'POST', agent }, (response) => {
        (json(response) as Promise<Reply>).then(
          (reply) =>
            response.statusCode === 200 ? resolve(reply) : reject(new Error(reply.message)),
          reject,
        );
      })
        .on('error', reject)
        .end(JSON.stringify(body));
    });
}

const bytes = (value: string | number): string => btoa(String(value));
const put = (key: string, value: string | number, lease?: string) => ({
  request_put: { key: bytes(key), value: bytes(value), lease },
});
const holds = (key: string, value: string | number) => ({
  key: bytes(key),
  target: 'VALUE',
  value: bytes(value),
});
const lock = bytes('lock');

/** The fencing token of a lock is the revision that created its key. */
const isHeldWith = (token = 0) => ({ key: lock, target: 'CREATE', create_revision: token });

async function invoke(post: Post, input: SystemInput, serializable: boolean): Promise<unknown> {
  const read = async (key: string): Promise<number | null> => {
    const { kvs } = await post('kv/range', { key: bytes(key), serializable });
    return kvs === undefined ? null : Number(atob(kvs[0]!.value));
  };
  const transact = async (compare: object[], action: object): Promise<boolean> =>
    (await post('kv/txn', { compare, success: [action] })).succeeded === true;
  switch (input.type) {
    case 'get':
      return read(input.key);
    case 'put':
      return post('kv/put', put(input.key, input.value).request_put);
    case 'cas':
      return transact([holds(input.key, input.from)], put(input.key, input.to));
    case 'acquire': {
      const { ID } = await post('lease/grant', { TTL: 1 });
      const reply = await post('kv/txn', {
        compare: [isHeldWith(0)],
        success: [put('lock', input.owner, ID)],
      });
      return reply.succeeded === true ? Number(reply.header.revision) : null;
    }
    case 'release':
      return transact([isHeldWith(input.token)], { request_delete_range: { key: lock } });
    case 'write':
      return transact([isHeldWith(input.token)], put('guarded', input.value));
    default:
      return read('guarded');
  }
}

export const system = defineSystem(({ reads = 'linearizable' }) => {
  if (reads !== 'linearizable' && reads !== 'serializable')
    throw new Error('reads is linearizable or serializable');
  return {
    nodes,
    workloads: ['register', 'cas-register', 'fencing-lock'],
    ports: ['client', 'peer'],
    // A member listens on its own peer port, and advertises the relay, so that partitions apply.
    start: (node, site) => [
      'etcd',
      `--name=${node}`,
      '--data-dir=data',
      '--heartbeat-interval=50',
      '--election-timeout=500',
      `--listen-client-urls=${url(site.port(node, 'client'))}`,
      `--advertise-client-urls=${url(site.port(node, 'client'))}`,
      `--listen-peer-urls=${url(site.port(node, 'peer'))}`,
      `--initial-advertise-peer-urls=${url(site.relay(node, 'peer'))}`,
      `--initial-cluster=${nodes.map((each) => `${each}=${url(site.relay(each, 'peer'))}`).join()}`,
    ],
    ready: (site) =>
      Promise.all(nodes.map((node) => poster(node, site)('kv/range', { key: lock }))),
    leader: (site) =>
      Promise.any(
        nodes.map(async (node) => {
          const { header, leader } = await poster(node, site)('maintenance/status', {});
          if (header.member_id !== leader) throw new Error('not the leader');
          return node;
        }),
      ),
    async connect(node, site) {
      const agent = new Agent({ keepAlive: true });
      const post = poster(node, site, agent);
      await post('maintenance/status', {});
      return {
        invoke: (input) => invoke(post, input, reads === 'serializable'),
        close: () => agent.destroy(),
      };
    },
    // "request timed out" and "leader changed" are not definite: the proposal may still commit.
    isDefinite: ({ code, message }) => code === 'ECONNREFUSED' || /too many requests/.test(message),
  };
});
