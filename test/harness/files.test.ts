import { mkdirSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, test } from 'vitest';
import { readData, readSource, textOf } from '../../harness/files.ts';
import { InputError } from '../../harness/project-file-error.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

function written(bytes: string | Uint8Array): string {
  const path = join(folder, 'names.txt');
  writeFileSync(path, bytes);
  return path;
}

function refusal(read: () => unknown): string {
  try {
    read();
  } catch (error) {
    if (error instanceof InputError) return `${error.why}: ${error.message}`;
    throw error;
  }
  return 'read';
}

const text = 'Zoë\nŽofie 🦊\n';
const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le');

describe('a file is read as it was meant', () => {
  const forms: Readonly<Record<string, string | Uint8Array>> = {
    'UTF-8': text,
    'UTF-8 with a byte-order mark': `\ufeff${text}`,
    'UTF-16, little end first': utf16,
    'UTF-16, big end first': Buffer.from(utf16).swap16(),
    'lines of Windows': text.replaceAll('\n', '\r\n'),
    'lines that end with a carriage return': text.replaceAll('\n', '\r'),
    gzip: gzipSync(text),
  };
  test.each(Object.entries(forms))('%s', (_, bytes) => {
    expect(readData(written(bytes))).toBe(text);
  });

  test.each(['utf8', 'utf16le'] as const)('a replacement character in valid %s', (encoding) => {
    expect(readData(written(Buffer.from('\ufeffM\ufffdller', encoding)))).toBe('M\ufffdller');
  });

  test('empty, or nothing but a mark', () => {
    expect(readData(written(''))).toBe('');
    expect(readData(written('\ufeff'))).toBe('');
  });
});

describe('a file that gives no text is refused with its reason', () => {
  const refused: Readonly<Record<string, [Uint8Array, string]>> = {
    'a byte of Windows-1252': [
      Buffer.from('ok\r\nM\xfcller', 'latin1'),
      'no text: names:2:2: this is not UTF-8',
    ],
    'a character cut off at the end': [
      Buffer.from('Zoë').subarray(0, 3),
      'no text: names:1:3: this is not UTF-8',
    ],
    'a surrogate as bytes': [
      Buffer.from('a\xed\xa0\x80', 'latin1'),
      'no text: names:1:2: this is not UTF-8',
    ],
    'UTF-16 without its mark': [
      utf16.subarray(2),
      'no text: names:1:2: found a zero byte, so this is not a text file',
    ],
    'UTF-16 that ends in the middle': [
      utf16.subarray(0, 5),
      'no text: names:1:2: this is not UTF-8',
    ],
    'gzip cut off': [
      gzipSync(text).subarray(0, 15),
      'no text: names is a gzip file that cannot be decompressed: unexpected end of file',
    ],
    'a zip archive': [
      Buffer.from('PK\x03\x04\x14\0'),
      'no text: names:1:6: found a zero byte, so this is not a text file',
    ],
  };
  test.each(Object.entries(refused))('%s', (_, [bytes, reason]) => {
    expect(refusal(() => readData(written(bytes), 'names'))).toBe(reason);
  });

  test('one that is not there, a folder, a file under a file', () => {
    expect(refusal(() => readData(join(folder, 'none'), 'none'))).toBe(
      'absent: there is no file none',
    );
    mkdirSync(join(folder, 'inner'));
    expect(refusal(() => readData(join(folder, 'inner'), 'inner'))).toBe(
      'absent: inner is a folder',
    );
    expect(refusal(() => readData(join(written(''), 'x'), 'x'))).toBe('absent: there is no file x');
  });

  test('one that is longer than a text can be, before it is read', () => {
    const path = written('');
    truncateSync(path, 600 * 2 ** 20);
    expect(refusal(() => readData(path, 'long'))).toBe(
      'too large: long has 600 MiB; the limit is 512 MiB',
    );
    writeFileSync(path, '');
  });
});

describe('the text of a specification', () => {
  test('may have bytes that are not UTF-8, because they may be in a comment', () => {
    const source = readSource(written(Buffer.from('\\* \xfc \xe4 é', 'latin1')));
    expect(source).toBe('\\* \ufffd \ufffd \ufffd');
  });

  test('is not unpacked', () => {
    expect(refusal(() => readSource(written(gzipSync(text)), 'A.tla'))).toBe(
      'no text: A.tla:1:4: found a zero byte, so this is not a text file',
    );
  });

  test('is undefined where there is none', () => {
    expect(textOf(join(folder, 'none'))).toBeUndefined();
    expect(textOf(folder)).toBeUndefined();
  });
});
