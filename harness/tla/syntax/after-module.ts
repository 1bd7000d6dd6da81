/** Explains an unknown name whose definition stands below the end of a module. */
import type { Diagnostic } from '../diagnostic.ts';

const unknownName =
  /^the (?:name|operator) (\w+) is not defined|^module \w+ has no .* named (\w+)$/;

/** The text after `====` is a comment, so a definition there has no effect. */
export function withDefinitionsAfterEnd(
  diagnostics: readonly Diagnostic[],
  texts: ReadonlyMap<string, string>,
): Diagnostic[] {
  let places: ReadonlyMap<string, string> | undefined;
  return diagnostics.map((diagnostic) => {
    const [, inModule, inConfig] = unknownName.exec(diagnostic.message) ?? [];
    const name = inModule ?? inConfig;
    if (name === undefined) return diagnostic;
    places ??= new Map([...texts].flatMap(([file, text]) => definitionsAfterEnd(file, text)));
    const place = places.get(name);
    if (place === undefined) return diagnostic;
    const hint = `its definition at ${place} is below the ==== that ends the module: move it up`;
    return { ...diagnostic, hint };
  });
}

/** Each name with its file and line. Modules may be nested, or follow each other in one file. */
function definitionsAfterEnd(file: string, text: string): [string, string][] {
  const found: [string, string][] = [];
  let depth = 0;
  let hasEnded = false;
  for (const [i, line] of text.split('\n').entries()) {
    if (/^\s*-{4,}\s*MODULE\b/.test(line)) depth++;
    else if (/^\s*={4,}/.test(line)) {
      hasEnded ||= depth === 1;
      depth = Math.max(0, depth - 1);
    } else if (hasEnded && depth === 0) {
      const name = /^\s*(\w+)\s*(?:[([][^=]*)?==/.exec(line)?.[1];
      if (name !== undefined) found.push([name, `${file}:${i + 1}`]);
    }
  }
  return found;
}
