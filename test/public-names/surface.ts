/**
 * Reads the public names of a checkout: exports, fields of types and models, commands, flags, exit
 * codes and scripts.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Command } from 'commander';
import { Project, ts } from 'ts-morph';

/** The names under each subject, such as `flags of check`, with spaces between them. */
export type Surface = Readonly<Record<string, string>>;

type Subject = readonly [subject: string, names: readonly string[]];

/** `soak.bounds.stateGrowth.factor` has this many parts. */
const modelDepth = 4;

export async function surfaceOf(checkout: string): Promise<Surface> {
  const { exports, scripts } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
  const { exitCodes } = await load(checkout, 'scripts/command/exit-codes.ts');
  const subjects: readonly Subject[] = [
    ['entry points', Object.keys(exports)],
    ['scripts', Object.keys(scripts)],
    ['exit codes', Object.entries(exitCodes).map((entry) => entry.join('='))],
    ...(await commandsOf(checkout)),
    ...(await exportsOf(checkout)),
  ];
  return Object.fromEntries(
    subjects
      .filter(([, names]) => names.length > 0)
      .map(([subject, names]) => [subject, [...new Set(names)].sort().join(' ')]),
  );
}

const load = (checkout: string, file: string) => import(pathToFileURL(join(checkout, file)).href);

/**
 * `--help` omits older names, and no release exports its commands, so they are taken from the call
 * that parses.
 */
async function commandsOf(checkout: string): Promise<readonly Subject[]> {
  const { run } = await load(checkout, 'scripts/lockstep.ts');
  const { prototype } = createRequire(join(checkout, 'package.json'))('commander').Command;
  const { parseAsync } = prototype;
  const commands: Command[] = [];
  prototype.parseAsync = function (this: Command): void {
    commands.push(...this.commands);
  };
  try {
    await run([]);
  } finally {
    prototype.parseAsync = parseAsync;
  }
  return [
    ['commands', commands.flatMap((command) => [command.name(), ...command.aliases()])],
    ...commands.map(
      (command): Subject => [
        `flags of ${command.name()}`,
        command.options.flatMap(({ long, short, argChoices = [] }) => [
          ...[long, short].filter((flag) => flag !== undefined),
          ...argChoices.map((choice) => `${long}=${choice}`),
        ]),
      ],
    ),
  ];
}

async function exportsOf(checkout: string): Promise<readonly Subject[]> {
  const subjects: Subject[] = [];
  const protocols = readdirSync(join(checkout, 'models')).filter((name) =>
    existsSync(join(checkout, 'models', name, 'model.ts')),
  );
  const entries = Object.entries({
    lockstep: 'harness/lockstep.ts',
    'lockstep/model': 'harness/model-api.ts',
    'lockstep/concurrent': 'concurrent/concurrent.ts',
    'lockstep/node': 'impl/runtime/node.ts',
    ...Object.fromEntries(
      protocols.map((name) => [`lockstep/protocols/${name}`, `impl/${name}/${name}.ts`]),
    ),
  });
  const project = new Project({
    compilerOptions: {
      strict: true,
      module: ts.ModuleKind.NodeNext,
      lib: ['lib.es2023.d.ts'],
      types: [],
    },
  });
  const files = entries.map(
    ([entry, file]) => [entry, project.addSourceFileAtPath(join(checkout, file))] as const,
  );
  const checker = project.getTypeChecker().compilerObject;
  for (const [entry, file] of files) {
    const exported = checker
      .getExportsOfModule(file.getSymbolOrThrow().compilerSymbol)
      .map((symbol) => ({
        name: symbol.name,
        target: symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol,
      }));
    const types = exported.filter(({ target }) => target.flags & ts.SymbolFlags.Type);
    subjects.push([
      `values of ${entry}`,
      Object.keys(await import(pathToFileURL(file.getFilePath()).href)),
    ]);
    subjects.push([`types of ${entry}`, types.map(({ name }) => name)]);
    // `lockstep` has the types of `lockstep/model` too. The states and messages of a protocol may
    // change with its revision.
    for (const { name, target } of entry === 'lockstep/model' ? [] : types)
      if (!entry.includes('/protocols/') || name.endsWith('Options'))
        subjects.push([
          `fields of ${name} in ${entry}`,
          fieldsOf(
            checker,
            checker.getDeclaredTypeOfSymbol(target),
            name === 'ModelDefinition' ? modelDepth : 1,
          ),
        ]);
  }
  return subjects;
}

/**
 * The paths of the fields, through unions and arrays, without those of libraries and of the
 * language.
 */
function fieldsOf(checker: ts.TypeChecker, type: ts.Type, depth: number): readonly string[] {
  if (type.isUnion()) return type.types.flatMap((each) => fieldsOf(checker, each, depth));
  if (checker.isArrayLikeType(type)) {
    const item = type.getNumberIndexType();
    return item === undefined || depth === 1 ? [] : fieldsOf(checker, item, depth);
  }
  return type
    .getProperties()
    .filter(
      ({ name, declarations }) =>
        /^[a-z]\w*$/i.test(name) && !declarations?.[0]?.getSourceFile().isDeclarationFile,
    )
    .flatMap((field) => [
      field.name,
      ...(depth === 1 ? [] : fieldsOf(checker, checker.getTypeOfSymbol(field), depth - 1)).map(
        (path) => `${field.name}.${path}`,
      ),
    ]);
}
