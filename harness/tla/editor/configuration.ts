/** The errors and warnings of a .cfg file, as `check` finds them before its search. */
import { parseConfig } from '../config/config.ts';
import { initialOnlyProperties } from '../config/ignored.ts';
import { type Diagnostic, DiagnosticError } from '../diagnostic.ts';
import type { FileResolver } from '../resolver.ts';
import { loadSpecification } from '../specification.ts';
import type { Problems } from './analysis.ts';

/** Without `specPath`, the module is unknown, and only the syntax is checked. */
export function analyseConfig(
  file: string,
  specPath: string | undefined,
  resolver: FileResolver,
): Problems {
  const text = resolver.read(file) ?? '';
  const { config, diagnostics } = parseConfig(text, file);
  if (specPath === undefined || diagnostics.length > 0)
    return { errors: diagnostics, warnings: [] };
  try {
    const spec = loadSpecification({ resolver, specPath, config: { text, file } });
    const { resolved, remarks, remarksOnCounterexamples = [] } = spec;
    const located = initialOnlyProperties(config, resolved);
    const span = { file, line: 1, column: 1, endLine: 1, endColumn: 1 };
    const others = [...remarks, ...remarksOnCounterexamples].map(
      (message): Diagnostic => ({ code: 'CFG500', message, span }),
    );
    return { errors: [], warnings: [...located, ...others] };
  } catch (error) {
    if (!(error instanceof DiagnosticError)) throw error;
    return { errors: error.diagnostics, warnings: [] };
  }
}
