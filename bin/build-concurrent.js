/**
 * Builds `lockstep/concurrent` as CommonJS, because Jest's `require` cannot load an ES module, and
 * the package `lockstep-concurrent`, which is that entry and the command `race`. Both need the
 * compiled files in dist/.
 */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { bundleAddress, bundledBuilds, onlyUsed } from './bundle.js';

/** `loadTla` is the body of the function that loads the TLA+ engine, which is never bundled. */
function bundle(root, loadTla, options) {
  const contents = `
    import { realProcess } from '../control/real-process.ts';
    export async function loadTla() { ${loadTla} }`;
  const setup = ({ onLoad }) => onLoad({ filter: /load-tla\.ts$/ }, () => ({ contents }));
  return build({
    absWorkingDir: root,
    entryPoints: {
      concurrent: 'concurrent/concurrent.ts',
      'concurrent-setup': 'concurrent/setup.ts',
    },
    outExtension: { '.js': '.cjs' },
    bundle: true,
    platform: 'node',
    target: 'node20',
    define: { 'import.meta.url': '__filename' },
    plugins: [{ name: 'load-tla', setup }],
    ...options,
  });
}

/** The agent of `lockstep race`, which lies beside the command line. */
export function buildAgent(root, folder) {
  const entryPoints = { 'race-agent': 'concurrent/race/agent/agent.ts' };
  return bundle(root, '', { entryPoints, outdir: folder });
}

/** The command line of the light package. It takes from the harness only what it uses. */
function buildLightCommand(root, outdir) {
  return build({
    absWorkingDir: root,
    entryPoints: ['scripts/race/light.ts'],
    outfile: join(outdir, 'bin/lockstep.cjs'),
    bundle: true,
    platform: 'node',
    target: 'node20',
    metafile: true,
    banner: {
      js: "#!/usr/bin/env node\n'use strict';\nconst __address = require('node:url').pathToFileURL(__filename).href;",
    },
    ...bundleAddress,
    alias: bundledBuilds,
    plugins: [onlyUsed],
  });
}

/** Node's own `require` can load the engine, although it is an ES module. */
export function buildCommonJs(root) {
  const loadTla = `return realProcess.getBuiltinModule('node:module').createRequire(__filename)('./concurrent/oracles/tla.js');`;
  return bundle(root, loadTla, { outdir: 'dist', packages: 'external' });
}

/** memfs is bundled, because it installs 14 MB of which the entry needs a fortieth. */
export async function buildLightPackage(root) {
  const outdir = join(root, 'out/lockstep-concurrent');
  const external = [
    '@sinonjs/fake-timers',
    'acorn',
    'fast-check',
    'import-meta-resolve',
    'sucrase',
  ];
  const loadTla = `throw new TypeError('A TLA+ specification needs the package lockstep, which has the engine');`;
  rmSync(outdir, { recursive: true, force: true });
  const { metafile } = await bundle(root, loadTla, { outdir, external, metafile: true });
  const command = await buildLightCommand(root, outdir);
  await buildAgent(root, join(outdir, 'bin'));
  const bundled = { ...metafile.inputs, ...Object.values(command.metafile.outputs)[0].inputs };
  copyTypes(join(root, 'dist'), outdir);
  const read = (path) => readFileSync(join(root, path), 'utf8');
  const full = JSON.parse(read('package.json'));
  const shared = ['version', 'license', 'type', 'engines'];
  // The other optional peer serves the language server, which this package does not have.
  const drivers = ['mongodb', 'mysql2', 'pg'];
  const manifest = {
    name: 'lockstep-concurrent',
    description: 'Finds races and crash bugs in unchanged async code and Node services',
    ...pick(full, shared),
    peerDependencies: pick(full.peerDependencies, drivers),
    peerDependenciesMeta: pick(full.peerDependenciesMeta, drivers),
    bin: { lockstep: 'bin/lockstep.cjs' },
    exports: {
      '.': {
        types: { require: './concurrent.d.cts', default: './concurrent/concurrent.d.ts' },
        default: './concurrent.cjs',
      },
      './setup': './concurrent-setup.cjs',
      './package.json': './package.json',
    },
    dependencies: pick(full.dependencies, external),
  };
  const renamed = (path) => read(path).replaceAll('lockstep/concurrent', manifest.name);
  const files = {
    'package.json': `${JSON.stringify(manifest, undefined, 2)}\n`,
    'concurrent.cjs': renamed('out/lockstep-concurrent/concurrent.cjs'),
    'concurrent.md': renamed('docs/concurrent.md'),
    'race.md': renamed('docs/race.md'),
    'README.md': renamed('docs/services.md'),
    'reference/reasons.md': renamed('docs/reference/reasons.md'),
    'reference/simulation.md': renamed('docs/reference/simulation.md'),
    LICENSE: [read('LICENSE'), ...licences(root, Object.keys(bundled))].join('\n\n'),
  };
  mkdirSync(join(outdir, 'reference'), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(outdir, name), text);
}

function pick(object, keys) {
  return Object.fromEntries(keys.map((key) => [key, object[key]]));
}

/** Copies the entry's declarations, and those that they import. */
function copyTypes(from, to) {
  const paths = new Set(['concurrent.d.cts']);
  for (const path of paths) {
    cpSync(join(from, path), join(to, path));
    const text = readFileSync(join(from, path), 'utf8');
    for (const [, name] of text.matchAll(/(?:from |import\()['"](\.[^'"]*)\.[jt]s['"]/g))
      paths.add(join(dirname(path), `${name}.d.ts`));
  }
}

/** The licences of the packages that contain these files. */
export function licences(root, inputs) {
  const folders = inputs.flatMap((path) => path.match(/.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []);
  return [...new Set(folders)].map((folder) => {
    const read = (name) => readFileSync(join(root, folder, name), 'utf8');
    const { name, version, license } = JSON.parse(read('package.json'));
    const texts = readdirSync(join(root, folder)).filter((file) =>
      /^(licen[cs]e|notice)/i.test(file),
    );
    return [`This package includes ${name} ${version} (${license}).`, ...texts.map(read)].join(
      '\n\n',
    );
  });
}
