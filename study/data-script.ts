/**
 * The scripts that pass data to a page, gzipped and base64-encoded, because a page opened from disk
 * can load only scripts. The first line has a hash of everything that the data was made from.
 */
import { gunzipSync, gzipSync } from 'node:zlib';

/** `part` names the data for browser/scripts.ts. */
export function dataScript(part: string, key: string, data: unknown): string {
  const packed = gzipSync(JSON.stringify(data)).toString('base64');
  return `${keyLine(key)}(globalThis.lockstepParts??={}).${part}="${packed}";\n`;
}

export function keyLine(key: string): string {
  return `// ${key}\n`;
}

export function readDataScript(script: string): unknown {
  const [, packed = ''] = /="([^"]+)"/.exec(script) ?? [];
  return JSON.parse(gunzipSync(Buffer.from(packed, 'base64')).toString());
}
