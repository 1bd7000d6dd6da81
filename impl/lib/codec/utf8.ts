/**
 * Any text as UTF-8 and back. Half a surrogate pair, which JavaScript's strings may hold, gets the
 * three bytes that its number would have (WTF-8): a text that comes back changed would be another
 * key.
 */
import type { Bytes } from '../../protocol.ts';

export function toUtf8(text: string): Bytes {
  if (isAscii(text)) return text;
  return text.replace(/\P{ASCII}/gu, (character) => bytesOf(character.codePointAt(0) as number));
}

function isAscii(text: string): boolean {
  return !/[\u0080-\uffff]/.test(text);
}

function bytesOf(point: number): Bytes {
  if (point < 0x80) return String.fromCharCode(point);
  const last = 0x80 | (point & 0x3f);
  if (point < 0x800) return String.fromCharCode(0xc0 | (point >> 6), last);
  const third = 0x80 | ((point >> 6) & 0x3f);
  if (point < 0x10000) return String.fromCharCode(0xe0 | (point >> 12), third, last);
  const second = 0x80 | ((point >> 12) & 0x3f);
  return String.fromCharCode(0xf0 | (point >> 18), second, third, last);
}

/** Undefined: the bytes are no encoding that `toUtf8` gives. */
export function fromUtf8(bytes: Bytes): string | undefined {
  if (isAscii(bytes)) return bytes;
  let text = '';
  for (let at = 0; at < bytes.length; ) {
    const first = bytes.charCodeAt(at);
    const length = first < 0x80 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    let point = length === 1 ? first : first & (0x7f >> length);
    for (let i = 1; i < length; i++) point = (point << 6) | (bytes.charCodeAt(at + i) & 0x3f);
    if (point > 0x10ffff) return undefined;
    text += String.fromCodePoint(point);
    at += length;
  }
  return toUtf8(text) === bytes ? text : undefined;
}
