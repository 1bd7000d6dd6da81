/**
 * Infers where the code stores each variable of the specification, by mixing two system states of
 * one run. For example, a variable that changes when only the disks are swapped is stored on disk.
 */
import { abstractionOf } from '../../harness/conformance/mapping/dictionary.ts';
import type { Session } from '../../harness/conformance/mapping/session.ts';
import { keyOf } from '../../harness/simulation/key.ts';
import type { NodeWorld, World } from '../../harness/simulation/world.ts';
import type { Category } from '../player/data.ts';

type Mix = readonly [category: Category, mix: (world: World, other: World) => World];

const nodesWith =
  (pick: (other: NodeWorld) => Partial<NodeWorld>) =>
  (world: World, other: World): World => ({
    ...world,
    nodes: new Map(
      [...world.nodes].map(([name, node]) => {
        const from = other.nodes.get(name);
        return [name, from === undefined ? node : { ...node, ...pick(from) }];
      }),
    ),
  });

/**
 * The first match wins: a variable that is read from memory while a node is up, and otherwise from
 * disk, counts as memory.
 */
const mixes: readonly Mix[] = [
  ['memory', nodesWith(({ up, state }) => ({ up, state }))],
  ['disk', nodesWith(({ records, disk }) => ({ records, disk }))],
  ['network', (world, { network }) => ({ ...world, network })],
  ['faults', nodesWith(({ crashes }) => ({ crashes }))],
];

/** The number of states sampled from each run. */
const samples = 8;

export function variableCategories(
  session: Session,
  runs: readonly (readonly World[])[],
): readonly (readonly [name: string, category: Category])[] {
  const found = new Map<string, Category>();
  const open = new Set(session.spec.variables);
  const pairs = runs.flatMap(pairsOf);
  for (const [category, mix] of mixes) {
    for (const [world, other] of pairs) {
      if (open.size === 0) break;
      for (const name of changed(session, open, world, mix(world, other))) {
        found.set(name, category);
        open.delete(name);
      }
    }
  }
  return session.spec.variables.map((name) => [name, found.get(name) ?? 'memory'] as const);
}

function pairsOf(worlds: readonly World[]): readonly (readonly [World, World])[] {
  const every = Math.max(1, Math.floor(worlds.length / samples));
  const some = worlds.filter((_, index) => index % every === 0);
  return some.slice(1).flatMap((world, index) => {
    const before = some[index] as World;
    return [[before, world] as const, [world, before] as const];
  });
}

/** The variables that differ between the two states. */
function changed(
  { mapping }: Session,
  names: ReadonlySet<string>,
  a: World,
  b: World,
): readonly string[] {
  try {
    const before = abstractionOf(mapping, a);
    const after = abstractionOf(mapping, b);
    return Object.keys(before).filter(
      (name) => names.has(name) && keyOf(before[name]) !== keyOf(after[name]),
    );
  } catch {
    return []; // The mixed state is unreachable, so the mapping may reject it.
  }
}
