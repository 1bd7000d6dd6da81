/**
 * What the official TLC answered, kept beside the tests: to ask it about hundreds of configurations
 * takes longer than all other tests. An answer counts as long as the texts that it is about are the
 * same but for comments. Only a run of TLC writes one.
 *
 * `TLC=all` asks TLC about everything, `TLC=record` about what has no answer yet, and writes it
 * down.
 */

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { CheckResult } from '../../harness/conformance/result/result.ts';
import { locateConfig, modulesIn } from '../../harness/files.ts';
import { tokenize } from '../../harness/tla/config/tokens.ts';
import { findModules } from '../../harness/tla/syntax/mask.ts';
import { Source } from '../../harness/tla/syntax/source.ts';
import { library, root } from '../../scripts/repository.ts';
import { releaseHash } from '../../scripts/tlc/jar.ts';

const compared = [
  'verdict',
  'exitCode',
  'distinct',
  'generated',
  'depth',
  'violated',
  'traceLength',
] as const;

interface Answer {
  /** Hash of the configuration, of all modules that its root may reach, and of the jar. */
  readonly about: string;
  readonly answer: Partial<CheckResult>;
}

const folder = join(root, 'test', 'models', 'tlc');

/** The answers for one protocol. */
export class TlcRecords {
  readonly #file: string;
  readonly #answers: Record<string, Answer>;

  constructor(protocol: string) {
    this.#file = join(folder, `${protocol}.json`);
    const text = existsSync(this.#file) ? readFileSync(this.#file, 'utf8') : '{}';
    this.#answers = JSON.parse(text);
  }

  /** Undefined: TLC was not asked about these texts. */
  find(spec: string, config: string): CheckResult | undefined {
    const found = this.#answers[basename(config)];
    if (found === undefined || found.about !== hashOf(spec, config)) return undefined;
    return {
      config: basename(config),
      module: basename(spec, '.tla'),
      properties: [],
      ...found.answer,
    } as CheckResult;
  }

  write(spec: string, config: string, result: CheckResult): void {
    const answer = Object.fromEntries(
      compared.map((name) => [name, result[name as keyof CheckResult]]),
    );
    this.#answers[basename(config)] = { about: hashOf(spec, config), answer };
    const sorted = Object.entries(this.#answers)
      .filter(([name]) => existsSync(locateConfig(join(dirname(config), name))))
      .sort(([a], [b]) => (a < b ? -1 : 1));
    mkdirSync(folder, { recursive: true });
    writeFileSync(this.#file, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`);
  }
}

const sourceOf = (path: string) => new Source(path, readFileSync(path, 'utf8'));
const textOf = ({ text }: { readonly text: string }) => text;

/** What is left keeps its columns, which mean something in TLA+. */
function withoutComments(source: Source): string {
  const lines = findModules(source).flatMap(({ masked }) => masked.split('\n'));
  return lines
    .map((line) => line.trimEnd())
    .filter((line) => line !== '')
    .join('\n');
}

/**
 * A module reaches each one whose name is a word of its text, or of what it reaches: rather one too
 * many.
 */
export function hashOf(spec: string, config: string): string {
  const modules = new Map(
    [library, dirname(spec)].flatMap(modulesIn).map((path) => [basename(path, '.tla'), path]),
  );
  const reached = new Set([spec]);
  const { tokens } = tokenize(sourceOf(config));
  const hash = createHash('sha256').update(releaseHash).update(tokens.map(textOf).join(' '));
  for (const path of reached) {
    const text = withoutComments(sourceOf(path));
    hash.update(`${basename(path)} ${text}`);
    for (const [word] of text.matchAll(/\w+/g)) {
      const next = modules.get(word);
      if (next !== undefined) reached.add(next);
    }
  }
  return hash.digest('hex').slice(0, 32);
}
