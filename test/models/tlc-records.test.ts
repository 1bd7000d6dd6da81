/**
 * An answer of TLC is asked for anew when what it is about has changed, and not because of a
 * comment.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../runtime/temporary-folder.ts';
import { hashOf } from './tlc-records.ts';

const spec = `---- MODULE Lamp ----
EXTENDS Sequences
VARIABLE on \\* whether it burns
Init == on = "\\\\* (* no comment"
Next == /\\ TRUE
        /\\ on' = on
====`;
const config = 'INIT Init\nNEXT Next';

test('comments count for nothing, and everything else counts', () => {
  const folder = temporaryFolder();
  const [specFile, configFile] = [join(folder, 'Lamp.tla'), join(folder, 'Lamp.cfg')] as const;
  const hashWith = (specText: string, configText = config) => {
    writeFileSync(specFile, specText);
    writeFileSync(configFile, configText);
    return hashOf(specFile, configFile);
  };
  const hash = hashWith(spec);
  expect(hashWith(spec.replace('\\* whether it burns', '(* lit *)\n\n'))).toBe(hash);
  expect(hashWith(`A lamp.\n${spec}\nChecked by hand.`, `\\* small\n${config}`)).toBe(hash);
  const others = [
    hashWith(spec.replace('no comment', 'a comment')),
    hashWith(spec.replace("        /\\ on' = on", "  /\\ on' = on")),
    hashWith(spec, `${config}\nCHECK_DEADLOCK FALSE`),
  ];
  expect(new Set([hash, ...others]).size).toBe(4);
});
