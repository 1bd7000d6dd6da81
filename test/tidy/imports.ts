/**
 * Who may import whom (ARCHITECTURE.md, import rules). Type imports count: a contract that cannot be read without another
 * room is not a wall. Specifiers that are computed at run time are not seen; only scripts/ has any.
 */
import { posix } from 'node:path';
import { ts } from 'ts-morph';
import { type Finding, filesLike, lineAt, type Tree } from './tree.ts';

interface Import {
  readonly from: string;
  /** The path in the tree, or the package's specifier as written. */
  readonly to: string;
  readonly inside: boolean;
  readonly line: number;
}

/** Several rules ask for those of one tree. */
const known = new WeakMap<Tree, readonly Import[]>();

function importsOf(tree: Tree): readonly Import[] {
  const imports = known.get(tree) ?? readImports(tree);
  known.set(tree, imports);
  return imports;
}

function readImports(tree: Tree): readonly Import[] {
  return filesLike(tree, /\.[mc]?[jt]s$/).flatMap(([from, text]) =>
    ts.preProcessFile(text, true, true).importedFiles.map(({ fileName, pos }) => {
      const inside = fileName.startsWith('.');
      const to = inside ? posix.join(posix.dirname(from), fileName) : fileName;
      return { from, to, inside, line: lineAt(text, pos) };
    }),
  );
}

/** `harness/tla`, `impl/raft`, `models`: the unit that may or may not be imported. */
function roomOf(path: string): string {
  const [first = '', second = '', third] = path.split('/');
  // Each part of the shared library stands alone, so that one part may build on a protocol that uses another.
  if (first === 'impl' && second === 'lib') return `impl/lib/${third}`;
  const isRoom = (first === 'harness' || first === 'impl') && third !== undefined;
  return isRoom ? `${first}/${second}` : first;
}

const closedRooms = ['harness/tla', 'harness/simulation', 'harness/consistency'];
const openRooms = ['scripts', 'study', 'test', 'bench', 'bin', 'vitest.config.ts'];

/** May a file import another one of the repository? */
function allows(from: string, to: string): boolean {
  const [room, other] = [roomOf(from), roomOf(to)];
  // Nobody needs the study site but its verb.
  if (other === 'study') return ['study', 'test'].includes(room) || from === 'scripts/site.ts';
  if (openRooms.includes(room)) return true;
  if (to === 'impl/protocol.ts' || to === 'impl/adapter.ts') return true;
  // The simulator holds programs to the runtime's own encoding.
  if (to === 'impl/runtime/cbor.ts' && room === 'harness/simulation') return true;
  // What a text of JSON means is no room's own.
  if (to === 'harness/json.ts') return from.startsWith('harness/');
  if (room.startsWith('impl')) {
    return room === 'impl/runtime'
      ? other.startsWith('impl')
      : other.startsWith('impl') && other !== 'impl/runtime';
  }
  if (closedRooms.includes(room)) return other === room;
  if (room === 'harness/conformance') return other.startsWith('harness/');
  if (room === 'harness') return other.startsWith('harness');
  // `lockstep/concurrent` needs `node:` modules, so it is outside the harness. It builds on the harness, never the reverse.
  if (room === 'concurrent') return other === room || other.startsWith('harness');
  if (from === 'examples/api.ts')
    return ['concurrent/concurrent.ts', 'harness/system.ts'].includes(to);
  if (['models/api.ts', 'examples/model-api.ts'].includes(from))
    return to === 'harness/model-api.ts';
  if (room === 'examples') return other === room;
  // Bundled models are examples to copy, so they reach the harness only as `lockstep/model`.
  if (room === 'models') return /^(models|impl)/.test(other) && other !== 'impl/runtime';
  return false;
}

export function importDirection(tree: Tree): readonly Finding[] {
  return importsOf(tree)
    .filter(({ from, to, inside }) => inside && !allows(from, to))
    .map(({ from, to, line }) => ({
      path: from,
      line,
      message: `${roomOf(from)} must not import ${to}`,
    }));
}

/** `node:` and packages, where there is no I/O: the harness also runs in a browser, protocols run anywhere. */
export function nodeImports(tree: Tree): readonly Finding[] {
  return importsOf(tree)
    .filter(({ inside }) => !inside)
    .filter(({ from, to }) => {
      if (from.startsWith('impl/')) return roomOf(from) !== 'impl/runtime';
      if (from.startsWith('models/')) return to !== 'lockstep/model';
      return to.startsWith('node:') && from.startsWith('harness/') && from !== 'harness/files.ts';
    })
    .map(({ from, to, line }) => ({ path: from, line, message: `must not import ${to}` }));
}

/** No file, and no protocol, reaches itself. */
export function importCycles(tree: Tree): readonly Finding[] {
  const files = edges(importsOf(tree), (path) => path);
  const protocols = edges(
    importsOf(tree).filter(({ from, to }) => from.startsWith('impl/') && to.startsWith('impl/')),
    roomOf,
  );
  return [...cyclesOf(files), ...cyclesOf(protocols)].map((cycle) => ({
    path: cycle[0] ?? '',
    message: `import cycle: ${[...cycle, cycle[0]].join(' -> ')}`,
  }));
}

function edges(
  imports: readonly Import[],
  unit: (path: string) => string,
): ReadonlyMap<string, ReadonlySet<string>> {
  const graph = new Map<string, Set<string>>();
  for (const { from, to, inside } of imports) {
    if (!inside || (unit(from) === unit(to) && from !== to)) continue;
    const targets = graph.get(unit(from)) ?? new Set();
    graph.set(unit(from), targets.add(unit(to)));
  }
  return graph;
}

/** One cycle for each node that a depth-first search finds itself under; enough to name what is wrong. */
function cyclesOf(graph: ReadonlyMap<string, ReadonlySet<string>>): readonly string[][] {
  const cycles: string[][] = [];
  const done = new Set<string>();
  const path: string[] = [];
  const visit = (node: string): void => {
    const start = path.indexOf(node);
    if (start >= 0) cycles.push(path.slice(start));
    if (start >= 0 || done.has(node)) return;
    path.push(node);
    for (const next of graph.get(node) ?? []) visit(next);
    path.pop();
    done.add(node);
  };
  for (const node of graph.keys()) visit(node);
  return cycles;
}
