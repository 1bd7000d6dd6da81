/**
 * Every public name of the last release, as public-names/released.json records it, is still there.
 * Other tests check what each does.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { root } from '../scripts/repository.ts';
import { type Surface, surfaceOf } from './public-names/surface.ts';

const released: Surface = JSON.parse(
  readFileSync(new URL('public-names/released.json', import.meta.url), 'utf8'),
);

function missing(before: Surface, now: Surface): readonly string[] {
  return Object.entries(before).flatMap(([subject, names]) => {
    const offered = new Set(now[subject]?.split(' '));
    return names.split(' ').flatMap((name) => (offered.has(name) ? [] : [`${subject}: ${name}`]));
  });
}

test('a name or a subject that is gone is reported', () => {
  const before = { commands: 'check verify', 'flags of check': '--inv' };
  expect(missing(before, { commands: 'judge verify' })).toEqual([
    'commands: check',
    'flags of check: --inv',
  ]);
});

test('every released export, field, command, flag, exit code and script is still there', async () => {
  expect(missing(released, await surfaceOf(root))).toEqual([]);
});

test('Raft keeps the modules that other protocols build on', async () => {
  expect(await import('../impl/raft/embedded-server.ts')).toHaveProperty('embeddedServer');
  expect(await import('../impl/raft/replicated-state-machine.ts')).toHaveProperty(
    'replicatedStateMachine',
  );
});
