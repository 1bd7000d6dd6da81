import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import { lockstep } from './command.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-input-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, content: string | Uint8Array): void {
  writeFileSync(join(folder, name), content);
}

const clock = `---- MODULE Clock ----
EXTENDS Naturals
VARIABLE hour
Init == hour = 0
Next == hour' = (hour + 1) % 3
Spec == Init /\\ [][Next]_hour
Early == hour < 2
====
`;

beforeEach(() => write('Clock.tla', clock));

describe('a configuration whose name differs in capitals alone', () => {
  test('is no configuration that is not there', async () => {
    write('clock.cfg', 'SPECIFICATION Spec\nINVARIANT Early\n');
    for (const verb of ['check', 'tlc']) {
      const { status, stderr } = await lockstep([verb, 'Clock.tla'], folder);
      expect([status, stderr]).toEqual([
        66,
        'lockstep: there is no Clock.cfg; did you mean clock.cfg?\nRename it, or name it with --config.\n',
      ]);
    }
    expect((await lockstep(['check', 'Clock.tla', '--config', 'clock.cfg'], folder)).status).toBe(
      12,
    );
  });

  test('is passed over where it is that of another module', async () => {
    write('clock.tla', clock.replace('Clock', 'clock'));
    expect((await lockstep(['check', 'Clock.tla', '--inv', 'hour < 3'], folder)).status).toBe(0);
    rmSync(join(folder, 'clock.tla'));
    rmSync(join(folder, 'clock.cfg'));
  });
});

describe('a specification in another encoding', () => {
  test('is read as UTF-16 by its mark', async () => {
    write('Clock.tla', Buffer.from(`\ufeff${clock.replaceAll('\n', '\r\n')}`, 'utf16le'));
    write('other.cfg', Buffer.from('\ufeffSPECIFICATION Spec\r\nINVARIANT Early', 'utf16le'));
    const { status, stdout } = await lockstep(
      ['check', 'Clock.tla', '--config', 'other.cfg'],
      folder,
    );
    expect([status, stdout]).toEqual([12, expect.stringContaining('3 distinct')]);
  });

  test('is refused where a byte that is no UTF-8 has a meaning, and not for a comment', async () => {
    write('Clock.tla', Buffer.from(`\\* \xfcber\n${clock}`, 'latin1'));
    expect((await lockstep(['check', 'Clock.tla', '--inv', 'hour < 3'], folder)).status).toBe(0);
    write('Clock.tla', Buffer.from(clock.replace('hour < 2', '"\xfc" = "\xe4"'), 'latin1'));
    const { status, stdout } = await lockstep(['check', 'Clock.tla'], folder);
    expect([status, stdout]).toEqual([150, expect.stringContaining('this byte is not UTF-8')]);
  });
});

describe('data', () => {
  const history = [
    '{"process":"a","input":{"type":"write","value":"M\xfcller"},"invoke":0,"return":1,"outcome":"ok","output":null}',
    '{"process":"a","input":{"type":"read"},"invoke":2,"return":3,"outcome":"ok","output":"M\xf6ller"}',
  ].join('\n');
  const judge = () => lockstep(['judge', 'names.ndjson', '--object', 'register'], folder);

  test('tells names apart that differ in one letter, or is refused', async () => {
    write('names.ndjson', history);
    expect((await judge()).status).toBe(12);
    write('names.ndjson', Buffer.from(history, 'latin1'));
    const { status, stderr } = await judge();
    expect([status, stderr]).toEqual([
      64,
      expect.stringContaining('names.ndjson:1:50: this is not UTF-8'),
    ]);
  });

  test('is refused where it is nested too deeply, by every command that reads JSON', async () => {
    const deep = `{"a":${'['.repeat(3000)}${']'.repeat(3000)}}`;
    write('deep.json', deep);
    write('deep.ndjson', `{"trace":"lockstep","version":1}\n${deep}`);
    const verbs = [
      ['judge', 'deep.json', '--object', 'register'],
      ['replay', 'two-phase-commit', '--file', 'deep.json'],
      ['validate', 'two-phase-commit', 'deep.ndjson'],
      ['check', 'Clock.tla', '--load-trace', 'deep.json'],
    ];
    for (const verb of verbs) {
      const { status, stderr } = await lockstep(verb, folder);
      expect([status, stderr]).toEqual([64, expect.stringContaining('nested more than 500 deep')]);
    }
  });
});
