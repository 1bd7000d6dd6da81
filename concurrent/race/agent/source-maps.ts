/** Leads a line of a compiled file, such as `dist/main.js`, back to its source. */
import fs from 'node:fs';
import { SourceMap } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Place } from '../protocol.ts';

/** Taken now, because a test may mock them. */
const { existsSync, readFileSync } = fs;

interface FileMap {
  readonly map: SourceMap;
  /** The URL to which the names of its sources are relative. */
  readonly base: URL;
}

const maps = new Map<string, FileMap | undefined>();

/** Throws if the file has no map that can be read. */
function readMap(file: string): FileMap {
  const [, name] = /\/\/# sourceMappingURL=(\S+)\s*$/.exec(readFileSync(file, 'utf8'))!;
  const url = new URL(name!, pathToFileURL(file));
  const isInline = url.protocol === 'data:';
  const text = isInline ? Buffer.from(name!.replace(/.*,/, ''), 'base64') : readFileSync(url);
  const payload = JSON.parse(String(text));
  const root = String(payload.sourceRoot ?? '').replace(/[^/]$/, '$&/');
  return { map: new SourceMap(payload), base: new URL(root, isInline ? pathToFileURL(file) : url) };
}

function mapOf(file: string): FileMap | undefined {
  try {
    if (!maps.has(file)) maps.set(file, readMap(file));
  } catch {
    maps.set(file, undefined);
  }
  return maps.get(file);
}

/** Without a map, or without the source that it names, the place stays as it is. */
export function sourceOf(place: Place, column: number): Place {
  const { map, base } = mapOf(place.file) ?? {};
  const entry = map?.findEntry(place.line - 1, column - 1);
  if (entry === undefined || !('originalSource' in entry)) return place;
  const url = URL.parse(entry.originalSource, base);
  if (url === null || !existsSync(url)) return place;
  return { file: fileURLToPath(url).replaceAll('\\', '/'), line: entry.originalLine + 1 };
}
