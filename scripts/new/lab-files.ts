/** The labs of examples/labs, each as one folder that stands alone. `lockstep new` writes it, and the study site runs it. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readText, root } from '../repository.ts';

/** In the order in which they are taught. */
export const labNames = ['lab-lock', 'lab-counter', 'lab-register', 'lab-commit', 'lab-election'];

export interface LabFolder {
  readonly name: string;
  readonly files: ReadonlyMap<string, string>;
  /** For each stage: the file that the learner edits, and the model or configuration that checks it. */
  readonly stages: readonly { readonly file: string; readonly check: string }[];
}

export function labFolder(name: string): LabFolder {
  const stem = name.replace('lab-', '');
  const folder = join(root, 'examples', 'labs', stem);
  const own = readdirSync(folder);
  const hasCode = own.includes('stages.ts');
  const shared = ['../tla.md', ...(hasCode ? ['../node.md', '../node.ts', '../lab.ts'] : [])];
  const files = new Map(
    [...own, ...shared].map((file) => [
      file.replace('../', ''),
      readText(join(folder, file)).replaceAll("from '../", "from './").replaceAll('\r', ''),
    ]),
  );
  const module = own.find((file) => file.toLowerCase() === `${stem}.tla`) ?? '';
  const headings = files.get('README.md')?.match(/^## Stage /gm) ?? [];
  const stages = headings.map((_, index) => ({
    file: hasCode && index < headings.length - 1 ? `${stem}.ts` : module,
    check: hasCode ? `stage-${index + 1}.ts` : `Stage${index + 1}.cfg`,
  }));
  if (hasCode)
    for (const [index, { check }] of stages.entries()) files.set(check, modelText(index));
  return { name, files, stages };
}

const modelText = (index: number): string => `/** The model of stage ${index + 1}. */
import { stages } from './stages.ts';

export const model = stages[${index}];
`;

/** The command that checks each stage. */
export function labCommands({ name, stages }: LabFolder): readonly string[] {
  return stages.map(({ file, check }) =>
    check.endsWith('.cfg')
      ? `npx lockstep check ${name}/Stage.tla --config ${name}/${check}`
      : file.endsWith('.ts')
        ? `npx lockstep fuzz ${name}/${check} --events 50000`
        : `npx lockstep refine ${name}/${check}`,
  );
}

/** The files for a terminal, by path. Their one README has the command of each stage. */
export function filesOfLab(lab: LabFolder): Readonly<Record<string, string>> {
  const { name, files, stages } = lab;
  const readme = ['README.md', 'node.md', 'tla.md']
    .flatMap((file) => files.get(file) ?? [])
    .join('\n')
    .replace(/\[([^\]]+)\]\(\.\.[^)]+\)/g, '$1')
    .replace(/^> /gm, '> Hint: ')
    .replace(/^## Stage (\d+).*\n/gm, (heading, number: string) => {
      const command = labCommands(lab)[Number(number) - 1] ?? '';
      const beside = command.includes('refine') ? ' beside the tagged method of `solution.ts`' : '';
      return `${heading}\nEdit \`${stages[Number(number) - 1]?.file}\`${beside}, and check it with \`${command}\`.\n`;
    });
  const written = [
    ['README.md', readme] as const,
    ...[...files].filter(([file]) => !file.endsWith('.md')),
  ];
  return Object.fromEntries(written.map(([file, text]) => [`${name}/${file}`, text]));
}
