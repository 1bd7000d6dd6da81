/** Starts a PostgreSQL or Redis server in a temporary folder, for the benchmark and the tests of `env.database`. */

import { spawnSync } from 'node:child_process';
import { system as postgres } from '../../../examples/systems/postgres.ts';
import { system as redis } from '../../../examples/systems/redis.ts';
import type { System } from '../../../harness/system.ts';
import { temporary, temporaryFolder } from '../../command/evidence.ts';
import { removeOwned } from '../../command/owned-path.ts';
import { Deployment } from '../../test-drive/system/deployment.ts';

export interface Database {
  readonly url: string;
  close(): Promise<void>;
}

export function isInstalled(program: string): boolean {
  const look = `command -v ${program} || ls /usr/lib/postgresql/*/bin/${program}`;
  return process.platform === 'linux' && spawnSync('sh', ['-c', look]).status === 0;
}

async function start(system: System, urlOf: (port: number) => string): Promise<Database> {
  const logs = temporaryFolder('database');
  const deployment = new Deployment(system, logs, () => {});
  const close = () => deployment.close().finally(() => removeOwned(logs, temporary));
  await deployment.open().catch((error) => close().then(() => Promise.reject(error)));
  return { url: urlOf(deployment.site.port(system.nodes[0]!)), close };
}

export function startPostgres(): Promise<Database> {
  const system = postgres({ workload: 'list-append' });
  return start(system, (port) => `postgres://lockstep@127.0.0.1:${port}/postgres`);
}

export function startRedis(): Promise<Database> {
  const system: System = {
    ...redis({ workload: 'register' }),
    nodes: ['r1'],
    ready: (site) => spawnSync('redis-cli', ['-p', `${site.port('r1')}`, 'ping']).status === 0,
  };
  return start(system, (port) => `redis://127.0.0.1:${port}`);
}
