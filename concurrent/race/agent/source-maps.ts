/** Leads a line of a compiled file, such as `dist/main.js`, back to its source. */
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Place } from '../protocol.ts';

/** Taken now, because a test may mock them. */
const fs = { existsSync, readFileSync };

interface FileMap {
  readonly map: SourceMap;
  /** The URL to which the names of its sources are relative. */
  readonly base: URL;
}

const maps = new Map<string, FileMap | undefined>();
const existing = new Map<string, boolean>();

/** The map of a package, such as TypeORM, may name a file outside it, which was not published. */
export function exists(file: string): boolean {
  if (!existing.has(file)) existing.set(file, fs.existsSync(file));
  return existing.get(file)!;
}

/** Throws if the file has no map that can be read. */
function readMap(file: string): FileMap {
  const [, name] = /\/\/# sourceMappingURL=(\S+)\s*$/.exec(fs.readFileSync(file, 'utf8'))!;
  const url = new URL(name!, pathToFileURL(file));
  const isInline = url.protocol === 'data:';
  const text = isInline ? Buffer.from(name!.replace(/.*,/, ''), 'base64') : fs.readFileSync(url);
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

/** A frame names an ES module by its URL, in which a space is escaped. */
export const pathOf = (file: string | URL): string =>
  (String(file).startsWith('file:') ? fileURLToPath(file) : String(file)).replaceAll('\\', '/');

/** Without a map, or without the source that it names, the place stays as it is. */
export function sourceOf(place: Place, column: number): Place {
  const { map, base } = mapOf(place.file) ?? {};
  const entry = map?.findEntry(place.line - 1, column - 1);
  if (entry === undefined || !('originalSource' in entry)) return place;
  const url = URL.parse(entry.originalSource, base?.href);
  if (url === null || !fs.existsSync(url)) return place;
  return { file: pathOf(url), line: entry.originalLine + 1 };
}
