/**
 * Files that a specification names itself (CSVRead, JsonSerialize and so on). It may read beneath
 * the working folder and the paths of `--allow-read`. It may write only with `--allow-write`, and
 * only beneath the working folder.
 */
import { constants, existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { readBytes, readData } from '../../harness/files.ts';
import { InputError } from '../../harness/project-file-error.ts';
import { AccessError, FileError, type Host, type WriteMode } from '../../harness/tla/api.ts';

export interface FilePermissions {
  /** Files and folders that may be read besides the working folder. */
  readonly allowRead?: readonly string[];
  readonly allowWrite?: boolean;
}

export function filesWith({
  allowRead = [],
  allowWrite = false,
}: FilePermissions = {}): Pick<Host, 'readFile' | 'readBytes' | 'writeFile'> {
  const reader =
    <Content>(read: (place: string, name: string) => Content) =>
    (path: string): Content | undefined => {
      const place = permitted(path, allowRead, `to read it, add --allow-read ${path}`);
      if (!existsSync(place)) return undefined;
      try {
        return read(place, path);
      } catch (error) {
        throw error instanceof InputError ? new FileError(error.message) : error;
      }
    };
  const readers = { readFile: reader(readData), readBytes: reader(readBytes) };
  return allowWrite ? { ...readers, writeFile } : readers;
}

/** The access that a specification has without flags. */
export const specFiles = filesWith();

const { O_APPEND, O_CREAT, O_EXCL, O_NOFOLLOW, O_TRUNC, O_WRONLY } = constants;
const createFlags = { never: 0, ifMissing: O_CREAT, always: O_CREAT | O_EXCL };
const existingFlags = { overwrite: 0, truncate: O_TRUNC, append: O_APPEND };

function writeFile(
  path: string,
  text: string,
  { create, existing, makesFolders }: WriteMode,
): void {
  const place = permitted(path, [], 'files are written only there');
  try {
    if (makesFolders === true) mkdirSync(dirname(place), { recursive: true });
    // A link that is still in the path has no target yet, and could lead anywhere.
    const flags = O_WRONLY | O_NOFOLLOW | createFlags[create] | existingFlags[existing];
    // Node takes numeric flags here, although its types allow only strings.
    writeFileSync(place, text, { flag: flags as unknown as string });
  } catch (error) {
    throw new FileError(`${path} cannot be written: ${(error as Error).message}`);
  }
}

/**
 * The real path. Throws AccessError unless it is beneath the working folder or one of `others`.
 */
function permitted(path: string, others: readonly string[], hint: string): string {
  const place = realPath(resolve(process.cwd(), path));
  const isAllowed = [process.cwd(), ...others].some((root) =>
    (place + sep).startsWith(join(realPath(resolve(root)), sep)),
  );
  if (isAllowed) return place;
  throw new AccessError(`${path} is not beneath the working folder: ${hint}`);
}

/** Follows links in the part of the path that exists. */
function realPath(path: string): string {
  let missing = '';
  for (let head = path; head !== dirname(head); head = dirname(head)) {
    if (existsSync(head)) return join(realpathSync(head), missing);
    missing = join(basename(head), missing);
  }
  return path;
}
