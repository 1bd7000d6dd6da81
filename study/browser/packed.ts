/** Compressed data as text, because a page opened from disk can load only scripts. */

/** Of gzipped base64. */
export async function bytesOf(packed: string): Promise<Uint8Array> {
  const bytes = Uint8Array.from(atob(packed), (character) => character.charCodeAt(0));
  return new Uint8Array(await through(bytes, new DecompressionStream('gzip')));
}

/** A short encoding that needs no escaping in a URL. */
export async function forAddress(text: string): Promise<string> {
  const packed = new Uint8Array(
    await through(new TextEncoder().encode(text), new CompressionStream('deflate-raw')),
  );
  const letters = Array.from(packed, (byte) => String.fromCharCode(byte)).join('');
  return btoa(letters).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** A short link can unpack to gigabytes. */
const unpackedBytesMax = 2 ** 23;

/** The inverse of `forAddress`. Rejects on invalid or oversized input. */
export async function fromAddress(text: string): Promise<string> {
  const letters = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = Uint8Array.from(letters, (character) => character.charCodeAt(0));
  return new TextDecoder().decode(
    await through(bytes, new DecompressionStream('deflate-raw'), unpackedBytesMax),
  );
}

function through(
  bytes: Uint8Array<ArrayBuffer>,
  stream: CompressionStream | DecompressionStream,
  bytesMax = Number.POSITIVE_INFINITY,
): Promise<ArrayBuffer> {
  let length = 0;
  const limited = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, output) {
      length += chunk.length;
      if (length > bytesMax) throw new RangeError('the data is too large');
      output.enqueue(chunk);
    },
  });
  const result = new Blob([bytes]).stream().pipeThrough(stream).pipeThrough(limited);
  return new Response(result).arrayBuffer();
}
