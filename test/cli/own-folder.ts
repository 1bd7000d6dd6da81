/**
 * A folder of a stranger's, with what `lockstep new` writes and nothing of this repository around
 * it.
 */
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Answer, lockstep } from './command.ts';

/** In a file, one text for another. */
type Change = readonly [file: string, find: string, text: string];

export class OwnFolder {
  readonly path = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-own-')));

  run(...args: string[]): Promise<Answer> {
    return lockstep(args, this.path);
  }

  /**
   * Writes a protocol of this name with the full model, and with changes: in a file, one text for
   * another.
   */
  async create(name: string, ...changes: Change[]) {
    await this.run('new', name, '--full');
    for (const [file, find, text] of changes) this.change(`${name}/${file}`, find, text);
  }

  /** What is to be changed must be there: a test of nothing would pass. */
  change(file: string, find: string, text: string): void {
    const path = join(this.path, file);
    const before = readFileSync(path, 'utf8');
    if (!before.includes(find)) throw new Error(`${file} has no ${find}`);
    writeFileSync(path, before.replace(find, text));
  }

  write(file: string, data: object): void {
    writeFileSync(join(this.path, file), JSON.stringify(data));
  }

  remove(): void {
    rmSync(this.path, { recursive: true });
  }
}
