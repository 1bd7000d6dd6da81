/**
 * What `persist` promises of its file: whole records in their order, whatever a crash left behind
 * the last of them.
 */
import {
  appendFileSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type FileCalls, systemCalls } from '../../impl/runtime/file-calls.ts';
import { CorruptRecords, openRecords } from '../../impl/runtime/record-file.ts';
import { damageIn, frameOfRecord, intactFrames } from '../../impl/runtime/record-frames.ts';
import { cases } from '../effort.ts';
import { fullDisk, hesitantCalls, systemError, temporaryFolder } from './temporary-folder.ts';

const three = ['one', { term: 2, vote: null }, ['three']];

function recordsIn(folder: string, calls: FileCalls = systemCalls): readonly unknown[] {
  const file = openRecords(folder, calls);
  file.close();
  return file.records;
}

function append(folder: string, records: readonly unknown[], calls = systemCalls): void {
  const file = openRecords(folder, calls);
  try {
    for (const record of records) file.append(record);
  } finally {
    file.close();
  }
}

function written(records: readonly unknown[]): { readonly folder: string; readonly path: string } {
  const folder = temporaryFolder();
  append(folder, records);
  return { folder, path: join(folder, 'records') };
}

test('records come back in their order, also of several lives', () => {
  const { folder } = written(three);
  append(folder, ['four']);
  expect(recordsIn(folder)).toEqual([...three, 'four']);
});

describe('the last record', () => {
  test('is cut off wherever a crash tore it, and the next one takes its place', () => {
    const { folder, path } = written(three.slice(0, 2));
    const whole = statSync(path).size;
    const count = readFileSync(`${path}.count`);
    append(folder, three.slice(2));
    const bytes = readFileSync(path);
    for (let size = whole; size < bytes.length; size++) {
      writeFileSync(path, bytes.subarray(0, size));
      // The count is raised only after the record is durable.
      writeFileSync(`${path}.count`, count);
      expect(recordsIn(folder)).toEqual(three.slice(0, 2));
      expect(statSync(path).size).toBe(whole);
    }
    append(folder, ['other']);
    expect(recordsIn(folder)).toEqual([...three.slice(0, 2), 'other']);
  });

  test('is none if the file has grown and its bytes did not come', () => {
    const { folder, path } = written(three);
    appendFileSync(path, Buffer.alloc(700));
    expect(recordsIn(folder)).toEqual(three);
  });

  test('is kept beside the file when it is cut off, and its size is reported', () => {
    const { folder, path } = written(three);
    const torn = frameOfRecord(4, 'x'.repeat(100)).subarray(0, 60);
    appendFileSync(path, torn);
    const warnings: string[] = [];
    for (const _ of ['first', 'again'])
      openRecords(folder, systemCalls, undefined, (text) => warnings.push(text)).close();
    const kept = join(folder, readdirSync(folder).find((name) => name.includes('.cut-')) ?? '');
    expect(readFileSync(kept)).toEqual(torn);
    expect(warnings).toEqual([
      expect.stringContaining(`60 bytes off ${path}; the bytes are kept in ${kept}`),
    ]);
  });

  test('is taken for torn whichever of its sectors a power failure has lost', () => {
    // The header of the second record lies before, across and behind a sector boundary.
    for (let length = 482; length < 500; length++) {
      const first = frameOfRecord(1, 'a'.repeat(length));
      const whole = Buffer.concat([first, frameOfRecord(2, 'b'.repeat(700))]);
      for (let lost = 1; lost < 8; lost++) {
        const bytes = Buffer.from(
          whole.map((byte, at) => (at >= first.length && lost & (1 << (at >> 9)) ? 0 : byte)),
        );
        expect(damageIn(bytes, intactFrames(bytes)), `${length} ${lost}`).toBeUndefined();
      }
    }
  });

  test('is written once more at the start, for its sync may have failed', () => {
    const { folder, path } = written(three);
    const writes: Buffer[] = [];
    const { writeSync } = systemCalls;
    const write = (file: number, bytes: Buffer, at: number, length: number, to: number) => {
      writes.push(bytes);
      return writeSync(file, bytes, at, length, to);
    };
    recordsIn(folder, { ...systemCalls, writeSync: write as FileCalls['writeSync'] });
    expect(writes).toContainEqual(readFileSync(path).subarray(-frameOfRecord(3, three[2]).length));
    expect(recordsIn(folder)).toEqual(three);
  });
});

test('a record that is damaged before an intact one is no torn tail: the file is refused', () => {
  const { folder, path } = written(three);
  const bytes = readFileSync(path);
  // Its length, its checksum, its number, and what it says.
  for (const at of [0, 3, 5, 11, 13]) {
    const damaged = Buffer.from(bytes);
    damaged.writeUInt8(damaged.readUInt8(at) ^ 4, at);
    writeFileSync(path, damaged);
    expect(() => recordsIn(folder), `byte ${at}`).toThrow(CorruptRecords);
    expect(readFileSync(path).equals(damaged)).toBe(true);
  }
});

describe('damage at the end of the file', () => {
  const forty = Array.from({ length: 40 }, (_, index) => `record ${index}`);
  const damages: readonly [string, (bytes: Buffer) => Buffer][] = [
    ['a last sector of zeros', (bytes) => bytes.fill(0, bytes.length - 512)],
    ['a flipped last byte', (bytes) => bytes.fill(0xff, bytes.length - 1)],
    [
      'a file that ends after an earlier record',
      (bytes) => bytes.subarray(0, frameOfRecord(1, forty[0]).length),
    ],
    ['an empty file', () => Buffer.alloc(0)],
  ];

  test.each(damages)('%s is refused, and nothing is changed', (_, damaged) => {
    const { folder, path } = written(forty);
    const bytes = damaged(readFileSync(path));
    writeFileSync(path, bytes);
    expect(() => recordsIn(folder)).toThrow(CorruptRecords);
    expect(readFileSync(path)).toEqual(bytes);
    expect(readdirSync(folder).sort()).toEqual(['records', 'records.count']);
  });

  test('is accepted when the operator deletes the count', () => {
    const { folder, path } = written(forty);
    writeFileSync(path, readFileSync(path).subarray(0, -1));
    expect(() => recordsIn(folder)).toThrow('only 39 of 40 durable records are intact');
    rmSync(`${path}.count`);
    expect(recordsIn(folder)).toEqual(forty.slice(0, -1));
  });

  test('is refused without a count too, if more follows than the damaged record holds', () => {
    const { folder, path } = written(forty);
    const bytes = readFileSync(path);
    writeFileSync(path, bytes.fill(0, bytes.indexOf('record 30')));
    rmSync(`${path}.count`);
    expect(() => recordsIn(folder)).toThrow(/record 31 is damaged, and \d+ more bytes follow it/);
  });

  test('is not made permanent by a compaction', () => {
    const { folder, path } = written(forty);
    const file = openRecords(folder, systemCalls, {
      compacted: (all) => all.slice(-1),
      bytesMin: 1_000,
    });
    writeFileSync(path, readFileSync(path).fill(0, 100, 110));
    expect(() => file.append('x'.repeat(1_000))).toThrow(CorruptRecords);
    file.close();
  });
});

test('short reads and writes and interruptions change nothing', () => {
  const folder = temporaryFolder();
  append(folder, three, hesitantCalls(3));
  expect(recordsIn(folder)).toEqual(three);
  expect(recordsIn(folder, hesitantCalls(2))).toEqual(three);
});

test('on a full disk a record is refused, and nothing is appended behind the half of it', () => {
  const { folder, path } = written(three);
  const size = statSync(path).size;
  // The last record is written once more at the start.
  const file = openRecords(folder, fullDisk(size));
  expect(() => file.append('x'.repeat(size))).toThrow('ENOSPC');
  expect(() => file.append('y')).toThrow('an earlier record');
  file.close();
  expect(statSync(path).size).toBeGreaterThan(size);
  expect(recordsIn(folder)).toEqual(three);
});

describe('a file that has grown', () => {
  /** All that matters of numbers is the last one. */
  const compacted = (records: readonly unknown[]) => records.slice(-1);
  const grown = (folder: string, calls = systemCalls) => {
    const file = openRecords(folder, calls, { compacted, bytesMin: 1_000 });
    for (let number = 1; number <= 500; number++) file.append(number);
    file.close();
  };

  test('holds fewer records that mean the same, and goes on', () => {
    const { folder, path } = written([]);
    grown(folder);
    const records = recordsIn(folder);
    expect(records.at(-1)).toBe(500);
    expect(records.length).toBeLessThan(100);
    expect(statSync(path).size).toBeLessThan(1_100);
  });

  test('is made smaller at the start as well', () => {
    const { folder } = written(Array.from({ length: 500 }, (_, index) => index));
    const file = openRecords(folder, systemCalls, { compacted, bytesMin: 1_000 });
    file.append('next');
    file.close();
    expect(file.records).toEqual([499]);
    expect(recordsIn(folder)).toEqual([499, 'next']);
  });

  test('stays as it is where there is no room for another one', () => {
    const { folder } = written([]);
    const openSync = ((path: string, flags: number) => {
      const file = systemCalls.openSync(path, flags);
      if (path.endsWith('.new')) second.add(file);
      return file;
    }) as FileCalls['openSync'];
    const second = new Set<number>();
    const writeSync = ((file: number, ...rest: [Buffer, number, number, number]) => {
      if (second.has(file)) throw systemError('ENOSPC');
      return systemCalls.writeSync(file, ...rest);
    }) as FileCalls['writeSync'];
    const closeSync = (file: number) => {
      second.delete(file);
      systemCalls.closeSync(file);
    };
    grown(folder, { ...systemCalls, openSync, writeSync, closeSync });
    expect(recordsIn(folder)).toHaveLength(500);
  });

  const throwing = () => {
    throw systemError('EIO');
  };
  test.each([
    ['returns a record that is too large for a frame', () => ['x'.repeat(2 ** 24)], systemCalls],
    ['throws', throwing, systemCalls],
    ['cannot rename its file', compacted, { ...systemCalls, renameSync: throwing }],
  ])('stays in use, with a warning, if the compaction %s', (_, compacted, calls) => {
    const { folder } = written([]);
    const warnings: string[] = [];
    const records = ['a'.repeat(600), 'b'.repeat(600), 'c'];
    const open = () =>
      openRecords(folder, calls, { compacted, bytesMin: 1_000 }, (text) => warnings.push(text));
    const file = open();
    for (const record of records) file.append(record);
    file.close();
    const again = open();
    again.close();
    expect(again.records).toEqual(records);
    expect(warnings).toEqual(Array(2).fill(expect.stringContaining('compaction failed')));
    expect(readdirSync(folder).sort()).toEqual(['records', 'records.count']);
  });

  test('is written in pieces', () => {
    const records = Array.from({ length: 6 }, (_, index) => `${index}`.repeat(600_000));
    const { folder } = written(records);
    const sizes: number[] = [];
    const writeSync = ((file: number, ...rest: [Buffer, number, number, number]) => {
      sizes.push(rest[2]);
      return systemCalls.writeSync(file, ...rest);
    }) as FileCalls['writeSync'];
    openRecords(
      folder,
      { ...systemCalls, writeSync },
      { compacted: (all) => all.slice(1), bytesMin: 1 },
    ).close();
    expect(Math.max(...sizes)).toBeLessThan(2 ** 21);
    expect(recordsIn(folder)).toEqual(records.slice(1));
  });

  test('is the old one or the new one, whenever the machine dies', () => {
    const names = ['ftruncateSync', 'writeSync', 'fsyncSync', 'renameSync', 'openSync'] as const;
    for (let callsMax = 0; callsMax < 40; callsMax++) {
      const { folder } = written(Array.from({ length: cases(300, 100) }, (_, index) => index));
      let left = callsMax;
      const calls = { ...systemCalls } as Record<string, unknown>;
      for (const name of names) {
        const call = systemCalls[name] as (...words: unknown[]) => unknown;
        calls[name] = (...words: unknown[]) => {
          if (left-- <= 0) throw new Error('dead');
          return call(...words);
        };
      }
      try {
        openRecords(folder, calls as FileCalls, { compacted, bytesMin: 1_000 }).close();
      } catch {}
      expect(recordsIn(folder).at(-1)).toBe(cases(299, 99));
    }
  });
});
