/**
 * Packs the extension for VS Code (scripts/vscode/) as a .vsix, which is a zip file with two XML
 * manifests. Its folder lockstep/ is laid out like the installed package, but has only the commands
 * `check` and `lsp`.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { zipSync } from 'fflate';
import { licences } from './build-concurrent.js';
import { bundle, bundleAddress } from './bundle.js';

export async function buildExtension(root, file) {
  const read = (path) => readFileSync(join(root, path));
  const { version } = JSON.parse(read('package.json'));
  const manifest = { ...JSON.parse(read('scripts/vscode/manifest.json')), version };
  const client = await build({
    absWorkingDir: root,
    entryPoints: ['scripts/vscode/extension.ts'],
    bundle: true,
    platform: 'node',
    target: 'node20',
    external: ['vscode'],
    metafile: true,
    write: false,
  });
  const { hash, text, imports } = await bundle('editor', bundleAddress);
  const program = `// ${Buffer.from(hash).toString('hex')}\n${text}`;
  const grammar = 'node_modules/@tlaplus/tree-sitter-tlaplus/tree-sitter-tlaplus.wasm';
  const copied = [
    ...['lockstep.js', 'program.js', 'v8-flags.js'].map((name) => `bin/${name}`),
    ...['package.json', 'web-tree-sitter.wasm'].map(
      (name) => `node_modules/web-tree-sitter/${name}`,
    ),
    ...readdirSync(join(root, 'specs/lib')).flatMap((name) =>
      name.endsWith('.tla') ? [`specs/lib/${name}`] : [],
    ),
  ];
  const inputs = [...Object.keys({ ...client.metafile.inputs, ...imports }), grammar];
  const scope = { version, type: 'module', imports: { '#grammar': './dist/grammar.wasm' } };
  const contents = {
    'package.json': JSON.stringify(manifest, undefined, 2),
    'extension.cjs': client.outputFiles[0].text,
    'grammar.json': read('scripts/vscode/grammar.json'),
    'language.json': read('scripts/vscode/language.json'),
    'LICENSE.txt': [read('LICENSE'), ...licences(root, inputs)].join('\n\n'),
    'lockstep/package.json': JSON.stringify(scope),
    // bin/lockstep.js chooses between these two by the command.
    'lockstep/dist/lockstep.cjs': program,
    'lockstep/dist/check.cjs': program,
    'lockstep/dist/grammar.wasm': read(grammar),
    ...Object.fromEntries(copied.map((path) => [`lockstep/${path}`, read(path)])),
  };
  const entries = [
    ['[Content_Types].xml', contentTypes],
    ['extension.vsixmanifest', packageManifest(manifest)],
    ...Object.entries(contents).map(([path, content]) => [`extension/${path}`, content]),
  ];
  mkdirSync(dirname(file), { recursive: true });
  const bytes = entries.map(([path, content]) => [path, Buffer.from(content)]);
  writeFileSync(file, zipSync(Object.fromEntries(bytes)));
}

const contentTypes = `<?xml version="1.0" encoding="utf-8"?>
<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
${['cjs', 'js', 'json', 'tla', 'txt', 'vsixmanifest', 'wasm']
  .map((ending) => `  <Default Extension=".${ending}" ContentType="application/octet-stream"/>`)
  .join('\n')}
</Types>
`;

function packageManifest({ name, publisher, version, displayName, description, engines }) {
  return `<?xml version="1.0" encoding="utf-8"?>
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id="${name}" Version="${version}" Publisher="${publisher}"/>
    <DisplayName>${displayName}</DisplayName>
    <Description xml:space="preserve">${description}</Description>
    <Properties>
      <Property Id="Microsoft.VisualStudio.Code.Engine" Value="${engines.vscode}"/>
    </Properties>
  </Metadata>
  <Installation><InstallationTarget Id="Microsoft.VisualStudio.Code"/></Installation>
  <Dependencies/>
  <Assets>
    <Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true"/>
  </Assets>
</PackageManifest>
`;
}
