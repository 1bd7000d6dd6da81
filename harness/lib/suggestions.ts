/** Finds the known names that a misspelt name may have meant. */

/** The candidates nearest to a misspelt name, at most three, nearest first. */
export function nearest(name: string, candidates: Iterable<string>): string[] {
  const limit = Math.floor((name.length + 1) / 3);
  const scored = new Map<string, number>();
  for (const candidate of candidates) {
    if (/\w/.test(candidate) !== /\w/.test(name)) continue;
    if (Math.abs(candidate.length - name.length) > limit) continue;
    const distance = editDistance(name.toLowerCase(), candidate.toLowerCase());
    if (distance <= limit) scored.set(candidate, distance);
  }
  return [...scored]
    .sort((a, b) => a[1] - b[1])
    .slice(0, 3)
    .map(([candidate]) => candidate);
}

/** Levenshtein's distance. */
export function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const substitute = (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min((row[j] as number) + 1, (next[j - 1] as number) + 1, substitute));
    }
    row = next;
  }
  return row[b.length] as number;
}
