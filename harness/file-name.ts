/**
 * The names in a path. harness/files.ts gives the harness paths with slashes, but a program may
 * pass the engine its own paths, so these functions accept the backslashes of Windows too.
 */

/** The last part of a path: `Raft.tla` for `specs/raft/Raft.tla`. */
export function fileName(path: string): string {
  return path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
}

/** The module that a file holds: `Raft` for `specs/raft/Raft.tla`. */
export function moduleOfFile(path: string): string {
  return fileName(path).replace(/\.tla$/, '');
}
