/** The manual's tables of the reasons for `unknown` and `vacuous`. */
import { reasonTables } from '../../harness/reasons.ts';
import { escaped, markdownTable } from './tables.ts';

const titles: Readonly<Record<keyof typeof reasonTables, string>> = {
  unknownInTests: '`unknown` in a test of async code',
  vacuousInTests: '`vacuous` in a test of async code',
  unknownInCommands: '`unknown` from a command or a trace',
  vacuousInCommands: '`vacuous` from a command',
};

export function reasonSections(): string {
  const sections = Object.entries(reasonTables).flatMap(([name, reasons]) => [
    `## ${titles[name as keyof typeof titles]}`,
    markdownTable(
      ['code', 'what happened', 'what to do'],
      Object.entries(reasons).map(([code, { meaning, advice }]) => [
        `\`${code}\``,
        meaning,
        escaped(advice),
      ]),
    ),
  ]);
  return sections.join('\n\n');
}
