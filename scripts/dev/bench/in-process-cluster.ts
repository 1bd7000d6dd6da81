/**
 * All nodes of a protocol in this process, without faults: messages arrive in order and syncs
 * succeed at once. Records are encoded and compacted as the runtime does it. Sockets, real disks
 * and the encoding of messages cost nothing here.
 */
import type { Effect, NodeId, Outcome, Program, Protocol, Step } from '../../../impl/protocol.ts';
import { toBytes } from '../../../impl/runtime/cbor.ts';

interface ClusterNode {
  readonly self: NodeId;
  readonly program: Program<unknown>;
  /** When each timer is due. */
  readonly timers: Map<string, number>;
  readonly up: true;
  readonly crashes: 0;
  state: unknown;
  records: unknown[];
  recordBytes: number;
  compactAtBytes: number;
}

type Handler = (program: Program<unknown>, state: unknown) => Step<unknown> | undefined;

const compactionBytesMin = 2 ** 20;
const frameHeaderBytes = 12;

export class InProcessCluster {
  readonly nodes = new Map<NodeId, ClusterNode>();
  /** To all disks, compaction included. */
  writtenBytes = 0;
  /** Of the last operation that ended. */
  outcome: Outcome<unknown> | undefined;
  #now = 0;
  #timersSet = 0;
  #queue: (readonly [NodeId, Handler])[] = [];

  constructor(protocol: Protocol) {
    for (const self of protocol.nodes) {
      const disk = { records: [], recordBytes: 0, compactAtBytes: compactionBytesMin };
      const node = { self, program: protocol.program(self), timers: new Map(), state: undefined };
      this.nodes.set(self, { ...node, ...disk, up: true, crashes: 0 });
      this.#queue.push([self, (program) => program.start(self, [], new Map())]);
    }
    this.#drain();
  }

  /** Takes one step of a node, and delivers messages until none is left. */
  run(node: NodeId, handler: Handler): void {
    this.#queue.push([node, handler]);
    this.#drain();
  }

  /** Advances the clock, and fires the timers that are due. */
  advance(ticks: number): void {
    this.#now += ticks;
    for (const { self, timers } of this.nodes.values())
      for (const [timer, due] of [...timers])
        if (due <= this.#now && timers.get(timer) === due && timers.delete(timer))
          this.run(self, (program, state) => program.timeout?.(state, timer));
  }

  #drain(): void {
    while (this.#queue.length > 0) {
      for (const [name, handler] of this.#queue.splice(0)) {
        const node = this.nodes.get(name) as ClusterNode;
        const step = handler(node.program, node.state);
        if (step === undefined) continue;
        node.state = step.state;
        for (const effect of step.effects) this.#perform(node, effect);
      }
    }
  }

  #perform(node: ClusterNode, effect: Effect): void {
    if (effect.kind === 'send') {
      const { message } = effect;
      this.#queue.push([message.dest, (program, state) => program.receive(state, message)]);
    } else if (effect.kind === 'sync') {
      this.#queue.push([node.self, (program, state) => program.synced?.(state, effect.tag, 'ok')]);
    } else if (effect.kind === 'setTimer') {
      // Up to a tenth of a tick, so that timers of equal length do not fire in step.
      const jitter = ((this.#timersSet++ * 0.618) % 1) / 10;
      node.timers.set(effect.timer, this.#now + effect.ticks + jitter);
    } else if (effect.kind === 'cancelTimer') node.timers.delete(effect.timer);
    else if (effect.kind === 'persist') this.#persist(node, effect.record);
    else if (effect.kind === 'write') this.writtenBytes += effect.bytes.length;
    else if (effect.kind === 'complete') this.outcome = effect.outcome;
    else if ('reason' in effect) throw new Error(`${node.self} stopped: ${effect.reason}`);
  }

  #persist(node: ClusterNode, record: unknown): void {
    const bytes = bytesOf(record);
    this.writtenBytes += bytes;
    if (node.program.compacted === undefined) return;
    node.records.push(record);
    node.recordBytes += bytes;
    if (node.recordBytes < node.compactAtBytes) return;
    node.records = [...node.program.compacted(node.self, node.records)];
    node.recordBytes = node.records.reduce<number>((sum, one) => sum + bytesOf(one), 0);
    node.compactAtBytes = Math.max(compactionBytesMin, 2 * node.recordBytes);
    this.writtenBytes += node.recordBytes;
  }
}

function bytesOf(record: unknown): number {
  return toBytes(record).length + frameHeaderBytes;
}
