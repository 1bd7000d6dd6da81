/**
 * The lock on a node's folder. The operating system holds it, so it ends with the process, however
 * that ends. Node has no `flock`: Linux gets an abstract socket named after the folder's inode, and
 * the other systems open a file exclusively.
 */
import { constants } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { codeOf, type FileCalls, openOrMake } from './file-calls.ts';

export interface FolderLock {
  release(): void;
}

/** libuv's UV_FS_O_EXLOCK, which Node passes on but does not export. */
export const exclusiveOnWindows = 0x1000_0000;
/** O_EXLOCK of macOS and the BSDs. */
export const exclusiveOnBsd = 0x20;

/** Undefined if the folder is locked already, by this process or by another one. */
export async function lockFolder(
  folder: string,
  calls: FileCalls,
): Promise<FolderLock | undefined> {
  try {
    const isLinux = process.platform === 'linux' || process.platform === 'android';
    return isLinux ? await lockWithSocket(folder, calls) : lockWithFile(folder, calls);
  } catch (error) {
    if (['EADDRINUSE', 'EAGAIN', 'EBUSY'].includes(codeOf(error) ?? '')) return undefined;
    throw error;
  }
}

function lockWithFile(folder: string, calls: FileCalls): FolderLock {
  const exclusive =
    process.platform === 'win32' ? exclusiveOnWindows : exclusiveOnBsd | constants.O_NONBLOCK;
  const file = calls.openSync(join(folder, 'lock'), openOrMake | exclusive);
  return { release: () => calls.closeSync(file) };
}

async function lockWithSocket(folder: string, calls: FileCalls): Promise<FolderLock> {
  // The folder stays open, so that its inode is not reused while the lock has its number.
  const file = calls.openSync(folder, 'r');
  const server = createServer((socket) => socket.destroy()).unref();
  try {
    const { dev, ino } = calls.fstatSync(file, { bigint: true });
    // Versions of Node differ in whether they pad a shorter name to the full 108 bytes.
    const path = `\0lockstep-folder-${dev}-${ino}`.padEnd(108, '.');
    await new Promise<void>((resolve, reject) => {
      server.on('error', reject).listen({ path, exclusive: true }, resolve);
    });
  } catch (error) {
    calls.closeSync(file);
    throw error;
  }
  return {
    release() {
      server.close();
      calls.closeSync(file);
    },
  };
}
