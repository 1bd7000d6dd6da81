/**
 * A three-server Raft store with values of 1 MB, in real processes as `lockstep run raft` starts
 * them. It is filled while one follower is down, that follower catches up by a snapshot, and all
 * processes are killed with SIGKILL. Then the follower's disk alone must give back every value.
 * Throws where a value is wrong, a node stops by itself, or a phase does not end.
 */

import { setTimeout as pause } from 'node:timers/promises';
import type { NodeId } from '../../../impl/protocol.ts';
import type { Operation } from '../../../impl/raft/command.ts';
import type { Node } from '../../../impl/raft/node/node-state.ts';
import { Cluster } from '../../cluster/cluster.ts';
import { temporary, temporaryFolder } from '../../command/evidence.ts';
import { removeOwned } from '../../command/owned-path.ts';
import { locateModel } from '../../models/located-model.ts';

export interface Phase {
  readonly name: string;
  readonly seconds: number;
}

const servers = ['s1', 's2', 's3'];
const valueBytes = 1_000_000;
const waitMillisMax = 300_000;
/**
 * A leader's snapshot lags behind its state, so it has every key only if the keys are written more
 * than once.
 */
const rounds = 3;

function valueFor(key: number, round: number): string {
  return ''.padEnd(valueBytes, `value ${round} of key ${key}; `);
}

/** `megabytes` is at least 8: a smaller store has no snapshot. */
export async function exerciseLargeStore(
  megabytes: number,
  tickMillis: number,
): Promise<readonly Phase[]> {
  const folder = temporaryFolder('large');
  const store = new LargeStore(await locateModel('raft'), megabytes, tickMillis);
  const phases: Phase[] = [];
  const timed = async (name: string, work: () => Promise<void>): Promise<void> => {
    const begin = performance.now();
    await work();
    phases.push({ name, seconds: (performance.now() - begin) / 1000 });
  };
  try {
    await store.cluster.open(folder);
    await store.call({ type: 'put', key: 'first', value: 'small' });
    await store.kill(['s3']);
    await timed(`write each value ${rounds} times, s3 down`, () => store.fill());
    await timed('s3 catches up by snapshot', () => store.catchUp('s3'));
    await timed('kill -9 of all nodes, to the first answer', () => store.killAndRestart());
    await timed('read each value from s3', () => store.readFrom('s3'));
    return phases;
  } finally {
    await store.cluster.end();
    removeOwned(folder, temporary);
  }
}

class LargeStore {
  readonly cluster: Cluster;
  readonly #keys: number;
  #halt: string | undefined;

  constructor(model: Cluster['model'], keys: number, tickMillis: number) {
    const onEnd = (node: NodeId, why: string): void => {
      if (why !== 'SIGKILL') this.#halt = `${node} stopped: ${why}`;
    };
    this.cluster = new Cluster(model, { tickMillis, onEnd });
    this.#keys = keys;
  }

  async fill(): Promise<void> {
    for (let round = 1; round <= rounds; round++) {
      for (let key = 0; key < this.#keys; key++)
        await this.call({ type: 'put', key: `k${key}`, value: valueFor(key, round) });
    }
  }

  /**
   * The other servers have compacted their logs, so the follower can get the keys only from a
   * snapshot.
   */
  async catchUp(follower: NodeId): Promise<void> {
    await this.cluster.seen();
    const sent = ['s1', 's2'].map((node) => this.#server(node));
    if (!sent.every((server) => server?.snapshot.machine.store.size === this.#keys + 1))
      throw new Error('the snapshot to send does not have all keys');
    const applied = Math.max(...sent.map((server) => server?.applied ?? 0));
    await this.cluster.start(follower);
    await this.#until('catching up', async () => {
      await this.cluster.seen();
      return (this.#server(follower)?.applied ?? 0) >= applied;
    });
  }

  async killAndRestart(): Promise<void> {
    const { nodes } = this.cluster.protocol;
    await this.kill(nodes);
    await Promise.all(nodes.map((node) => this.cluster.start(node)));
    await this.call({ type: 'get', key: 'first' });
  }

  /**
   * Only a leader answers, so each answer counts only if `server` still leads in the same term
   * after it.
   */
  async readFrom(server: NodeId): Promise<void> {
    for (let key = 0; key < this.#keys; ) {
      const term = await this.#makeLeader(server);
      const found = await this.call({ type: 'get', key: `k${key}` });
      if (found !== valueFor(key, rounds)) throw new Error(`k${key} has a wrong value`);
      if ((await this.#makeLeader(server)) === term) key++;
    }
  }

  /** Retries until the operation is acknowledged. */
  async call(operation: Operation): Promise<unknown> {
    let output: unknown;
    await this.#until(`${operation.type} ${operation.key}`, async () => {
      const outcome = await this.cluster.members.get('c1')?.call(operation);
      if (outcome?.type === 'ok') output = outcome.output;
      return outcome?.type === 'ok';
    });
    return output;
  }

  async kill(nodes: readonly NodeId[]): Promise<void> {
    const members = nodes.map((node) => this.cluster.members.get(node));
    for (const member of members) member?.kill();
    await this.#until('kill', async () => members.every((member) => member?.pid === undefined));
  }

  async #makeLeader(target: NodeId): Promise<number | undefined> {
    await this.#until(`transfer to ${target}`, async () => {
      await this.cluster.seen();
      const leader = servers.find((node) => this.#server(node)?.role === 'Leader');
      if (leader !== undefined && leader !== target)
        this.cluster.input(leader, { type: 'transfer', target });
      return leader === target;
    });
    return this.#server(target)?.currentTerm;
  }

  #server(node: NodeId): Node['server'] | undefined {
    return (this.cluster.members.get(node)?.state as Node | undefined)?.server;
  }

  async #until(what: string, isDone: () => Promise<boolean>): Promise<void> {
    const end = performance.now() + waitMillisMax;
    while (!(await isDone())) {
      if (this.#halt !== undefined) throw new Error(this.#halt);
      if (performance.now() > end) throw new Error(`${what} did not end`);
      await pause(20);
    }
  }
}
