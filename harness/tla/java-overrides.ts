/**
 * Finds the Java code that TLC would run in place of TLA+ definitions. With `Digest.class` beside
 * `Digest.tla`, TLC calls the methods of the class, and the definitions are only placeholders. The
 * engine cannot run Java, so it gives no verdict on such a specification.
 */
import { DiagnosticError } from './diagnostic.ts';
import type { FileResolver } from './resolver.ts';
import type { Module, Span } from './syntax/ast.ts';

export interface JavaOverride {
  /** The path of the .class file, or of a .java file that has not been compiled. */
  readonly file: string;
  /** TLC loads only a class. Beside a mere source file, it evaluates the definitions too. */
  readonly isCompiled: boolean;
  /** The position of the module. */
  readonly span: Span;
}

/** TLC asks this class for overrides of any module, if the class is on its class path. */
const indexClass = 'tlc2/overrides/TLCOverrides';

/** The first of the modules is the root. */
export function findJavaOverrides(
  modules: readonly Module[],
  resolver: FileResolver,
): JavaOverride[] {
  const [root] = modules;
  if (root === undefined) return [];
  return [...modules, { name: indexClass, span: root.span }].flatMap(({ name, span }) => {
    const find = (ending: string): string | undefined =>
      resolver.findOther?.(name + ending, [span.file, root.span.file]);
    const compiled = find('.class');
    const file = compiled ?? find('.java');
    return file === undefined ? [] : [{ file, isCompiled: compiled !== undefined, span }];
  });
}

interface WithOverrides {
  readonly javaOverrides: readonly JavaOverride[];
}

/** Why the engine's result may differ from TLC's, or `undefined` if no class overrides anything. */
export function doubtAboutJava({ javaOverrides }: WithOverrides): string | undefined {
  const files = javaOverrides.filter(({ isCompiled }) => isCompiled).map(({ file }) => file);
  if (files.length === 0) return undefined;
  return `TLC replaces definitions with the Java code of ${files.join(' and ')}, which Lockstep's engine cannot run`;
}

export function remarksOnJava({ javaOverrides }: WithOverrides): string[] {
  return javaOverrides
    .filter(({ isCompiled }) => !isCompiled)
    .map(({ file }) => `${file} is not compiled, so the TLA+ definitions are used, as in TLC`);
}

/** For uses of a specification whose results have no remarks. Throws DiagnosticError. */
export function refuseJava<Loaded extends WithOverrides>(spec: Loaded): Loaded {
  const message = doubtAboutJava(spec);
  const span = spec.javaOverrides.find(({ isCompiled }) => isCompiled)?.span;
  if (message === undefined || span === undefined) return spec;
  const hint = 'use `lockstep tlc`; or, if the TLA+ definitions mean the same, move the class away';
  throw new DiagnosticError([{ code: 'TLA410', message, span, hint }]);
}
