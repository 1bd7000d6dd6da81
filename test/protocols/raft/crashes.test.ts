/**
 * One server on a disk that loses, tears and reorders what was not synced, with values that span
 * frames and a store in snapshot files. Its log may have another geometry after each crash. It must
 * always start, and have what it acknowledged.
 */
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { expect } from 'vitest';
import {
  beginSync,
  crashDisk,
  type Disk,
  emptyDisk,
  endSync,
  filesOf,
  type Kept,
  pendingSyncs,
  remove,
  rename,
  unsynced,
  write,
} from '../../../harness/simulation/disk.ts';
import type { Step } from '../../../impl/protocol.ts';
import type { RaftEffect } from '../../../impl/raft/message.ts';
import type { Node } from '../../../impl/raft/node/node-state.ts';
import { serverProgram } from '../../../impl/raft/node/server-program.ts';
import { nodeOptions } from '../../../impl/raft/raft.ts';
import { cases } from '../../effort.ts';

const programs = [5, 7].map((segmentFrames) =>
  serverProgram(
    nodeOptions({
      servers: ['s1'],
      clients: ['c1'],
      segmentFrames,
      frameBytes: 96,
      pieceBytes: 16,
      snapshotEntries: 2,
      keptEntries: 1,
    }),
  ),
);

class Driver {
  disk: Disk = emptyDisk;
  program = programs[0] as (typeof programs)[number];
  node = this.program.start('s1', [], new Map()).state;
  /**
   * The store after each request that the server has put into its log, and how many of these it has
   * acknowledged.
   */
  stores: ReadonlyMap<string, unknown>[] = [new Map()];
  acknowledged = 0;
  #numbers = [0];
  #number = 0;

  constructor() {
    this.#take(this.program.start('s1', [], new Map()));
  }

  #take(step: Step<Node, RaftEffect> | undefined): void {
    if (step === undefined) return;
    this.node = step.state;
    for (const effect of step.effects) {
      const { disk } = this;
      if (effect.kind === 'halt') throw new Error(effect.reason);
      if (effect.kind === 'write') this.disk = write(disk, effect, 64);
      if (effect.kind === 'remove') this.disk = remove(disk, effect.file);
      if (effect.kind === 'rename') this.disk = rename(disk, effect.from, effect.to) as Disk;
      if (effect.kind === 'sync') this.disk = beginSync(disk, effect.file, effect.tag) as Disk;
      if (effect.kind === 'send' && effect.message.type === 'ClientResponse')
        this.acknowledged = this.#numbers.indexOf(effect.message.request.number);
    }
  }

  /** Completes one of the pending syncs. */
  sync(pick: number, outcome: 'ok' | 'failed' = 'ok'): void {
    const tags = pendingSyncs(this.disk);
    const tag = tags[pick % tags.length];
    if (tag === undefined) return;
    this.disk = endSync(this.disk, tag, outcome) as Disk;
    if (outcome === 'ok') this.#take(this.program.synced?.(this.node, tag, 'ok'));
  }

  restart(kept: Kept, geometry: number): void {
    this.disk = crashDisk(this.disk, kept);
    this.program = programs[geometry] as Driver['program'];
    this.#take(this.program.start('s1', [], filesOf(this.disk)));
  }

  /**
   * After a start: the server leads, and has the store of an acknowledged request or of a later
   * one.
   */
  lead(): void {
    if (this.node.server.role === 'Leader') return;
    for (let round = 0; round < 2; round++) {
      while (pendingSyncs(this.disk).length > 0) this.sync(0);
      if (round === 0) this.#take(this.program.timeout?.(this.node, 'election'));
    }
    const { role, machine } = this.node.server;
    const number = machine.sessions.get('c1')?.number ?? 0;
    const kept = this.#numbers.indexOf(number);
    expect([role, kept >= this.acknowledged]).toEqual(['Leader', true]);
    expect(machine.store).toEqual(this.stores[kept]);
    this.stores.length = kept + 1;
    this.#numbers.length = kept + 1;
    this.acknowledged = kept;
  }

  put(key: string, value: string | null): void {
    this.lead();
    const request = {
      client: 'c1',
      number: ++this.#number,
      operation: { type: 'put', key, value },
    } as const;
    const message = {
      type: 'ClientRequest',
      source: 'c1',
      dest: 's1',
      request,
      opened: 0,
    } as const;
    const step = this.program.receive(this.node, message);
    if (step === undefined) return;
    const store = new Map(this.stores.at(-1));
    if (value === null) store.delete(key);
    else store.set(key, value);
    this.stores.push(store);
    this.#numbers.push(request.number);
    this.#take(step);
  }
}

const pick = fc.nat(0xffff);
const geometry = fc.constantFrom(0, 0, 0, 1);
const value = fc.option(
  fc.nat(100).map((length) => ''.padEnd(length, `${length}é`)),
  { freq: 4 },
);
const act = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.tuple(fc.constant('put' as const), fc.constantFrom(...'abcde'), value),
  },
  { weight: 12, arbitrary: fc.tuple(fc.constant('sync' as const), pick) },
  { weight: 1, arbitrary: fc.tuple(fc.constant('power failure' as const), pick, geometry) },
  {
    weight: 1,
    arbitrary: fc.tuple(fc.constantFrom('kill' as const, 'failed sync' as const), pick, geometry),
  },
);

test.prop([fc.array(act, { maxLength: 200, size: 'max' })], { seed: 1, numRuns: cases(200, 30) })(
  'a server starts after any crash, with every write that it acknowledged',
  (acts) => {
    const driver = new Driver();
    for (const one of acts) {
      if (one[0] === 'put') driver.put(one[1], one[2]);
      else if (one[0] === 'sync') driver.sync(one[1]);
      else {
        const [what, picks, next] = one;
        if (what === 'failed sync') driver.sync(picks, 'failed');
        const writes = [...unsynced(driver.disk).keys()].filter((at) => (picks >> (at % 16)) & 1);
        const kept: Kept =
          what === 'power failure' ? { writes, torn: picks % 80 } : { writes: 'cache' };
        driver.restart(kept, next);
      }
    }
    driver.restart({ writes: [] }, 0);
    driver.lead();
  },
);

test('a leader ignores a command that is larger than half of its log', () => {
  const driver = new Driver();
  driver.put('a', 'v'.repeat(400));
  driver.put('b', 'v'.repeat(300));
  expect(driver.stores.map((store) => [...store.keys()])).toEqual([[], ['b']]);
});
