/** A folder with a specification, for the tests of `validate`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ValidateResult } from '../../harness/validation/trace/validate-result.ts';
import { OwnFolder } from './own-folder.ts';

export class ValidateFolder extends OwnFolder {
  /** Writes Sample.tla and Sample.cfg. */
  specify(definitions: string, config: string): void {
    this.lines(
      'Sample.tla',
      '---- MODULE Sample ----',
      'EXTENDS Integers, TLC',
      definitions,
      '====',
    );
    this.lines('Sample.cfg', config);
  }

  lines(file: string, ...lines: readonly (string | object)[]): void {
    const texts = lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line)));
    writeFileSync(join(this.path, file), `${texts.join('\n')}\n`);
  }

  /** Writes the files, and validates them. */
  validateLogs(
    files: Readonly<Record<string, readonly (string | object)[]>>,
    ...words: string[]
  ): Promise<ValidateResult> {
    for (const [file, lines] of Object.entries(files)) {
      mkdirSync(dirname(join(this.path, file)), { recursive: true });
      this.lines(file, ...lines);
    }
    return this.validate(...Object.keys(files), ...words);
  }

  async validate(...words: string[]): Promise<ValidateResult & { readonly exitCode: number }> {
    const { stdout, stderr } = await this.run('validate', 'Sample.tla', ...words, '--json');
    if (stdout === '') throw new Error(stderr);
    return JSON.parse(stdout);
  }
}

/** One leader at a time, with terms that count up. */
export const election = `
CONSTANTS Node, None
VARIABLES leader, term
vars == <<leader, term>>
Init == leader = None /\\ term = 0
Elect(n, t) == leader = None /\\ t = term + 1 /\\ leader' = n /\\ term' = t
Resign(n) == leader = n /\\ leader' = None /\\ UNCHANGED term
Next == \\E n \\in Node : Elect(n, term + 1) \\/ Resign(n)
Spec == Init /\\ [][Next]_vars`;

export const electionConfig = 'CONSTANTS Node = {a, b} None = None SPECIFICATION Spec';

/** States that the clocks agree, so that a small overlap of two logs is a violation. */
export const noSkew: readonly string[] = ['--skew', '0'];
