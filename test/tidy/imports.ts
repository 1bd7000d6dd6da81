/**
 * Who may import whom (ARCHITECTURE.md, import rules). Type imports count.
 * Specifiers that are computed at run time are not checked.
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
function partOf(path: string): string {
  const [first = '', second = '', third] = path.split('/');
  // Each part of the shared library stands alone, so that one part may build on a protocol that
  // uses another.
  if (first === 'impl' && second === 'lib') return `impl/lib/${third}`;
  const isPart = (first === 'harness' || first === 'impl') && third !== undefined;
  return isPart ? `${first}/${second}` : first;
}

const closedParts = ['harness/tla', 'harness/simulation', 'harness/consistency'];
const sharedByAllParts = ['harness/printable.ts', 'harness/file-name.ts', 'harness/reasons.ts'];
const openParts = ['scripts', 'study', 'test', 'bench', 'bin', 'vitest.config.ts'];

/** May a file import another one of the repository? */
function allows(from: string, to: string): boolean {
  const part = partOf(from);
  const other = partOf(to);
  // Only the commands that write lessons or grade labs import the study site.
  if (other === 'study')
    return (
      ['study', 'test'].includes(part) ||
      ['scripts/study.ts', 'scripts/readme/lessons.ts', 'scripts/check/grade-lab.ts'].includes(from)
    );
  if (other === 'harness/lib' && /^(harness|concurrent|scripts)\//.test(from)) return true;
  // The fuzzers and benchmarks in scripts/dev look inside the parts, as tests do.
  if (part === 'scripts' && other.startsWith('harness/'))
    return to === `${other}/api.ts` || from.startsWith('scripts/dev/');
  if (openParts.includes(part)) return true;
  if (to === 'harness/json.ts') return from.startsWith('harness/');
  return isSharedWith(from, to) || partAllows(from, to);
}

/** Single files that may be imported from outside their part. */
function isSharedWith(from: string, to: string): boolean {
  const part = partOf(from);
  if (to === 'impl/protocol.ts' || to === 'impl/adapter.ts') return true;
  // The simulator holds programs to the runtime's own encoding.
  if (to === 'impl/runtime/cbor.ts' && part === 'harness/simulation') return true;
  // All parts share one JSON parser, one way to escape text, one way to name a file, and one table
  // of reasons.
  if (sharedByAllParts.includes(to) && from.startsWith('harness/')) return true;
  // Outside conformance, so that a process that only hands out jobs need not load all of that.
  return to === 'harness/invalid-model.ts' && part === 'harness/conformance';
}

/** The direction of the imports between whole parts. */
function partAllows(from: string, to: string): boolean {
  const part = partOf(from);
  const other = partOf(to);
  if (part.startsWith('impl')) {
    return part === 'impl/runtime'
      ? other.startsWith('impl')
      : other.startsWith('impl') && other !== 'impl/runtime';
  }
  if (closedParts.includes(part) || part === 'harness/lib') return other === part;
  if (part === 'harness/conformance') return [part, ...closedParts].includes(other);
  if (part === 'harness/validation') return other.startsWith('harness/');
  if (part === 'harness') return other.startsWith('harness');
  // `lockstep/concurrent` needs `node:` modules, so it is outside the harness. It builds on the
  // harness, never the reverse.
  if (part === 'concurrent') return other === part || other.startsWith('harness');
  if (from === 'examples/api.ts')
    return ['concurrent/concurrent.ts', 'harness/system.ts'].includes(to);
  if (['models/api.ts', 'examples/model-api.ts'].includes(from))
    return to === 'harness/model-api.ts';
  if (part === 'examples') return other === part;
  // Bundled models are examples to copy, so they reach the harness only as `lockstep/model`.
  if (part === 'models') return /^(models|impl)/.test(other) && other !== 'impl/runtime';
  return false;
}

export function importDirection(tree: Tree): readonly Finding[] {
  return importsOf(tree)
    .filter(({ from, to, inside }) => inside && !allows(from, to))
    .map(({ from, to, line }) => ({
      path: from,
      line,
      message: `${partOf(from)} must not import ${to}`,
    }));
}

/** The folders of harness/conformance, from the lowest layer to the highest. */
const layers = [
  'lib',
  'model',
  'result',
  'mapping',
  'run',
  'shrink',
  'replay',
  'fuzz',
  'refine',
  'drive',
  'soak',
  'explain',
  'checks',
  'mutants',
  'analysis',
  'unchecked',
  'report',
  'api.ts',
];

/** Each folder imports only those below it, so there is no cycle between them. */
export function importLayers(tree: Tree): readonly Finding[] {
  const pattern = /^harness\/conformance\/.*\.ts$/;
  const level = (path: string): number => layers.indexOf(path.split('/')[2] ?? '');
  const loose = filesLike(tree, pattern).filter(([path]) => level(path) < 0);
  const upward = importsOf(tree).filter(
    ({ from, to }) => pattern.test(from) && pattern.test(to) && level(to) > level(from),
  );
  return [
    ...loose.map(([path]) => ({ path, message: 'belongs to no layer' })),
    ...upward.map(({ from, to, line }) => ({ path: from, line, message: `${to} is above it` })),
  ];
}

/**
 * The layers of concurrent/README.md, from the lowest. A file's own entry precedes its folder's.
 */
const concurrentLayers: readonly (readonly string[])[] = [
  [
    'control/',
    'services/databases/sqlite.ts',
    'options.ts',
    'check-options.ts',
    'fault-tables.ts',
    'data.ts',
    'redaction.ts',
    'race/secrets.ts',
    'finding.ts',
  ],
  [
    'run/',
    'search/programs.ts',
    'search/recipe.ts',
    'oracles/generated.ts',
    'oracles/generated-keys.ts',
  ],
  ['services/'],
  ['run/run.ts'],
  ['search/', 'oracles/', 'accounts.ts'],
];

export function concurrentImports(tree: Tree): readonly Finding[] {
  const level = (path: string): number => {
    const name = path.replace('concurrent/', '');
    const levels = [name, name.replace(/\/.*/, '/')].map((entry) =>
      concurrentLayers.findIndex((layer) => layer.includes(entry)),
    );
    return levels.find((at) => at >= 0) ?? concurrentLayers.length;
  };
  return importsOf(tree)
    .filter(({ from, to }) => partOf(from) === 'concurrent' && to.startsWith('concurrent/'))
    .filter(({ from, to }) => level(to) > level(from))
    .map(({ from, to, line }) => ({ path: from, line, message: `${to} is above it` }));
}

/**
 * `node:` and packages, where there is no I/O: the harness also runs in a browser, protocols run
 * anywhere.
 */
export function nodeImports(tree: Tree): readonly Finding[] {
  return importsOf(tree)
    .filter(({ inside }) => !inside)
    .filter(({ from, to }) => {
      if (from.startsWith('impl/')) return partOf(from) !== 'impl/runtime';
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
    partOf,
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

/**
 * One cycle for each node that a depth-first search finds itself under; enough to name what is
 * wrong.
 */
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
