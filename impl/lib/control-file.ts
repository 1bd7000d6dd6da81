/**
 * The control file says where a node's log begins, and what was before it. It is replaced as a
 * whole: written under another name, synced, renamed, and durable when its directory is (Pillai et
 * al., OSDI 2014). A crash finds either the old file or the new one.
 */
import type { Bytes, FileName, StorageEffect } from '../protocol.ts';

export const controlFile: FileName = 'control';
const newControlFile: FileName = 'control.new';

/** Tags of the two syncs. */
export const controlFileSync = 'control file';
export const controlNameSync = 'control name';

export function writeControlFile(bytes: Bytes): readonly StorageEffect[] {
  return [
    { kind: 'write', file: newControlFile, offset: 0, bytes },
    { kind: 'sync', file: newControlFile, tag: controlFileSync },
  ];
}

/** When the first sync has ended. */
export function nameControlFile(): readonly StorageEffect[] {
  return [
    { kind: 'rename', from: newControlFile, to: controlFile },
    { kind: 'sync', file: '/', tag: controlNameSync },
  ];
}
