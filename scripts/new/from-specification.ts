/** `new --from`: a folder with a copy of a specification, a proposed model, and empty programs. */
import { existsSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { type ModelOutline, outlineModel, type Role } from '../../harness/conformance/api.ts';
import { textOf } from '../../harness/files.ts';
import { printable } from '../../harness/printable.ts';
import { loadFor } from '../../harness/project-paths.ts';
import type { LoadedSpec } from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';

/** `path` is the module or its configuration. Throws CommandError and DiagnosticError. */
export async function filesFromSpecification(
  name: string,
  path: string,
): Promise<Readonly<Record<string, string>>> {
  const configPath = resolve(path).replace(/\.tla$/, '.cfg');
  if (!configPath.endsWith('.cfg') || !existsSync(path))
    throw new CommandError(exitCodes.usage, `${path} is no .tla or .cfg file`);
  if (!existsSync(configPath)) {
    const hint = 'Write it, with the constants and SPECIFICATION, or INIT and NEXT.';
    throw new CommandError(exitCodes.usage, `${basename(configPath)} is missing`, hint);
  }
  const specs = dirname(configPath);
  const config = basename(configPath);
  const spec = (await loadFor({ specs, sources: [], root: specs }, config)) as LoadedSpec;
  const outline = outlineModel(spec);
  if (outline === undefined) {
    const hint = 'Give each infinite set in Init a finite value in the configuration.';
    throw new CommandError(
      exitCodes.usage,
      `the initial states of ${config} cannot be listed`,
      hint,
    );
  }
  const modules = [...spec.specification.texts.keys()]
    .map((file) => resolve(specs, basename(file)))
    .filter((file) => existsSync(file));
  const copies = [...modules, configPath].map((file) => [
    `${name}/${basename(file)}`,
    textOf(file) ?? '',
  ]);
  return {
    ...Object.fromEntries(copies),
    [`${name}/${name}.ts`]: programsText(name, outline.roles),
    [`${name}/model.ts`]: modelText(name, config, outline),
  };
}

function programsText(name: string, roles: readonly Role[]): string {
  const nodes = [...new Set(roles.flatMap((role) => role.nodes))];
  const programs = new Map<string, string[]>();
  for (const node of nodes) {
    const values = new Map(
      roles.filter((role) => role.nodes.includes(node)).flatMap((role) => [...role.fields]),
    );
    const fields = [
      ...(values.has('self') ? [] : ['self']),
      ...[...values].map(([field, value]) => `${propertyText(field)}: ${value}`),
    ]
      .map((line) => `      ${line},\n`)
      .join('');
    programs.set(fields, [...(programs.get(fields) ?? []), node]);
  }
  const texts = [...programs].map(
    (
      [fields, own],
      index,
    ) => `/** The program of ${commentText(own.join(', '))}. Its fields are those of Init. */
const role${index + 1}: Program<object> = {
  start: (self) => ({
    state: {
${fields}    },
    effects: [],
  }),
  receive: () => undefined,
};
`,
  );
  const table = [...programs.values()].flatMap((own, index) =>
    own.map((node) => `  [${JSON.stringify(node)}, role${index + 1}],\n`),
  );
  return `import type { Program, Protocol } from 'lockstep';

${texts.join('\n')}
const programs = new Map([
${table.join('')}]);

export const protocol: Protocol = {
  name: '${name}',
  nodes: [...programs.keys()],
  clients: [],
  program: (node) => programs.get(node) as Program<object>,
};
`;
}

/** In an object literal, a plain `__proto__` would set the prototype. */
function propertyText(name: string): string {
  if (name === '__proto__') return `['${name}']`;
  return /^[a-z_]\w*$/i.test(name) ? name : JSON.stringify(name);
}

/** A specification's strings may contain what ends a comment. */
function commentText(text: string): string {
  return printable(text).replaceAll('*/', '*\\/');
}

function modelText(name: string, config: string, outline: ModelOutline): string {
  const { hidden, network, link, canReorder, doubts } = outline;
  const comments = doubts.flatMap((doubt) =>
    `To decide: ${commentText(doubt)}`.match(/\S.{0,93}(?= |$)|\S+/g),
  );
  return `import { defineModel, mapByName } from 'lockstep/model';
import { protocol } from './${name}.ts';

export const model = defineModel({
  name: '${name}',
  replay: {
    config: ${JSON.stringify(config)},
    protocol,
    workload: () => [],
    // List the faults that the specification models, and that the workload lets occur.
    faults: [${canReorder ? "'reordering'" : ''}],${link === undefined ? '' : `\n    ${link},`}
  },
${comments.map((line) => `  // ${line}\n`).join('')}  // This is a proposal. Hide only what the code does not have, because nothing hidden is compared.
  mapping: mapByName({${network === undefined ? '' : `\n    network: ${network},`}
    hidden: [${hidden.map((variable) => `'${variable}'`).join(', ')}],
  }),
});
`;
}
