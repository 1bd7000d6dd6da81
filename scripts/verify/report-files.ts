/**
 * The files that `verify` writes to out/latest/: the full result as JSON, report.html, JUnit XML
 * for CI systems, SARIF for code hosts, and a space-time diagram of every failure. If they cannot
 * be written, that is a warning and does not change the verdict.
 */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import {
  failuresOf,
  junit,
  mermaid,
  type ProtocolResult,
  reportPage,
  sarif,
  spaceTime,
  type VerifyResult,
} from '../../harness/conformance/api.ts';
import { type Evidence, fileStarting } from '../command/evidence.ts';
import { plain } from '../command/output.ts';
import { diagramFile } from '../command/output-kinds.ts';
import { removeOwnedIn, writeOwned } from '../command/owned-path.ts';
import { fileNameOf } from '../replay/failure-file.ts';
import { outFolder, shortPath, version } from '../repository.ts';
import { placeInModel, sourcesInRepository } from './model-locations.ts';
import { type Links, linksOf } from './report-links.ts';
import { reproduce } from './reproduce.ts';

interface Names {
  /** The command-line argument of each protocol, by name. */
  readonly named: ReadonlyMap<string, string>;
  /** The step-through page of each protocol's failure (failure-pages.ts). */
  readonly stages: ReadonlyMap<string, string>;
}

const reportFile = (start: RegExp): Evidence => fileStarting('a report of `verify`', start);

const reportFiles = new Map([
  ['verify.json', reportFile(/^\{\s*"verdict":\s*"\w+",\s*"protocols":/)],
  ['report.html', reportFile(/^<!doctype html>\s.*<title>Lockstep: /)],
  ['junit.xml', reportFile(/<testsuites name="lockstep/)],
  ['results.sarif', reportFile(/"driver":\s*\{\s*"name":\s*"lockstep"/)],
]);

/** Returns the path of the page, or undefined where nothing could be written. */
export function writeReport(
  result: VerifyResult,
  command: string,
  { named, stages }: Names,
  folder = outFolder('latest'),
): string | undefined {
  const links = new Map<string, Links>();
  const files = () => ({
    'verify.json': `${JSON.stringify(result, undefined, 2)}\n`,
    ...drawn(result, command, { named, stages, links }),
  });
  const failures = join(folder, 'failures');
  const orWarning = (write: () => void): boolean => {
    try {
      write();
      return true;
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      process.stderr.write(`warning: ${plain(`${shortPath(folder)} cannot be written: ${why}`)}\n`);
      return false;
    }
  };
  let texts: Readonly<Record<string, string>> = {};
  orWarning(() => {
    for (const [name, word] of named) links.set(name, linksOf(name, word, folder));
    mkdirSync(folder, { recursive: true });
    texts = files();
    removeOwnedIn(failures, (name) => (isDiagram(join(failures, name)) ? diagramFile : undefined));
    mkdirSync(failures, { recursive: true });
  });
  // One file that is not ours must not leave the others with an earlier verdict.
  const written = Object.entries(texts).filter(([name, text]) =>
    orWarning(() => writeOwned(join(folder, name), text, reportFiles.get(name) ?? diagramFile)),
  );
  const hasPage = written.some(([name]) => name === 'report.html');
  return hasPage ? shortPath(join(folder, 'report.html')) : undefined;
}

const isDiagram = (path: string): boolean => /\.(svg|mmd)$/.test(path) && diagramFile.holds(path);

function drawn(
  result: VerifyResult,
  command: string,
  { named, stages, links }: Names & { readonly links: ReadonlyMap<string, Links> },
): Readonly<Record<string, string>> {
  const again = result.protocols.flatMap((each) => {
    const line = reproduce(each, named.get(each.name));
    return line === undefined ? [] : [[each.name, line] as const];
  });
  const about = {
    date: new Date().toISOString().slice(0, 16).replace('T', ' '),
    command,
    reproduce: new Map(again),
    stages,
    links,
  };
  return {
    'report.html': reportPage(result, about),
    'junit.xml': junit(result),
    'results.sarif': sarif(
      result,
      version(),
      (name, text) => placeInModel(named.get(name) ?? name, text),
      sourcesInRepository(named),
    ),
    ...Object.fromEntries(result.protocols.flatMap(diagramsOf)),
  };
}

function diagramsOf(protocol: ProtocolResult) {
  return failuresOf(protocol).flatMap(({ part, failure }) => {
    if ('report' in failure || failure.scene === undefined) return [];
    const file = join('failures', `${fileNameOf(protocol.name)}-${part}`);
    return [
      [`${file}.svg`, spaceTime(failure.scene).text],
      [`${file}.mmd`, mermaid(failure.scene)],
    ];
  });
}
