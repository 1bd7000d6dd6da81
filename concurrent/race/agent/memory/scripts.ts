/** Finds the statements to watch in the scripts that the process has loaded. */
import type { Debugger } from 'node:inspector';
import { createRequire } from 'node:module';
import { isInApplicationFile } from '../source-lines.ts';
import { pathOf } from '../source-maps.ts';
import { sitesOf, type Target } from './assignment-sites.ts';
import { noteFile } from './packages.ts';
import { frameAt, isOwnCode, isWatched, roleAt } from './watched-code.ts';

export type Script = Debugger.ScriptParsedEventDataType;

type SourceOf = (script: Script) => string | undefined;

export interface Site {
  readonly file: string;
  readonly location: Debugger.Location;
  readonly targets: readonly Target[];
  /** Stands for the variables of the site's script. */
  readonly variables: object;
  /** Whether the database's packages use the site too. */
  readonly servesDatabase: boolean;
  /** See `isOwnCode`. Only such a site may have no targets. */
  readonly isOwn: boolean;
}

/** A site's offset in its script, and its targets. */
type Found = readonly [offset: number, targets: readonly Target[]];

const nodeRequire = createRequire(process.execPath);
/** The scripts that have not been searched. Jest loads each file again for each test file. */
const newScripts = new Map<string, readonly Script[]>();
const foundByHash = new Map<string, readonly Found[]>();

/** Whether a script is of the application or of a package, and not of Node or the agent. */
export const isOfSuite = ({ url }: Script): boolean => roleAt(frameAt(url, 1, 1)) !== 'other';

/** Keeps the script for `newSites`. */
export function noteScript(script: Script): void {
  const { url, executionContextId } = script;
  const others = newScripts
    .get(url)
    ?.filter((one) => one.executionContextId === executionContextId);
  newScripts.set(url, [...(others ?? []), script]);
}

/** The place of an offset in the source, with lines and columns from 0. */
function locationsIn(source: string, script: Script): (offset: number) => Debugger.Location {
  const { scriptId, startLine, startColumn } = script;
  const breaks = [...source.matchAll(/\r\n|[\n\r\u2028\u2029]/g)];
  const starts = [-startColumn, ...breaks.map((found) => found.index + found[0].length)];
  let line = 0;
  return (offset) => {
    while (starts[line + 1]! <= offset) line++;
    return { scriptId, lineNumber: startLine + line, columnNumber: offset - starts[line]! };
  };
}

function foundIn({ hash, isModule }: Script, source: string, parser: string): readonly Found[] {
  if (!foundByHash.has(hash)) {
    const { parse }: typeof import('acorn') = nodeRequire(parser);
    const sourceType = isModule ? 'module' : 'commonjs';
    const found = sitesOf(parse(source, { ecmaVersion: 'latest', sourceType }), source);
    foundByHash.set(
      hash,
      [...found].sort(([a], [b]) => a - b),
    );
  }
  return foundByHash.get(hash)!;
}

function sitesIn(script: Script, source: string, parser: string): readonly Site[] {
  const locationOf = locationsIn(source, script);
  const file = pathOf(script.url);
  const variables = {};
  const mayBeOwn = isInApplicationFile(frameAt(script.url, 1, 1));
  return foundIn(script, source, parser).flatMap(([offset, targets]) => {
    if (targets.length === 0 && !mayBeOwn) return [];
    const location = locationOf(offset);
    const frame = frameAt(script.url, location.lineNumber + 1, location.columnNumber! + 1);
    const isOwn = mayBeOwn && isOwnCode(frame);
    const role = isOwn ? 'service' : roleAt(frame);
    if (!isWatched(role) || (targets.length === 0 && !isOwn)) return [];
    return { file, location, targets, variables, servesDatabase: role === 'both', isOwn };
  });
}

/**
 * The sites of a script. `parser` is the path of acorn. `sourceOf` returns undefined if the script
 * has been collected as garbage.
 */
export function sitesOfScript(script: Script, parser: string, sourceOf: SourceOf): readonly Site[] {
  const start = frameAt(script.url, 1, 1);
  noteFile(pathOf(script.url));
  // A bundle may begin with a package that is not watched.
  if (!isInApplicationFile(start) && !isWatched(roleAt(start))) return [];
  try {
    const source = sourceOf(script);
    return source === undefined ? [] : sitesIn(script, source, parser);
  } catch (error) {
    throw new Error(`what ${pathOf(script.url)} keeps in memory cannot be put back: ${error}`);
  }
}

/** The sites of the scripts that have been noted since the last call. */
export function* newSites(parser: string, sourceOf: SourceOf): Generator<Site> {
  // This is a copy, because loading the parser adds a script.
  const loaded = [...newScripts];
  for (const [url] of loaded) noteFile(pathOf(url));
  // V8 does not list a script that has no function left to call.
  for (const file of Object.keys(nodeRequire.cache))
    if (/\.[cm]?[jt]s$/.test(file)) noteFile(pathOf(file));
  for (const [url, scripts] of loaded) {
    for (const script of scripts) yield* sitesOfScript(script, parser, sourceOf);
    // Jest may have loaded the file again meanwhile.
    if (newScripts.get(url) === scripts) newScripts.delete(url);
  }
}
