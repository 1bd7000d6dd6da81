/**
 * Finds the mutants that do not type-check. All are checked in one program, each as a separate file
 * beside its original, so that the library types are loaded once. Importing files are not checked:
 * signatures are explicit, so a changed body does not affect them. Types of packages and of Node
 * are not available, so errors that the original file also has are ignored.
 */
import type { Project, ts } from 'ts-morph';

export interface TypeCheckInput {
  /** All files of the implementation, by their paths. */
  readonly files: ReadonlyMap<string, string>;
  /** The mutants: by key, the file and its changed text. */
  readonly mutants: readonly {
    readonly key: string;
    readonly file: string;
    readonly text: string;
  }[];
  /** Only errors with such a message count. Default: all. */
  readonly only?: RegExp;
}

/**
 * A cache of the project, so that the library types are loaded once. It has no source files between
 * calls.
 */
let cachedProject: Promise<Project> | undefined;

async function emptyProject(): Promise<Project> {
  const { Project, ts } = await import('ts-morph');
  const project = new Project({
    useInMemoryFileSystem: true,
    compilerOptions: {
      target: ts.ScriptTarget.ES2022,
      lib: ['lib.es2023.d.ts'],
      module: ts.ModuleKind.NodeNext,
      moduleResolution: ts.ModuleResolutionKind.NodeNext,
      allowImportingTsExtensions: true,
      noEmit: true,
      strict: true,
      noUncheckedIndexedAccess: true,
      exactOptionalPropertyTypes: true,
      noFallthroughCasesInSwitch: true,
      skipLibCheck: true,
      types: [],
    },
  });
  project.getFileSystem().writeFileSync('/package.json', '{ "type": "module" }');
  return project;
}

/** The first new compiler error of each mutant, by key. */
export async function typeErrors(input: TypeCheckInput): Promise<ReadonlyMap<string, string>> {
  const { ts } = await import('ts-morph');
  cachedProject ??= emptyProject();
  const project = await cachedProject;
  for (const [path, text] of input.files) project.createSourceFile(`/${path}`, text);
  const copies = input.mutants.map(({ file, text }, index) =>
    project.createSourceFile(`/${file.replace(/\.ts$/, `.mutant${index}.ts`)}`, text),
  );
  const program = project.getProgram().compilerObject;
  const errorsIn = (source: ts.SourceFile | undefined): readonly string[] =>
    [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)].map(
      ({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n').split('\n')[0] ?? '',
    );
  const original = new Map<string, readonly string[]>();
  const originalErrors = (file: string): readonly string[] => {
    const known = original.get(file) ?? errorsIn(project.getSourceFile(`/${file}`)?.compilerNode);
    original.set(file, known);
    return known;
  };
  const errors = new Map<string, string>();
  for (const [index, { key, file }] of input.mutants.entries()) {
    const known = [...originalErrors(file)];
    const own = errorsIn(copies[index]?.compilerNode).find((message) => {
      const at = known.indexOf(message);
      if (at >= 0) known.splice(at, 1);
      return at < 0 && (input.only?.test(message) ?? true);
    });
    if (own !== undefined) errors.set(key, own);
  }
  for (const file of project.getSourceFiles()) project.removeSourceFile(file);
  return errors;
}
