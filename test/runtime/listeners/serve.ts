/**
 * Runs a model's cluster and listener inside the test's process, on loopback, and runs real client
 * programs against it.
 */
import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Cluster } from '../../../scripts/cluster/cluster.ts';
import { type OpenListener, openListener } from '../../../scripts/cluster/listen.ts';
import { secretIn } from '../../../scripts/cluster/listen-scope.ts';
import { startMonitor } from '../../../scripts/cluster/monitor.ts';
import { inThisProcess } from '../../../scripts/cluster/node-channel.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';

export interface Served {
  readonly cluster: Cluster;
  readonly port: number;
  /** `http://127.0.0.1:<port>` */
  readonly url: string;
  /** The commands that `lockstep run --listen` prints. */
  readonly examples: OpenListener['examples'];
  /** Warnings, and nodes that have stopped. A stopped node stays down until `cluster.start`. */
  readonly log: readonly string[];
  close(): Promise<void>;
}

export async function serve(
  name: string,
  { tickMillis = 10, origin }: { readonly tickMillis?: number; readonly origin?: string } = {},
): Promise<Served> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-listener-'));
  const log: string[] = [];
  const note = (node: string, text: string): void => void log.push(`${node}: ${text}`);
  const cluster = new Cluster(await locateModel(name), {
    tickMillis,
    listening: { secret: secretIn(folder), origin },
    openChannel: inThisProcess,
    onEnd: note,
    onWarning: note,
  });
  await cluster.open(folder);
  const monitor = startMonitor(cluster);
  const listener = await openListener(cluster, {
    address: { host: '127.0.0.1', port: 0 },
    tickMillis,
    isNew: true,
    onWarning: (text) => note('listener', text),
  });
  const close = async (): Promise<void> => {
    listener.close();
    monitor.stop();
    await cluster.end();
    rmSync(folder, { recursive: true, force: true });
  };
  const { port } = listener.address;
  return {
    cluster,
    port,
    url: `http://127.0.0.1:${port}`,
    examples: listener.examples,
    log,
    close,
  };
}

/** For `test.skipIf`. */
export function isMissing(program: 'curl' | 'dig'): boolean {
  return spawnSync(program, ['-h']).error !== undefined;
}

/** The output of a client program. Proxy settings of the environment do not apply to it. */
export async function outputOf([program = '', ...words]: readonly string[]): Promise<string> {
  const env = { PATH: process.env.PATH };
  return (await promisify(execFile)(program, words, { env, timeout: 60_000 })).stdout;
}
