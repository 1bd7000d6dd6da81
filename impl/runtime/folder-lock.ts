/**
 * The lock on a folder. The operating system holds it, so it ends with the process, however that
 * ends. Node has no `flock`: Linux gets sockets, and the other systems open a file exclusively.
 */
import { constants } from 'node:fs';
import { join } from 'node:path';
import { codeOf, type FileCalls, openOrMake } from './file-calls.ts';
import { holdSocket, lockInFolder, socketPathBytes } from './socket-lock.ts';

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
    return isLinux ? await lockWithSockets(folder, calls) : lockWithFile(folder, calls);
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

/**
 * An abstract socket, named after the folder's inode, holds even if the folder's entries are
 * deleted, but only within one network namespace. The socket in the folder holds across namespaces.
 */
async function lockWithSockets(folder: string, calls: FileCalls): Promise<FolderLock | undefined> {
  // The folder stays open, so that its inode is not reused while the lock has its number.
  const file = calls.openSync(folder, 'r');
  const closers = [() => calls.closeSync(file)];
  const release = (): void => {
    for (const close of closers.splice(0).reverse()) close();
  };
  try {
    const { dev, ino } = calls.fstatSync(file, { bigint: true });
    // Versions of Node differ in whether they pad a shorter name to the full size.
    const path = `\0lockstep-folder-${dev}-${ino}`.padEnd(socketPathBytes, '.');
    const server = await holdSocket({ path });
    closers.push(() => server.close());
    const unlock = await lockInFolder(folder, file);
    if (unlock === undefined) return void release();
    closers.push(unlock);
    return { release };
  } catch (error) {
    release();
    throw error;
  }
}
