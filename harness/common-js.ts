/** Compiles a user's module, so that it can be evaluated synchronously, and more than once. */
import { mayHaveExportList, withSingleExports } from './conformance/mutants/export-lists.ts';
import { compileStringNames, mayHaveStringName } from './conformance/mutants/string-names.ts';
import { dependency } from './files.ts';

/**
 * Returns the text of a function of `require`, `exports` and `import.meta`.
 *
 * An ES module may declare the names that CommonJS provides, such as `__dirname`, so its code
 * becomes an arrow function. The compiler's output uses two of them, `require` and `exports`. If
 * the module declares one, its own uses are marked during the compilation, and the unmarked ones
 * are then renamed.
 */
export function toCommonJs(text: string, filePath: string): string {
  const { transform } = dependency<typeof import('sucrase')>('sucrase');
  const mark = '_lockstepMark';
  const declared = ['require', 'exports'].filter((name) =>
    new RegExp(`\\b(const|let|function)\\s+${name}\\b`).test(text),
  );
  const suffixed = (source: string, suffix: string): string =>
    source.replace(/\b(require|exports)\b/g, (name) =>
      declared.includes(name) ? name + suffix : name,
    );
  const compile = (source: string): string =>
    transform(suffixed(source.replace(/^#!/, '//'), mark), {
      transforms: /ts$/.test(filePath) ? ['typescript', 'imports'] : ['imports'],
      disableESTransforms: true,
      preserveDynamicImport: true,
      filePath,
    }).code;
  let code = compile(text);
  if (mayHaveExportList(code) || mayHaveStringName(code)) {
    const { ts } = dependency<typeof import('ts-morph')>('ts-morph');
    code = compileStringNames(withSingleExports(text, ts), ts, compile);
  }
  const body = suffixed(code, '$cjs')
    .replaceAll(mark, '')
    .replace(/(?<![\w$.'"`])import\.meta\b/g, () => 'meta$cjs');
  return `(require$cjs, exports$cjs, meta$cjs) => {${body}\n}`;
}
