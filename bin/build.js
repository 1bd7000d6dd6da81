/**
 * Builds dist/, which is what the package has beside the specifications, implementations and
 * models: the library and the protocols with their types, the command line as one script, the
 * script and style of the study site, and the grammar of TLA+ with its licence. Run by
 * `npm run build`, and by npm itself when the package is installed from git.
 */
import { execFileSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { buildAgent, buildCommonJs, buildLightPackage } from './build-concurrent.js';
import { buildExtension } from './build-extension.js';
import { bundle, bundleAddress } from './bundle.js';
import { studyFiles } from './study.js';

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
const dist = join(root, 'dist');
const require = createRequire(import.meta.url);

rmSync(dist, { recursive: true, force: true });
mkdirSync(dist);

const compiler = join(dirname(require.resolve('typescript/package.json')), 'bin', 'tsc');
execFileSync(process.execPath, [compiler, '-p', 'tsconfig.build.json'], {
  cwd: root,
  stdio: 'inherit',
});

writeFileSync(
  join(dist, 'lockstep.d.cts'),
  await typesForRequire('harness/lockstep', 'harness/model-api'),
);
writeFileSync(join(dist, 'model.d.cts'), await typesForRequire('harness/model-api'));
writeFileSync(join(dist, 'concurrent.d.cts'), await typesForRequire('concurrent/concurrent'));
await buildCommonJs(root);
await buildAgent(root, dist);
await buildLightPackage(root);
await buildExtension(root, join(root, 'out', 'lockstep.vsix'));

// `lockstep/protocols/<name>`. Other folders of impl/, such as the runtime, are no protocols.
mkdirSync(join(dist, 'protocols'));
for (const name of readdirSync(join(root, 'models'))) {
  if (!existsSync(join(root, 'models', name, 'model.ts'))) continue;
  const text = `export * from '../impl/${name}/${name}.js';\n`;
  for (const ending of ['js', 'd.ts'])
    writeFileSync(join(dist, 'protocols', `${name}.${ending}`), text);
}

for (const program of ['lockstep', 'check', 'judge']) {
  const { hash, text } = await bundle(program, bundleAddress);
  writeFileSync(join(dist, `${program}.cjs`), `// ${Buffer.from(hash).toString('hex')}\n${text}`);
}

for (const [name, content] of Object.entries(await studyFiles())) {
  writeFileSync(join(dist, name), content);
}

const grammar = dirname(require.resolve('@tlaplus/tree-sitter-tlaplus/package.json'));
copyFileSync(join(grammar, 'tree-sitter-tlaplus.wasm'), join(dist, 'tree-sitter-tlaplus.wasm'));
copyFileSync(join(grammar, 'LICENSE'), join(dist, 'tree-sitter-tlaplus.LICENSE'));
// What is in dist/ finds the grammar here, and the sources find it in the package that it comes
// from.
const scope = { type: 'module', imports: { '#grammar': './tree-sitter-tlaplus.wasm' } };
writeFileSync(join(dist, 'package.json'), `${JSON.stringify(scope, undefined, 2)}\n`);

/**
 * Node can require an ES module, but TypeScript believes it only of a file that declares a CommonJS
 * module. `included`: the modules that the entry re-exports whole.
 */
async function typesForRequire(entry, ...included) {
  const exported = await import(pathToFileURL(join(dist, `${entry}.js`)).href);
  const texts = [entry, ...included].map((name) =>
    readFileSync(join(dist, `${name}.d.ts`), 'utf8'),
  );
  const lists = [...texts.join('\n').matchAll(/^export (?:type )?\{([^}]*)\}/gm)];
  // The last word of each item: `type Home as ProjectPaths`.
  const names = lists.flatMap(([, list]) => list.match(/\w+(?=\s*(,|$))/g));
  const types = names.filter((name) => !(name in exported));
  const values = Object.entries(exported).flatMap(([name, value]) => [
    `export declare const ${name}: typeof lockstep.${name};`,
    ...(/^class\b/.test(String(value)) ? [`export type ${name} = lockstep.${name};`] : []),
  ]);
  const from = `from './${entry}.js' with { 'resolution-mode': 'import' };`;
  const lines = [
    `import type * as lockstep ${from}`,
    ...values,
    `export type { ${types.join(', ')} } ${from}`,
  ];
  return `${lines.join('\n')}\n`;
}
