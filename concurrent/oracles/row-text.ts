/** Shortens a row for a report, so that the columns in which it differs are not cut off. */
import { excerpt } from '../services/world.ts';

const wholeLengthMax = 200;
const lengthMax = 400;
const valueLengthMax = 120;

/** The table of a line of `Generated`, and its columns as JSON. */
function partsOf(line: string): readonly [string, ReadonlyMap<string, string>] {
  const at = line.indexOf(' {"');
  try {
    const columns = Object.entries(JSON.parse(line.slice(at)));
    return [line.slice(0, at), new Map(columns.map(([key, one]) => [key, JSON.stringify(one)]))];
  } catch {
    return [line, new Map()];
  }
}

/** `rivals` are the rows that the other run has instead. */
export function showRow(line: string, rivals: readonly string[]): string {
  const [table, columns] = partsOf(line);
  if (line.length <= wholeLengthMax || columns.size === 0) return excerpt(line, wholeLengthMax);
  const [differing = []] = rivals
    .map(partsOf)
    .filter(([name]) => name === table)
    .map(([, other]) => [...columns.keys()].filter((key) => other.get(key) !== columns.get(key)))
    .sort((one, other) => one.length - other.length);
  // An object is mostly the row that a foreign key refers to.
  const rank = ([key, value]: readonly [string, string]): number =>
    (differing.includes(key) ? 0 : 2) + Number(value.startsWith('{'));
  const shown = [...columns]
    .sort((one, other) => rank(one) - rank(other))
    .map(([key, value]) =>
      excerpt(`${JSON.stringify(key)}:${value}`, key.length + 3 + valueLengthMax),
    );
  return excerpt(`${table} {${shown}}`, lengthMax);
}
