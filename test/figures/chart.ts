/** Small charts of text, for the figures in the READMEs of protocols. */

const heights = '▁▂▃▄▅▆▇█';

interface Scale {
  /** What the highest column stands for; default: the largest value of all series. */
  readonly max?: number;
}

/**
 * A row for each series, a column for each value, all on one scale. Series that are longer than 60
 * values should be thinned out first, see `means`.
 */
export function columns(
  series: Readonly<Record<string, readonly number[]>>,
  scale: Scale = {},
): string {
  const { max = Math.max(1, ...Object.values(series).flat()) } = scale;
  const rows = Object.entries(series).map(([name, values]) => [
    name,
    values.map((value) => heights[Math.min(7, Math.floor((8 * value) / max))]).join(''),
    `highest ${number(Math.max(...values))}`,
  ]);
  return table(rows);
}

/** A row for each value, with a bar as long as it is large. */
export function bars(
  values: Readonly<Record<string, number>>,
  { max = Math.max(1, ...Object.values(values)) }: Scale = {},
): string {
  const rows = Object.entries(values).map(([name, value]) => [
    name,
    number(value),
    '█'.repeat(Math.round((40 * value) / max)),
  ]);
  return table(rows);
}

/** The mean of each `size` values; a rest at the end is left out. */
export function means(values: readonly number[], size: number): readonly number[] {
  return Array.from({ length: Math.floor(values.length / size) }, (_, index) => {
    const part = values.slice(index * size, (index + 1) * size);
    return part.reduce((sum, value) => sum + value, 0) / size;
  });
}

function number(value: number): string {
  return String(Math.round(100 * value) / 100);
}

function table(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) =>
    Math.max(...rows.map((row) => (row[column] as string).length)),
  );
  return rows
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column] as number))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}
