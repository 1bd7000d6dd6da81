/**
 * The projection of a world onto the specification: one key only, and writes by name instead of by
 * dot.
 */
import type { NodeId, NodeWorld, World } from 'lockstep/model';
import type { CausalContext } from '../../impl/crdts/causal-context.ts';
import { type Dot, partsOf } from '../../impl/crdts/dot.ts';
import { join, type Known, nothing, seenIn, type Version } from '../../impl/dynamo-store/entry.ts';
import type { Message, MessageOf } from '../../impl/dynamo-store/message.ts';
import { knownAt } from '../../impl/dynamo-store/replica.ts';
import { cached } from '../lib/cached.ts';
import { type NodeState, replicaIn, spareIn } from './layout.ts';
import {
  entryRecords,
  type Named,
  operationsOf,
  replicasOf,
  sentIn,
  watched,
} from './operations.ts';

/** A node's knowledge of the key, in the terms of the specification. */
interface Knowledge {
  readonly seen: ReadonlySet<string>;
  readonly siblings: ReadonlySet<string>;
}

const unknown: Known = { ...nothing, floor: {} };

export class Projection {
  readonly operations: readonly Named[];
  readonly #world: World;
  readonly #made: readonly {
    readonly name: string;
    readonly dot: Dot;
    readonly actor: string;
    readonly n: number;
  }[];
  readonly #known: WeakMap<Known, Knowledge>;

  constructor(world: World) {
    this.#world = world;
    this.operations = operationsOf(world);
    this.#made = replicasOf(world).flatMap((replica) =>
      entryRecords(world, replica).flatMap(({ key, entry, made }) => {
        if (made === undefined || key !== watched) return [];
        // A version that was just made is the newest, and so the first.
        const [{ dot }] = entry.versions as readonly [Version];
        return { name: this.operation(made.client, made.number).name, dot, ...partsOf(dot) };
      }),
    );
    // A version vector means the same in all worlds in which the same writes have the same dots.
    const text = this.#made.map(({ name, dot }) => `${name} ${dot}`).join();
    this.#known = meanings.get(text) ?? new WeakMap();
    meanings.set(text, this.#known);
  }

  operation(client: NodeId, number: number): Named {
    return this.operations.find((one) => one.client === client && one.number === number) as Named;
  }

  messages<Type extends Message['type']>(type: Type): readonly MessageOf<Type>[] {
    const messages = (sentIn(this.#world).get(type) ?? []) as readonly MessageOf<Type>[];
    return messages.filter((message) => !('key' in message) || message.key === watched);
  }

  /** Whether a replica has made the version of this write. */
  isMade(write: string): boolean {
    return this.#made.some(({ name }) => name === write);
  }

  writes(context: CausalContext): readonly string[] {
    const seen = this.#made.filter(({ actor, n }) => n <= (context[actor] ?? 0));
    return seen.map(({ name }) => name);
  }

  /** Tombstones are not siblings in the specification, because replicas may drop them. */
  knowledge(known: Known): Knowledge {
    let knowledge = this.#known.get(known);
    if (knowledge === undefined) {
      const dots = new Set(
        known.versions.flatMap(({ dot, value }) => (value === null ? [] : [dot])),
      );
      const siblings = this.#made.filter(({ dot }) => dots.has(dot));
      knowledge = interned(
        this.writes(seenIn(known)),
        siblings.map(({ name }) => name),
      );
      this.#known.set(known, knowledge);
    }
    return knowledge;
  }

  answer(replica: NodeId, { name: operation }: Named, known: Known) {
    return { operation, replica, known: this.knowledge(known) };
  }

  inLeaf({ entries, floor }: MessageOf<'Leaf'>): readonly Known[] {
    return entries.flatMap(([key, entry]) => (key === watched ? [{ ...entry, floor }] : []));
  }

  /** Every entry that was ever sent to a replica. */
  sentEntries(): readonly Known[] {
    return [
      ...this.messages('Written').map(({ known }) => known),
      ...this.messages('Store').map(({ known }) => known),
      ...this.messages('Leaf').flatMap((message) => this.inLeaf(message)),
    ];
  }

  knownAt(replica: NodeId): Known {
    const state = replicaIn(this.#state(replica), replicasOf(this.#world));
    return state === undefined ? unknown : knownAt(state, watched);
  }

  stored(replica: NodeId): Knowledge {
    return this.knowledge(this.knownAt(replica));
  }

  hint(replica: NodeId): Knowledge {
    const { nodes, clients } = this.#world.protocol;
    const owners = replicasOf(this.#world);
    const spares = nodes.filter((node) => !clients.includes(node) && !owners.includes(node));
    const hints = spares.flatMap((spare) => {
      const hint = spareIn(this.#state(spare))?.kept.get(replica)?.hints.get(watched);
      return hint === undefined ? [] : [hint];
    });
    return this.knowledge(hints.reduce(join, unknown));
  }

  #node(name: NodeId): NodeWorld {
    return this.#world.nodes.get(name) as NodeWorld;
  }

  /** A node that is down has the state with which it will restart. */
  #state(name: NodeId): NodeState {
    const { state, records } = this.#node(name);
    const { protocol } = this.#world;
    return (state ?? protocol.program(name).start(name, records, new Map()).state) as NodeState;
  }
}

/** The mapping asks for the same world several times. */
export const projectionOf = cached((world: World) => new Projection(world));

/** One object for equal knowledge, since the engine converts each object only once. */
function interned(seen: readonly string[], siblings: readonly string[]): Knowledge {
  const text = `${seen.join()} ${siblings.join()}`;
  const knowledge = all.get(text) ?? { seen: new Set(seen), siblings: new Set(siblings) };
  all.set(text, knowledge);
  return knowledge;
}
const all = new Map<string, Knowledge>();
const meanings = new Map<string, WeakMap<Known, Knowledge>>();
