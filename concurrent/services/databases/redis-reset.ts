/** Reads the option `reset` for Redis. */

/** A word in double or single quotes, a plain word, or the end of a command. */
const lexeme = /"((?:[^"\\]|\\.)*)"(?![^\s;])|'((?:[^'\\]|\\.)*)'(?![^\s;])|([^\s;]+)|[;\n]/gs;
const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };

function unescaped(text: string): Buffer {
  const bytes = Buffer.from(text)
    .toString('latin1')
    .replace(/\\(?:x([\da-fA-F]{2})|(.))/gs, (_, hex, other) =>
      hex ? String.fromCharCode(Number.parseInt(hex, 16)) : (escapes[other] ?? other),
    );
  return Buffer.from(bytes, 'latin1');
}

/** Quotes around a word are read as redis-cli reads them. Other quotes are data, as in JSON. */
export function commandsOf(text: string): readonly (readonly Buffer[])[] {
  const commands: Buffer[][] = [[]];
  for (const [, double, single, plain] of text.matchAll(lexeme)) {
    const literal = single?.replaceAll("\\'", "'") ?? plain;
    if (double !== undefined) commands.at(-1)!.push(unescaped(double));
    else if (literal !== undefined) commands.at(-1)!.push(Buffer.from(literal));
    else commands.push([]);
  }
  return commands.filter(({ length }) => length > 0);
}
