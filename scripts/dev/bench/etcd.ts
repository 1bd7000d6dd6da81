/**
 * A three-server etcd cluster, each server with its own ports and folder, and clients that use its
 * JSON API over HTTP.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { pause } from '../../test-drive/load.ts';
import type { Store } from './measured-store.ts';

const timeoutMillis = 1_000;

/** Ports that were free a moment ago. */
async function freePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

export async function startEtcd(folder: string): Promise<Store> {
  const ports = await freePorts(6);
  const address = (index: number): string => `http://127.0.0.1:${ports[index]}`;
  const peers = [0, 1, 2].map((server) => `e${server}=${address(server + 3)}`).join();
  const start = (server: number): ChildProcess => {
    const data = join(folder, `e${server}`);
    mkdirSync(data, { recursive: true, mode: 0o700 });
    const client = address(server);
    const peer = address(server + 3);
    const words = {
      name: `e${server}`,
      'data-dir': data,
      'log-level': 'panic',
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': peer,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': peers,
      'initial-cluster-state': 'new',
    };
    const list = Object.entries(words).map(([name, value]) => `--${name}=${value}`);
    return spawn('etcd', list, { stdio: 'ignore' });
  };
  const servers = [0, 1, 2].map(start);
  const agent = new Agent({ keepAlive: true });
  /** Tries each server in turn until one responds. */
  const call = async (client: number, path: string, content: object): Promise<void> => {
    for (let server = client; ; server = (server + 1) % 3) {
      if (await post(`${address(server)}/v3/kv/${path}`, content, agent)) return;
      await pause(10);
    }
  };
  const coded = (text: string): string => Buffer.from(text).toString('base64');
  return {
    put: (client, key, value) => call(client, 'put', { key: coded(key), value: coded(value) }),
    get: (client, key) => call(client, 'range', { key: coded(key) }),
    async interrupt(server, downMillis) {
      await killed(servers[server] as ChildProcess);
      await pause(downMillis);
      servers[server] = start(server);
    },
    async end() {
      agent.destroy();
      await Promise.all(servers.map(killed));
    },
  };
}

async function killed(server: ChildProcess): Promise<void> {
  if (server.exitCode !== null || server.signalCode !== null) return;
  server.kill('SIGKILL');
  await once(server, 'exit');
}

/** Whether the request succeeded. */
function post(url: string, content: object, agent: Agent): Promise<boolean> {
  return new Promise((resolve) => {
    const asked = request(url, { method: 'POST', agent, timeout: timeoutMillis }, (answer) => {
      answer.resume();
      answer.on('end', () => resolve(answer.statusCode === 200));
      answer.on('error', () => resolve(false));
    });
    asked.on('timeout', () => asked.destroy());
    asked.on('error', () => resolve(false));
    asked.end(JSON.stringify(content));
  });
}
