/** What version 0.2.0 does differently, for tests that have no checkout of it. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { systemCalls } from '../../impl/runtime/file-calls.ts';
import { frameOf } from '../../impl/runtime/frame.ts';
import { readIdentity } from '../../impl/runtime/identity.ts';
import { type NodeOptions, openNode, type RealNode } from '../../impl/runtime/node.ts';

/** It writes format 1, no timeline, and a count of records without the byte that follows it now. */
export function markAsOpenedByOlderVersion(folder: string): void {
  const path = join(folder, 'node.json');
  writeFileSync(
    path,
    JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), format: 1, timeline: [] }),
  );
  writeFileSync(join(folder, 'records.count'), frameOf(Buffer.alloc(4)));
}

/** Opens a node as that version would, which refuses a later format. */
export async function openAsOlderVersion(options: NodeOptions): Promise<RealNode> {
  const { folder, protocol } = options;
  const { format = 1 } = readIdentity(folder, systemCalls) ?? {};
  if (format > 1) throw new Error(`${folder} has data format ${format}`);
  // The nodes of such a protocol record no positions of their peers.
  const node = await openNode({ ...options, protocol: { ...protocol, toleratesOldBackups: true } });
  const close = node.close.bind(node);
  node.close = (): void => {
    close();
    if (existsSync(join(folder, 'node.json'))) markAsOpenedByOlderVersion(folder);
  };
  return node;
}
