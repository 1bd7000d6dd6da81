/** Carries out an operator's moves on real nodes, and keeps track of the nodes that they touch. */
import { existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../../../impl/protocol.ts';
import { copyFolder } from '../temporary-folder.ts';
import { allNodes, type Move } from './moves.ts';
import { Site, type Version } from './site.ts';

export interface Versions {
  readonly older: Version;
  readonly present: Version;
}

type Of<Type extends Move['type']> = Move & { readonly type: Type };

function remove(path: string): void {
  rmSync(path, { recursive: true, force: true });
}

function copy(from: string, to: string): void {
  if (existsSync(from)) copyFolder(from, to);
}

function rename(from: string, to: string): void {
  if (existsSync(from)) renameSync(from, to);
}

function removeEntry(folder: string, index: number): void {
  const entries = existsSync(folder) ? readdirSync(folder, { recursive: true }).sort() : [];
  if (entries.length > 0) remove(join(folder, `${entries[index % entries.length]}`));
}

export class Operator {
  readonly real: Site;
  /** The nodes whose folder has been changed. */
  readonly touched = new Set<NodeId>();
  readonly #home: string;
  readonly #versions: Versions;
  /** The newest comes first. */
  readonly #backups: Site[] = [];
  readonly #down = new Set<NodeId>();
  #isUpgraded = false;

  constructor(home: string, versions: Versions) {
    this.#home = home;
    this.#versions = versions;
    this.real = new Site(join(home, 'real'));
  }

  /** Upgrades as the manual says: stops all nodes, and copies their folders. */
  upgrade(): void {
    this.#copy({ type: 'copy', isStopped: true });
    this.#isUpgraded = true;
  }

  /**
   * Starts the nodes that are down, except those that were stopped on purpose since the last call.
   */
  async start(): Promise<void> {
    const { older, present } = this.#versions;
    const nodes = allNodes.filter((node) => !this.#down.has(node));
    this.#down.clear();
    await this.real.start(nodes, this.#isUpgraded ? present : older);
  }

  settle(): Promise<void> {
    return this.real.settle(this.#isUpgraded ? allNodes : []);
  }

  close(): void {
    for (const site of [this.real, ...this.#backups]) site.stop();
    remove(this.#home);
  }

  async take(move: Move): Promise<void> {
    if (move.type === 'copy') return this.#copy(move);
    if (move.type === 'start the copy') return this.#startCopy(move);
    if (move.type !== 'delete while running') this.real.stop(move.nodes);
    for (const node of move.nodes) (move.type === 'stop' ? this.#down : this.touched).add(node);
    const folders = move.nodes.map((node) => this.real.folder(node));
    switch (move.type) {
      case 'restore':
        return this.#restore(this.#backup(move.backup), move);
      case 'swap': {
        const [one = '', other = ''] = folders;
        rename(one, `${one}.swap`);
        rename(other, one);
        return rename(`${one}.swap`, other);
      }
      case 'delete one file':
      case 'delete while running':
        for (const folder of folders)
          if (move.file === null) remove(folder);
          else removeEntry(folder, move.file);
    }
  }

  #backup(index: number): Site {
    return this.#backups[index % this.#backups.length] as Site;
  }

  #copy({ isStopped }: Of<'copy'>): void {
    if (isStopped) this.real.stop();
    const backup = new Site(join(this.#home, `backup-${this.#backups.length}`));
    copy(this.real.home, backup.home);
    this.#backups.unshift(backup);
  }

  async #startCopy({ backup, nodes, isConnected }: Of<'start the copy'>): Promise<void> {
    const site = this.#backup(backup);
    await site.start(nodes, this.#versions.present, isConnected ? this.real.ports : undefined);
    await site.call({ type: 'put', key: 'test', value: 'of the backup' });
    await site.settle(nodes);
    site.stop();
  }

  #restore(backup: Site, { nodes, by }: Pick<Of<'restore'>, 'nodes' | 'by'>): void {
    for (const node of nodes) {
      if (by !== 'copying over the folder') remove(this.real.folder(node));
      (by === 'moving' ? rename : copy)(backup.folder(node), this.real.folder(node));
    }
  }
}
