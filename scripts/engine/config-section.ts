/**
 * Configurations inside a .tla file, between `---- CONFIG Name ----` and `====`, as later releases
 * of TLC read them.
 */
import { basename } from 'node:path';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { readSpecText, shortPath } from '../repository.ts';

const header = /^[ \t]*-{4,}[ \t]*CONFIG[ \t]+(\w+)[ \t]*-{3,}[ \t]*$/;
const footer = /^[ \t]*={4,}/;

/**
 * The text of each section, by name. Blank lines precede it, so that messages give lines of the
 * file.
 */
export function configSections(text: string): ReadonlyMap<string, () => string> {
  const lines = text.split('\n');
  const sections = new Map<string, () => string>();
  for (const [start, line] of lines.entries()) {
    const name = header.exec(line)?.[1];
    if (name === undefined || sections.has(name)) continue;
    sections.set(name, () => {
      const rest = lines.slice(start + 1);
      const end = rest.findIndex((each) => footer.test(each));
      return `${'\n'.repeat(start + 1)}${(end < 0 ? rest : rest.slice(0, end)).join('\n')}\n`;
    });
  }
  return sections;
}

/**
 * The text of a .cfg file, or of the section of a .tla file that has the file's name. Throws
 * CommandError.
 */
export function readConfig(path: string): string {
  const text = readSpecText(path);
  if (!path.endsWith('.tla')) return text;
  const name = basename(path, '.tla');
  const section = configSections(text).get(name);
  if (section !== undefined) return section();
  throw new CommandError(
    exitCodes.noInput,
    `${shortPath(path)} has no section ---- CONFIG ${name} ----`,
    'Name a .cfg file, or add such a section after the module.',
  );
}
