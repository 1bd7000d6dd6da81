/**
 * Measures what V8's inspector adds to a check: the branches of `neverRan`, and the variables that
 * runs change. Coverage stays on once it has started, so each check gets a new process.
 */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { print, table } from '../../command/output.ts';
import type { Example } from './never-ran-process.ts';
import { median } from './timed.ts';

const examples: readonly Example[] = ['cache', 'lock', 'payment', 'HTTP'];

function secondsOf(example: Example, hasInspector: boolean): number {
  const path = (name: string): string => fileURLToPath(new URL(name, import.meta.url));
  // tsx would slow down both sides, and so hide part of the cost.
  const loader = new URL('../../../test/read-typescript.js', import.meta.url).href;
  const args = ['--import', loader, path('never-ran-process.ts'), example];
  const env = { ...process.env, LOCKSTEP_COVERAGE: hasInspector ? '' : '0' };
  return Number(execFileSync(process.execPath, args, { env }));
}

export function benchNeverRan(repetitions: number): void {
  const rows = examples.map((example) => {
    const pairs = Array.from({ length: repetitions }, () => ({
      off: secondsOf(example, false),
      on: secondsOf(example, true),
    }));
    const ratios = pairs.map(({ off, on }) => on / off);
    const figures = [
      median(pairs.map(({ off }) => off)),
      median(pairs.map(({ on }) => on)),
      median(ratios),
      Math.min(...ratios),
      Math.max(...ratios),
    ];
    return [example, ...figures.map((figure) => figure.toFixed(2))];
  });
  const titles = ['processor s without', 'with', 'median ratio', 'least', 'most'];
  const columns = titles.map((title) => ({ title, align: 'right' as const }));
  print(table([{ title: 'example' }, ...columns], rows));
}
