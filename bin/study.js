/**
 * Builds the files that all pages of the study site share: the player with the engine, the search,
 * the editor and the style. bin/build.js puts them into the package. In a checkout,
 * `lockstep study` rebuilds them.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
const require = createRequire(import.meta.url);

/** The texts of the shared files, by their names. */
export async function studyFiles() {
  const [main, search, editor, style] = await Promise.all([
    script('browser'),
    script('search'),
    script('editor'),
    studyStyle(),
  ]);
  return {
    // A function, so that the page can hand its text to a worker.
    'study.js': `var lockstepStudy=function(){${main}};lockstepStudy();\n`,
    'search.js': search,
    'editor.js': editor,
    'study.css': style,
  };
}

async function studyStyle() {
  const { build } = await import('esbuild');
  const entryPoints = [join(root, 'study', 'style', 'study.css')];
  const { outputFiles } = await build({ entryPoints, write: false, bundle: true, minify: true });
  return outputFiles[0].text;
}

async function script(entry) {
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: [`study/browser/${entry}.ts`],
    write: false,
    bundle: true,
    minify: true,
    format: 'iife',
    platform: 'browser',
    target: 'es2022',
    // Only the editor compiles TypeScript.
    external: entry === 'editor' ? ['ts-morph'] : ['sucrase', 'ts-morph'],
    define: { 'import.meta.url': '"file:///"' },
    plugins: [page, noNode],
    logLevel: 'silent',
  });
  return outputFiles[0].text;
}

/** `virtual:page`: see study/browser/virtual-page.d.ts. */
const page = {
  name: 'page',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^virtual:page$/ }, () => ({ path: 'page', namespace: 'page' }));
    onLoad({ filter: /.*/, namespace: 'page' }, () => ({
      contents: pageModule(),
      resolveDir: root,
    }));
  },
};

function pageModule() {
  const packed = (name) =>
    gzipSync(readFileSync(require.resolve(name)), { level: 9 }).toString('base64');
  return `
const grammar = ${JSON.stringify(packed('@tlaplus/tree-sitter-tlaplus/tree-sitter-tlaplus.wasm'))};
const runtime = ${JSON.stringify(packed('web-tree-sitter/web-tree-sitter.wasm'))};
export const grammarOf = (unpack) => ({ grammar: () => unpack(grammar), runtime: () => unpack(runtime) });
export async function sharedModule() {
  return import('./harness/model-api.ts');
}`;
}

/**
 * Replaces Node's built-in modules with empty ones. Bundled code imports them, but never calls
 * them.
 */
const noNode = {
  name: 'no node',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^node:|^(fs|path|module|url|fs\/promises)$/ }, ({ path }) => ({
      path,
      namespace: 'none',
    }));
    onLoad({ filter: /.*/, namespace: 'none' }, () => ({ contents: 'module.exports = {}' }));
  },
};

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  process.stdout.write(JSON.stringify(await studyFiles()));
}
