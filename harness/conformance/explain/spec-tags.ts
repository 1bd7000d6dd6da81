/**
 * Finds the function that implements a spec action by its `@spec Module!Action` tag. The caller
 * supplies the source texts, because the harness reads no files. The text is scanned, not parsed,
 * so that reporting a failure needs no compiler.
 */

export interface SourceFile {
  /** Relative to the repository: `impl/two-phase-commit/participant.ts`. */
  readonly path: string;
  readonly text: string;
}

/** Returns the source files of the implementation. Called only when a report needs them. */
export type Sources = () => readonly SourceFile[];

export interface SourcePlace {
  readonly name: string;
  readonly file: string;
  /** The line of the function's name, from 1. */
  readonly line: number;
  /** The tag as it is written: `TwoPhaseCommit!Prepare`. */
  readonly spec: string;
}

const tag = /@spec\s+([A-Za-z_]\w*)!([A-Za-z_]\w*)/g;
const declaration =
  /^(?:export\s+)?(?:default\s+)?(?:(?:async\s+)?function\*?\s+|(?:const|let)\s+|(?:(?:static|private|public|async)\s+)*)([A-Za-z_$][\w$]*)\s*(?:=|\(|<|:)/;

/** Every tagged function by the action it implements, in the order of the files. */
export function taggedFunctions(
  files: readonly SourceFile[],
): ReadonlyMap<string, readonly SourcePlace[]> {
  const places = new Map<string, SourcePlace[]>();
  for (const { path, text } of files) {
    for (const match of text.matchAll(tag)) {
      const [, module, action] = match as unknown as [string, string, string];
      const found = declarationAfter(text, match.index);
      if (found === undefined) continue;
      const place = { ...found, file: path, spec: `${module}!${action}` };
      places.set(action, [...(places.get(action) ?? []), place]);
    }
  }
  return places;
}

/** The tag that covers a character of a line, counted from 0. */
export function tagAt(
  line: string,
  character: number,
): Record<'module' | 'action', string> | undefined {
  const [, module, action] =
    [...line.matchAll(tag)].find(
      ({ 0: text, index }) => index <= character && character <= index + text.length,
    ) ?? [];
  return module === undefined || action === undefined ? undefined : { module, action };
}

/** The first line of code after the comment that holds the tag. */
function declarationAfter(text: string, from: number): { name: string; line: number } | undefined {
  const end = text.indexOf('*/', from);
  if (end < 0) return undefined;
  const lines = text.slice(end + 2).split('\n');
  const skipped = lines.findIndex((line) => line.trim() !== '');
  const code = lines[skipped]?.trim();
  const name = code === undefined ? undefined : declaration.exec(code)?.[1];
  if (name === undefined) return undefined;
  return { name, line: text.slice(0, end).split('\n').length + skipped };
}

/**
 * Lists the tags that name no definition, with their locations. A function with such a tag never
 * appears in a report. `moduleText` returns the source of a module, or undefined if it does not
 * exist.
 */
export function unknownTags(
  files: readonly SourceFile[],
  moduleText: (module: string) => string | undefined,
): readonly string[] {
  return files.flatMap(({ path, text }) =>
    [...text.matchAll(tag)].flatMap(({ index, 1: module = '', 2: action = '' }) => {
      const spec = moduleText(module);
      const definition = new RegExp(`\\b${action}\\s*(\\([^=]*\\))?\\s*==`);
      if (spec !== undefined && definition.test(spec)) return [];
      const line = text.slice(0, index).split('\n').length;
      const why =
        spec === undefined ? `there is no ${module}.tla` : `${module}.tla defines no ${action}`;
      return [`${path}:${line}: @spec ${module}!${action}, but ${why}`];
    }),
  );
}
