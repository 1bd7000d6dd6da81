/**
 * The phase of transient faults: lost, duplicated and late messages throughout, and short
 * partitions and crashes.
 */
import type { Effect, NodeId } from '../../../impl/protocol.ts';
import { flipBit, unsynced } from '../../simulation/disk.ts';
import { type Fault, isFaultOf } from '../../simulation/fault.ts';
import { createRandom, type Random, seedOf } from '../run/random.ts';
import type { Driver, StepFaults } from './driver.ts';
import type { Machine } from './machine.ts';
import { type Plan, resolved } from './plan.ts';

/** The longest extra delay of a reordered message. */
export const lateTicksMax = 10;
const messageFaultRate = 0.04;
/** The least number of partitions, crashes and disk faults that are tried in the phase. */
const strikesMin = 8;

export class TransientFaultInjector {
  readonly #driver: Driver;
  readonly #plan: Plan;
  readonly #random: Random;
  readonly #onFault: (kind: Fault, detail?: string) => void;
  /** The faults that wait for a suitable step. */
  readonly #armed = new Set<Fault>();
  /** The nodes that this injector has taken down. */
  readonly #down = new Set<NodeId>();
  readonly #backups = new Map<NodeId, Pick<Machine, 'records' | 'persisted'>>();
  #crashesLeft: number;
  #diskFaultsLeft: number;
  #isActive = true;

  /**
   * `onFault` is called for each fault that takes effect. Faults of single messages have no
   * `detail`.
   */
  constructor(driver: Driver, plan: Plan, onFault: (kind: Fault, detail?: string) => void) {
    this.#driver = driver;
    this.#plan = plan;
    this.#onFault = onFault;
    this.#random = createRandom(seedOf(plan.seed, plan.run, 'transient'));
    const { crashesMax, diskFaultsMax = 1 } = plan.model.soak.faults ?? {};
    this.#crashesLeft = resolved(crashesMax, plan.setting) ?? Number.POSITIVE_INFINITY;
    this.#diskFaultsLeft = diskFaultsMax;
  }

  /** Schedules the faults of one phase. */
  begin(): void {
    const { transient, ticks, scale } = this.#plan;
    const { network, agenda, machines } = this.#driver;
    network.faults = {
      loses: () => this.#strikesMessage('loss'),
      duplicates: () => this.#strikesMessage('duplication'),
      extraTicks: () =>
        this.#strikesMessage('reordering') ? this.#random.ticks([1, lateTicksMax]) : 0,
    };
    this.#driver.faults = {
      interrupts: (machine, effects) => this.#interrupts(machine, effects),
      failsSync: (machine) => this.#failsSync(machine),
    };
    if (transient.includes('old backup'))
      for (const { name, records, persisted } of machines.values())
        this.#backups.set(name, { records: [...records], persisted });
    const kinds = this.#random.shuffled(transient.filter((kind) => !isFaultOf(kind, 'message')));
    const strikes = kinds.length === 0 ? 0 : Math.ceil(strikesMin * Math.max(1, scale));
    for (let index = 0; index < strikes; index++) {
      const at = this.#random.ticks([(index * ticks) / strikes, ((index + 0.9) * ticks) / strikes]);
      agenda.after(at, () => this.#strike(kinds[index % kinds.length] as Fault));
    }
  }

  /** Ends all faults, and restarts the nodes that they took down. */
  end(): void {
    this.#isActive = false;
    this.#driver.faults = {};
    this.#driver.network.faults = {};
    this.#driver.network.heal();
    for (const node of this.#down) this.#restart(node);
  }

  #strikesMessage(kind: Fault): boolean {
    const strikes = this.#plan.transient.includes(kind) && this.#random.chance(messageFaultRate);
    if (strikes) this.#onFault(kind);
    return strikes;
  }

  #strike(kind: Fault): void {
    if (!this.#isActive) return;
    if (kind === 'partition') this.#partition();
    else if (isFaultOf(kind, 'step')) this.#armed.add(kind);
    else {
      const machines = this.#random.shuffled([...this.#driver.machines.values()]);
      machines.some((machine) => this.#mayCrash(machine) && this.#crash(kind, machine));
    }
  }

  #partition(): void {
    const { network, agenda, protocol } = this.#driver;
    const nodes = this.#random.shuffled(protocol.nodes);
    if (nodes.length < 2) return;
    const side = nodes.splice(0, 1 + this.#random.below(nodes.length >> 1));
    const isOneWay = this.#random.chance(0.3);
    network.partition(side, nodes);
    if (!isOneWay) network.partition(nodes, side);
    this.#onFault('partition', `${side.join(' ')}${isOneWay ? ', outbound' : ''}`);
    agenda.after(this.#duration(), () => this.#isActive && network.heal());
  }

  /**
   * Crashes a node, and damages its disk if the kind says so. Returns false if the fault does not
   * apply to the node.
   */
  #crash(kind: Fault, machine: Machine): boolean {
    const { name: node, disk, persisted } = machine;
    const files = [...disk.names].map(([file, inode]) => [file, disk.inodes.get(inode)] as const);
    const [file, bytes = ''] = this.#random.pick(files.filter(([, content]) => content)) ?? [];
    const backup = this.#backups.get(node);
    if (isFaultOf(kind, 'durable data')) {
      const applies = {
        'disk loss': persisted > 0 || file !== undefined,
        'bit rot': bytes !== '',
        'old backup': backup !== undefined && backup.persisted < persisted,
      }[kind];
      if (!applies || this.#diskFaultsLeft <= 0) return false;
      this.#diskFaultsLeft -= 1;
    }
    this.#takeDown(kind, node);
    this.#driver.apply({ type: kind === 'disk loss' ? 'loseDisk' : 'crash', node });
    if (kind === 'old backup' && backup !== undefined) {
      Object.assign(machine, { ...backup, records: [...backup.records] });
      this.#driver.record({ type: 'rollBack', node, records: backup.persisted });
    }
    if (kind === 'bit rot' && file !== undefined) {
      const offset = this.#random.below(bytes.length);
      const bit = this.#random.below(8);
      machine.disk = flipBit(machine.disk, file, offset, bit) ?? machine.disk;
      this.#driver.record({ type: 'rot', node, file, offset, bit });
    }
    return true;
  }

  #interrupts(
    machine: Machine,
    effects: readonly Effect[],
  ): ReturnType<NonNullable<StepFaults['interrupts']>> {
    if (this.#armed.size === 0 || effects.length === 0 || !this.#mayCrash(machine))
      return undefined;
    const random = this.#random;
    const written = effects.findLastIndex(({ kind }) => kind === 'write') + 1;
    if (written > 0 && this.#armed.delete('torn write')) {
      this.#takeDown('torn write', machine.name);
      const all = Array.from({ length: unsynced(machine.disk).length + written }, (_, at) => at);
      const writes = all.filter(() => random.chance(0.7));
      return { crashAfter: written, kept: { writes, torn: random.below(16) } };
    }
    // Most steps have one effect, and a crash between two is the interesting case.
    if (!random.chance(effects.length > 1 ? 0.5 : 0.05)) return undefined;
    if (!this.#armed.delete('crash in the middle of a step')) return undefined;
    this.#takeDown('crash in the middle of a step', machine.name);
    return { crashAfter: effects.length > 1 ? 1 + random.below(effects.length - 1) : 0 };
  }

  #failsSync({ name }: Machine): boolean {
    if (this.#diskFaultsLeft <= 0 || !this.#armed.delete('failed sync')) return false;
    this.#diskFaultsLeft -= 1;
    this.#onFault('failed sync', name);
    return true;
  }

  #mayCrash({ name, up }: Machine): boolean {
    const { crashable, servers, model, setting } = this.#plan;
    if (!up || this.#crashesLeft <= 0 || !crashable.includes(name)) return false;
    const downMax = resolved(model.soak.faults?.downMax, setting) ?? Number.POSITIVE_INFINITY;
    const down = servers.filter((node) => !this.#driver.machine(node).up);
    return !servers.includes(name) || down.length < downMax;
  }

  /** Counts a crash, and schedules the restart. */
  #takeDown(kind: Fault, node: NodeId): void {
    this.#crashesLeft -= 1;
    this.#down.add(node);
    this.#onFault(kind, node);
    this.#driver.agenda.after(this.#duration(), () => this.#restart(node));
  }

  #restart(node: NodeId): void {
    if (this.#down.delete(node)) this.#driver.apply({ type: 'restart', node });
  }

  #duration(): number {
    return this.#random.ticks([1, Math.max(2, this.#plan.ticks / this.#plan.scale / 5)]);
  }
}
