/**
 * Splits plain data of any size into pieces of bounded size, and joins them again. A value is
 * flattened into tokens in prefix order, and a piece is a run of tokens. Strings are shared with
 * the value, not copied.
 */

type Kind = 'array' | 'object' | 'map' | 'set' | 'text';
/**
 * A scalar, or the header of a container or of a long string, with the number of values that follow
 * in it.
 */
type Token = string | number | boolean | null | undefined | readonly [kind: Kind, parts: number];

export type Piece = readonly Token[];

/**
 * Sizes are upper bounds of the runtime's encoding: three bytes for a UTF-16 code unit, and this
 * much for a header.
 */
const tokenBytes = 24;
/** The runtime's frame. */
export const frameBytesMax = 16 << 20;

export interface PieceSizes {
  /** A larger message is split. */
  readonly wholeBytesMax: number;
  readonly pieceBytesMax: number;
  readonly textLengthMax: number;
}

export function sizesFor(frameBytes: number): PieceSizes {
  const unit = frameBytes >> 4;
  return { wholeBytesMax: 15 * unit, pieceBytesMax: 4 * unit, textLengthMax: unit };
}

export function isTooLarge(value: unknown, { wholeBytesMax }: PieceSizes): boolean {
  return roomAfter(value, wholeBytesMax) < 0;
}

/** Whether `split` would make several pieces of the value. */
export function exceedsPiece(value: unknown, { pieceBytesMax }: PieceSizes): boolean {
  return roomAfter(value, pieceBytesMax) < 0;
}

/** Stops counting when the result is negative. */
function roomAfter(value: unknown, room: number): number {
  if (typeof value !== 'object' || value === null) return room - sizeOf(value);
  let left = room - tokenBytes;
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) {
    for (const part of value) {
      left = roomAfter(part, left);
      if (left < 0) break;
    }
    return left;
  }
  for (const field in value) left = roomAfter(Reflect.get(value, field), left - sizeOf(field));
  return left;
}

function sizeOf(token: unknown): number {
  return tokenBytes + (typeof token === 'string' ? 3 * token.length : 0);
}

export function split(
  value: unknown,
  { pieceBytesMax, textLengthMax }: PieceSizes,
): readonly Piece[] {
  const pieces: Token[][] = [];
  let room = 0;
  flatten(value, textLengthMax, (token) => {
    if (sizeOf(token) > room) {
      pieces.push([]);
      room = pieceBytesMax;
    }
    pieces.at(-1)?.push(token);
    room -= sizeOf(token);
  });
  return pieces;
}

function flatten(value: unknown, textLengthMax: number, emit: (token: Token) => void): void {
  const container = containerOf(value, textLengthMax);
  if (container === undefined) return emit(value as Token);
  const [kind, parts] = container;
  emit([kind, parts.length]);
  for (const part of parts) flatten(part, textLengthMax, emit);
}

function containerOf(
  value: unknown,
  textLengthMax: number,
): readonly [Kind, readonly unknown[]] | undefined {
  if (typeof value === 'string' && value.length > textLengthMax)
    return ['text', slicesOf(value, textLengthMax)];
  if (typeof value !== 'object' || value === null) return undefined;
  if (Array.isArray(value)) return ['array', value];
  if (value instanceof Set) return ['set', [...value]];
  if (value instanceof Map) return ['map', [...value]];
  return ['object', Object.entries(value).filter(([, field]) => field !== undefined)];
}

/** Surrogate pairs stay together: the runtime encodes half of one slowly. */
function slicesOf(text: string, textLengthMax: number): readonly string[] {
  const slices: string[] = [];
  for (let from = 0; from < text.length; ) {
    const end = from + textLengthMax;
    const to = (text.codePointAt(end - 1) ?? 0) > 0xffff ? end - 1 : end;
    slices.push(text.slice(from, to));
    from = to;
  }
  return slices;
}

/** The value of which these are all the pieces, in order. */
export function join(pieces: readonly Piece[]): unknown {
  // `flat` takes several times as long.
  const tokens = ([] as Token[]).concat(...pieces);
  let at = 0;
  const next = (): unknown => {
    const token = tokens[at++];
    if (typeof token !== 'object' || token === null) return token;
    const [kind, length] = token;
    const parts = Array.from({ length }, next);
    if (kind === 'array') return parts;
    if (kind === 'text') return parts.join('');
    if (kind === 'set') return new Set(parts);
    const entries = parts as [string, unknown][];
    return kind === 'map' ? new Map(entries) : Object.fromEntries(entries);
  };
  return next();
}

/** A 64-bit checksum, which keeps the pieces of different values apart. It is not cryptographic. */
export function checksumOf(pieces: readonly Piece[]): string {
  let first = 0x811c9dc5;
  let second = 0x9e3779b9;
  const add = (text: string): void => {
    for (let at = 0; at < text.length; at++) {
      const unit = text.charCodeAt(at);
      first = Math.imul(first ^ unit, 0x01000193);
      second = Math.imul(((second << 13) | (second >>> 19)) ^ unit, 0x85ebca6b);
    }
  };
  for (const token of pieces.flat()) {
    const text = String(token);
    add(`${typeof token} ${text.length} `);
    add(text);
  }
  return `${first >>> 0}.${second >>> 0}`;
}
