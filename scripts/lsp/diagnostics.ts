/** The errors and warnings of one open file, in the form of the protocol. */
import { basename, dirname } from 'node:path';
import type { Diagnostic as Shown } from 'vscode-languageserver';
import { InputError } from '../../harness/project-file-error.ts';
import {
  analyseConfig,
  type Diagnostic,
  DiagnosticError,
  type Problems,
  references,
  type Span,
} from '../../harness/tla/api.ts';
import { Positions } from './positions.ts';
import type { Workspace } from './workspace.ts';

const severities = { errors: 1, warnings: 2 } as const;

/** A missing EXTENDS can cause thousands of errors, which would only slow the editor down. */
const shownMax = 200;

export function diagnosticsOf(workspace: Workspace, file: string): Shown[] {
  const firstLine = { file, line: 1, column: 1, endLine: 1, endColumn: Number.MAX_SAFE_INTEGER };
  const { imports, ...problems } = problemsOf(workspace, file, firstLine);
  const positions = new Positions(workspace.read(file));
  const show = ({ code, message, hint, span }: Diagnostic, severity: 1 | 2): Shown => {
    const text = hint === undefined ? message : `${message}: ${hint}`;
    const common = { code, severity, source: 'lockstep' };
    if (span.file === file) return { ...common, range: positions.rangeOf(span), message: text };
    // A mistake in another file is shown at the name that brings that file in.
    const range = positions.rangeOf(imports?.get(basename(span.file, '.tla')) ?? firstLine);
    return { ...common, range, message: `${basename(span.file)}:${span.line}: ${text}` };
  };
  const all = (['errors', 'warnings'] as const).flatMap((kind) =>
    problems[kind].slice(0, shownMax).map((each) => show(each, severities[kind])),
  );
  // Each instance of a module, and each copy of a PlusCal macro, repeats its mistakes.
  return [...new Map(all.map((each) => [JSON.stringify(each), each])).values()];
}

function problemsOf(
  workspace: Workspace,
  file: string,
  firstLine: Span,
): Problems & { readonly imports?: ReadonlyMap<string, Span> } {
  try {
    if (workspace.isConfig(file))
      return analyseConfig(file, workspace.moduleOf(file), workspace.resolver(dirname(file)));
    if (!file.endsWith('.tla')) return { errors: [], warnings: [] };
    const { errors, warnings, loaded } = workspace.analysis(file);
    const names = loaded.root === undefined ? [] : references(loaded.root).toReversed();
    return { errors, warnings, imports: new Map(names.map(({ name, span }) => [name, span])) };
  } catch (error) {
    if (error instanceof DiagnosticError) return { errors: error.diagnostics, warnings: [] };
    if (!(error instanceof InputError)) throw error;
    return { errors: [{ code: 'TLA200', message: error.message, span: firstLine }], warnings: [] };
  }
}
