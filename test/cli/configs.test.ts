/**
 * Configurations that come from another one are what their first comment says (npm run configs).
 */

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { locateConfig } from '../../harness/files.ts';
import { changesFrom, corrected, entriesOf, inWords } from '../../scripts/dev/configs/derived.ts';
import { root } from '../../scripts/repository.ts';

const base = String.raw`\* Two servers.
SPECIFICATION Spec
CONSTANTS
    Server = {s1, s2}
    Max = 3
    Take <- TakeOne
INVARIANTS
    TypeOK
    SafeInv
PROPERTY DoneProp
CHECK_DEADLOCK FALSE
`;

const smaller = String.raw`\* A server takes what others have.
\* As MCBase.cfg, with Server = {s1}; Take <- TakeAny; INVARIANTS SafeInv;
\*   no PROPERTIES
SPECIFICATION Spec
CONSTANTS
    Server = {s1}
    Max = 3
    Take <- TakeAny
INVARIANTS SafeInv
CHECK_DEADLOCK FALSE
`;

test('a comment may wrap directly after "with"', () => {
  const wrapped = smaller.replace('with Server', 'with\n\\*   Server');
  expect(corrected(wrapped, () => base)).toBeUndefined();
  expect(corrected(wrapped.replace('Max = 3', 'Max = 4'), () => base)).toContain('Max = 3');
});

test('every configuration of the protocols is what it says', () => {
  const specs = join(root, 'specs');
  const files = readdirSync(specs, { recursive: true, encoding: 'utf8' });
  const read = (file: string) => readFileSync(locateConfig(join(specs, file)), 'utf8');
  const wrong = files.filter((file) => {
    if (!file.endsWith('.cfg')) return false;
    return corrected(read(file), (name) => read(join(dirname(file), name))) !== undefined;
  });
  expect(wrong, 'npm run configs writes them anew').toEqual([]);
});

test('what changes in the base changes in all that come from it', () => {
  expect(corrected(smaller, () => base)).toBeUndefined();
  const changed = base.replace('Max = 3', 'Max = 4').replace('DoneProp', 'LiveProp');
  expect(corrected(smaller, () => changed)).toBe(smaller.replace('Max = 3', 'Max = 4'));
});

test('a configuration that names no other one is left alone', () => {
  expect(corrected(base, () => '')).toBeUndefined();
});

test('a difference is written in the form that is parsed', () => {
  const changes = changesFrom(entriesOf(base), entriesOf(smaller));
  expect(inWords({ base: 'MCBase.cfg', changes })).toEqual(smaller.split('\n').slice(1, 3));
});
