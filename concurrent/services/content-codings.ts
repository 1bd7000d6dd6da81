/** Decodes the body of a response as Node's `fetch` does. */
import { Duplex, pipeline, type Readable, type Transform } from 'node:stream';
import zlib from 'node:zlib';

/** A truncated body gives what it has. */
const lenient = { finishFlush: zlib.constants.Z_SYNC_FLUSH };
/** The compression method in the first byte of zlib's header. */
const deflateMethod = 8;

/** Some servers send `deflate` without zlib's header, which only the first byte tells. */
function createInflate(): Duplex {
  return Duplex.from(async function* (source: AsyncIterable<Buffer>) {
    const chunks = source[Symbol.asyncIterator]();
    const { value: first } = await chunks.next();
    if (first === undefined) return;
    const hasHeader = (first[0] & 0x0f) === deflateMethod;
    const inflate = hasHeader ? zlib.createInflate(lenient) : zlib.createInflateRaw(lenient);
    inflate.write(first);
    yield* pipeline({ [Symbol.asyncIterator]: () => chunks }, inflate, () => {});
  });
}

const createZstd: (() => Transform) | undefined = Reflect.get(zlib, 'createZstdDecompress');
/** Node 22 has zstd, but its `fetch` does not use it. */
const decodesZstd = Number.parseInt(process.versions.undici ?? '', 10) >= 7;

const decoders = new Map<string, (() => Duplex) | undefined>([
  ['gzip', () => zlib.createGunzip(lenient)],
  ['x-gzip', () => zlib.createGunzip(lenient)],
  ['deflate', createInflate],
  ['br', () => zlib.createBrotliDecompress({ finishFlush: zlib.constants.BROTLI_OPERATION_FLUSH })],
  ['zstd', decodesZstd ? createZstd : undefined],
]);

/** `codings` is the header Content-Encoding. If one of them is unknown, none is decoded. */
export function decoded(body: Readable, codings = ''): Readable {
  const stages = codings.split(',').map((name) => decoders.get(name.trim().toLowerCase()));
  if (stages.includes(undefined)) return body;
  return stages.reduceRight<Readable>(
    (source, create) => pipeline(source, create!(), () => {}),
    body,
  );
}
