/**
 * The scripts that pass a protocol's data to its page, gzipped and base85-encoded, because a page
 * opened from disk can load only scripts. Each module of impl/lib, or of another protocol, has its
 * own script, which pages share.
 */
import { createHash } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';
import { fromBase85, toBase85 } from './base85.ts';
import type { ProtocolData } from './player/data.ts';
import { readStoredData, storedData } from './player/stored-data.ts';

export interface DataScripts {
  /** By file name. The page loads them before its own script. */
  readonly shared: ReadonlyMap<string, string>;
  readonly own: string;
}

export function dataScripts(data: ProtocolData): DataScripts {
  const isShared = ([file]: readonly [string, string]) =>
    file.startsWith('impl/') && !file.startsWith(`impl/${data.name}/`);
  const shared = data.modules.filter(isShared).map((module) => {
    const script = pushing('lockstepModules', JSON.stringify(module));
    // Named by content, so that rebuilding one page never changes what another page loads.
    return [
      `lib.${createHash('sha256').update(script).digest('hex').slice(0, 12)}.js`,
      script,
    ] as const;
  });
  const modules = data.modules.filter((module) => !isShared(module));
  return { shared: new Map(shared), own: pushing('lockstep', storedData({ ...data, modules })) };
}

function pushing(list: string, text: string): string {
  return `(globalThis.${list}??=[]).push("${toBase85(gzipSync(text, { level: 9 }))}");\n`;
}

/** The data of an earlier page's own script, without the shared modules; undefined where it cannot be read, or there is none. */
export function readDataScript(script: string | undefined): ProtocolData | undefined {
  const [, packed] = /\.push\("([^"]+)"\)/.exec(script ?? '') ?? [];
  if (packed === undefined) return undefined;
  try {
    return readStoredData(gunzipSync(fromBase85(packed)).toString());
  } catch {
    return undefined;
  }
}
