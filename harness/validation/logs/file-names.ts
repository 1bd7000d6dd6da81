/**
 * What the paths of logs say: which files are the rotated parts of one log, and which node wrote
 * them.
 */
import type { LogFile } from './log-file.ts';
import { runsBackwards } from './timestamps.ts';

/** `a.log.2`, `a.log-20300131`, `a.log.old` and `a-2030-01-31T12-00-00.000.log`. */
const rotation =
  /(?<=[a-z])\.(\d{1,3}|old)$|[-._](20\d\d-?\d\d-?\d\d(?:[-_T.]\d+){0,4})(?=(?:\.[a-z]+)?$)/i;

function unzipped(path: string): string {
  return path.replace(/\.gz$/, '');
}

export function unrotated(path: string): string {
  return unzipped(path).replace(rotation, '');
}

/** Numbers count back from the current file, and dates lead up to it. */
function byName(a: LogFile, b: LogFile): number {
  const [one, two] = [a, b].map(({ name }) => rotation.exec(unzipped(name)));
  if (!one || !two) return Number(!one) - Number(!two);
  return one[0].localeCompare(two[0], 'en', { numeric: true }) * (one[2] === undefined ? -1 : 1);
}

/** The files in the order of their times, unless those overlap. */
export function inSuccession(files: readonly LogFile[]): readonly LogFile[] | undefined {
  const by = (end: 'first' | 'last', a: LogFile, b: LogFile): number =>
    Number((a[end]?.nanos ?? 0n) - (b[end]?.nanos ?? 0n));
  const sorted = files.toSorted((a, b) => by('first', a, b) || by('last', a, b) || byName(a, b));
  const overlaps = sorted.some(({ first }, i) => {
    const last = sorted[i - 1]?.last;
    return first !== undefined && last !== undefined && runsBackwards(last, first);
  });
  return overlaps ? undefined : sorted;
}

export function groupedBy<T>(
  items: readonly T[],
  keyOf: (item: T) => unknown,
): readonly (readonly T[])[] {
  const groups = new Map<unknown, T[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return [...groups.values()];
}

/**
 * The parts of each log, oldest first. Without a current file, `out.1` and `out.2` may be two
 * nodes.
 */
export function rotatedLogs(files: readonly LogFile[]): readonly (readonly LogFile[])[] {
  return groupedBy(files, ({ name }) => unrotated(name)).flatMap((parts) => {
    const sorted = inSuccession(parts);
    if (parts.some(({ name }) => name === unrotated(name)))
      return [sorted ?? parts.toSorted(byName)];
    const isOneNode = new Set(parts.flatMap(({ nodes }) => [...nodes])).size === 1;
    const isOneLog = isOneNode || parts.some(({ isMixed }) => isMixed);
    return sorted !== undefined && isOneLog ? [sorted] : parts.map((part) => [part]);
  });
}

/** The first number that each log's parts skip, as `a.log.1` between `a.log.2` and `a.log`. */
export function missingParts(
  files: readonly LogFile[],
): readonly { older: LogFile; name: string }[] {
  const numberOf = ({ name }: LogFile): number =>
    unzipped(name) === unrotated(name) ? 0 : Number(rotation.exec(unzipped(name))?.[1]);
  return rotatedLogs(files).flatMap((parts) => {
    const numbers = new Set(parts.map(numberOf).filter((number) => number >= 0));
    const least = Math.min(...numbers);
    const older = parts.find((part) => numberOf(part) > least && !numbers.has(numberOf(part) - 1));
    return older ? [{ older, name: `${unrotated(older.name)}.${numberOf(older) - 1}` }] : [];
  });
}

export interface NodeName {
  readonly name: string;
  /** Whether it is a number, or the only candidate that the specification or the mapping has. */
  readonly isCertain: boolean;
}

/** The names for the lines that have no node, by their file and host. */
export type NodeNames = ReadonlyMap<LogFile, ReadonlyMap<string | undefined, NodeName>>;

/**
 * Of the file's name, its folders and the host, takes a name that `isKnown`, and that not all
 * writers share.
 */
export function nodeNames(
  files: readonly LogFile[],
  isKnown: (name: string) => boolean,
): NodeNames {
  const all = files.flatMap(({ name, hosts }) =>
    (hosts.size === 0 ? [undefined] : [...hosts]).map((host) => candidatesOf(name, host)),
  );
  const nameOf = (file: LogFile, host: string | undefined): NodeName => {
    const candidates = candidatesOf(file.name, host);
    const own = candidates.filter((name) => !all.every((others) => others.includes(name)));
    const words = own.flatMap((name) => name.split(/[-_.]/));
    const known = [own, candidates.slice(0, 1), words, candidates]
      .map((names) => [...new Set(names)].filter(isKnown))
      .find((names) => names.length > 0);
    const [first = ''] = [...own, ...candidates];
    if (known === undefined || /^\d+$/.test(first))
      return { name: first, isCertain: /^\d+$/.test(first) };
    const [name = ''] = known;
    // A name that several logs share, such as `leader`, may be a role.
    const isShared = own.length > 0 && all.every((others) => others.includes(name));
    const isOneFolder = new Set(files.map((each) => each.name.replace(/[^\\/]*$/, ''))).size === 1;
    return {
      name,
      isCertain: known.length === 1 && (!isShared || (isOneFolder && file.hosts.size === 1)),
    };
  };
  return new Map(
    files.map((file) => [file, new Map([...file.hosts].map((host) => [host, nameOf(file, host)]))]),
  );
}

function candidatesOf(path: string, host: string | undefined): readonly string[] {
  const [base = '', ...folders] = unrotated(path).split(/[\\/]/).reverse();
  const stems = [path.split(/[\\/]/).at(-1) ?? '', base].map((name) => name.replace(/\..*/s, ''));
  return [...stems, base.replace(/\.[a-z]+$/i, ''), ...folders, host ?? ''].filter((name) =>
    /[^.]/.test(name),
  );
}
