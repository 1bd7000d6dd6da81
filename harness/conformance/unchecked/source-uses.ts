/**
 * How source code uses the name of a field. This is a search of the text, which errs in one
 * direction: any use that is not plainly a read may set the field.
 */

export interface Uses {
  readonly isRead: boolean;
  readonly mayBeSet: boolean;
}

/**
 * Code that the texts lack may set any field: a package other than Lockstep's entry points, or one
 * loaded by a call.
 */
const foreignImport =
  /\bfrom\s*['"](?!\.|node:|lockstep(?:\/model)?['"])|\b(?:import|require)\s*\(/;

/** `name` must be an identifier. Without `texts`, any use is possible. */
export function usesOfField(name: string, texts: readonly string[] | undefined): Uses {
  if (texts === undefined) return { isRead: true, mayBeSet: true };
  const word = new RegExp(`\\b${name}\\b`);
  const code = texts.map(withoutComments).filter((text) => word.test(text));
  const isRead = code.some((text) => withoutReads(text, name) !== text);
  const mayBeSet =
    code.some((text) => word.test(withoutReads(text, name))) ||
    texts.some((text) => foreignImport.test(withoutComments(text)));
  return { isRead, mayBeSet };
}

/** Only comments that begin a line, since `//` and `/*` elsewhere may be in a string. */
export function withoutComments(text: string): string {
  return text.replace(/^[ \t]*(?:\/\/.*|\/\*[\s\S]*?\*\/)/gm, '');
}

/**
 * Removes `.name` unless it is assigned, and patterns such as `({ name }) =>`, with the uses of
 * their variable.
 */
function withoutReads(text: string, name: string): string {
  const property = new RegExp(`(?<!\\.)\\.${name}\\b(?!\\s*(?:[-+*/|&?]*=(?!=)|\\+\\+|--))`, 'g');
  const pattern = new RegExp(
    `\\{[\\w\\s,]*\\b${name}\\b[\\w\\s,]*\\}(?=(?::\\s*\\w+)?(?:,\\s*\\w+)*\\)\\s*=>|\\s*=[^=>]|\\s+of\\b)`,
    'g',
  );
  const rest = text.replace(property, '').replace(pattern, '{}');
  if (!pattern.test(text)) return rest;
  // The variable sets a field only as a key, a shorthand or a string.
  return rest.replace(
    new RegExp(`(?<![{,]\\s*|[.'"\`])\\b${name}\\b(?!\\s*\\??:|\\s*=[^=>])`, 'g'),
    '',
  );
}
