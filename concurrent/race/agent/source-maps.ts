/** Leads a line of a compiled file, such as `dist/main.js`, back to its source. */
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Place } from '../protocol.ts';

/** The real functions, which are saved at the start because a test may mock them. */
const fs = { existsSync, readFileSync };

interface LoadedMap {
  readonly map: SourceMap;
  /** The URL to which the names of the map's sources are relative. */
  readonly base: URL;
}

/** The map of each compiled file that was asked for, or undefined if it has no readable map. */
const mapCache = new Map<string, LoadedMap | undefined>();
const existenceCache = new Map<string, boolean>();

/**
 * Whether the file exists. A stack trace can name a missing file, because the map of a package such
 * as TypeORM refers to sources that were not published.
 */
export function exists(file: string): boolean {
  if (!existenceCache.has(file)) existenceCache.set(file, fs.existsSync(file));
  return existenceCache.get(file)!;
}

/** The comment at the end of a compiled file. It has the map's path, or the map as a data URL. */
const mapComment = /\/\/# sourceMappingURL=(\S+)\s*$/;

/** Reads the map of a compiled file. Throws if the file has no map that can be read. */
function readMap(file: string): LoadedMap {
  const fileUrl = pathToFileURL(file);
  const reference = mapComment.exec(fs.readFileSync(file, 'utf8'))![1]!;
  const mapUrl = new URL(reference, fileUrl);
  const isInline = mapUrl.protocol === 'data:';
  const json = isInline
    ? Buffer.from(reference.replace(/.*,/, ''), 'base64')
    : fs.readFileSync(mapUrl);
  const payload = JSON.parse(String(json));
  // The root is a folder, and a URL treats it as one only if it ends with a slash.
  const sourceRoot = String(payload.sourceRoot ?? '').replace(/[^/]$/, '$&/');
  return { map: new SourceMap(payload), base: new URL(sourceRoot, isInline ? fileUrl : mapUrl) };
}

function mapOf(file: string): LoadedMap | undefined {
  try {
    if (!mapCache.has(file)) mapCache.set(file, readMap(file));
  } catch {
    mapCache.set(file, undefined);
  }
  return mapCache.get(file);
}

/** The file's path, with forward slashes. A stack trace names an ES module by its URL instead. */
export const pathOf = (file: string | URL): string =>
  (String(file).startsWith('file:') ? fileURLToPath(file) : String(file)).replaceAll('\\', '/');

/**
 * The line of the source from which this place was compiled. Returns the place itself if its file
 * has no map, or if the source is missing.
 */
export function sourceOf(place: Place, column: number): Place {
  const { map, base } = mapOf(place.file) ?? {};
  // A stack trace counts lines and columns from 1, and a map counts them from 0.
  const entry = map?.findEntry(place.line - 1, column - 1);
  if (entry === undefined || !('originalSource' in entry)) return place;
  const sourceUrl = URL.parse(entry.originalSource, base?.href);
  if (sourceUrl === null || !fs.existsSync(sourceUrl)) return place;
  return { file: pathOf(sourceUrl), line: entry.originalLine + 1 };
}
