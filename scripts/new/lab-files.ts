/**
 * The labs of examples/labs, each as one folder that stands alone. `lockstep new` writes it, and
 * the study site runs it.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readText, root } from '../repository.ts';
import { type LabStage, narrowConfig, randomConfig, randomRunCount } from './lab-stage.ts';

/** In the order in which they are taught. */
export const labNames = ['lock', 'counter', 'register', 'commit', 'election', 'log'].map(
  (stem) => `lab-${stem}`,
);

export interface LabFolder {
  readonly name: string;
  readonly files: ReadonlyMap<string, string>;
  /** The numbered stages, the module and the invariant. Stored progress refers to these indexes. */
  readonly stages: readonly LabStage[];
}

/**
 * The heading of a stage in a README: `## Stage 2: ...`, `## Invariant: ...` or `## Module: ...`.
 */
export const stageHeading = /^## (?:Stage )?(\d+|Invariant|Module): (.*)\n/gm;

export const solutionOf = ({ file }: LabStage): string =>
  file.endsWith('.ts') ? 'solution.ts' : `solution/${file}`;

export function labFolder(name: string): LabFolder {
  const stem = name.replace('lab-', '');
  const files = filesIn(stem);
  const hasCode = files.has('stages.ts');
  const numbers = files.get('README.md')?.match(/(?<=^## Stage )\d+/gm) ?? [];
  const numbered = numbers.map((id): LabStage => {
    if (!hasCode) return { id, part: 1, file: 'Lock.tla', check: `Stage${id}.cfg` };
    const check = `stage-${id}.ts`;
    const comparison = `stage-${id}-module.ts`;
    files.set(check, modelText('stages', id)).set(comparison, modelText('comparisons', id));
    return { id, part: 2, file: `${stem}.ts`, check, comparison };
  });
  const [module] = /(?<=^EXTENDS )\w+/m.exec(files.get('Check.tla') ?? '') ?? [];
  const stages = [
    ...numbered,
    { id: 'module', part: 1, file: `${module}.tla`, check: 'Check.cfg' },
    { id: 'invariant', part: 0, file: 'Safety.tla', check: 'Designs.cfg' },
  ];
  return { name, files, stages };
}

/** A lab's own files, and the shared ones that they name. */
function filesIn(stem: string): Map<string, string> {
  const labs = join(root, 'examples', 'labs');
  const namesIn = (...path: string[]) =>
    readdirSync(join(labs, ...path)).filter((file) => file.includes('.'));
  const textOf = (...path: string[]) =>
    readText(join(labs, ...path))
      .replaceAll("from '../", "from './")
      .replaceAll('\r', '');
  const own = [...namesIn(stem), ...namesIn(stem, 'solution').map((file) => `solution/${file}`)];
  const files = new Map(own.map((file) => [file, textOf(stem, file)]));
  const shared = namesIn();
  const add = (file: string): void => {
    if (shared.includes(file) && !files.has(file)) files.set(file, textOf(file));
  };
  const help = ['tla.md', 'module.md', ...(files.has('stages.ts') ? ['node.md'] : [])];
  for (const file of ['Designs.cfg', ...help]) add(file);
  for (const text of files.values())
    for (const [, imported, extended] of text.matchAll(/from '\.\/(.*)'|^EXTENDS (.*)/gm))
      for (const file of extended?.split(', ').map((each) => `${each}.tla`) ?? [imported ?? ''])
        add(file);
  return files;
}

const modelText = (list: string, id: string): string => `/** A model of stage ${id}. */
import { ${list} } from './stages.ts';

export const model = ${list}[${Number(id) - 1}];
`;

/** Far more states than a solution has, so that a variable that grows for ever ends the search. */
export const labStatesMax = 200_000;

export const moduleOfConfig = (config: string): string =>
  config.replace(/(?:\d+|Narrow|Random)?\.cfg$/, '.tla');

const checkCommand = (name: string, config: string, options: string): string =>
  `npx lockstep check ${name}/${moduleOfConfig(config)} --config ${name}/${config} ${options}`;

const searchCommand = (name: string, config: string): string =>
  checkCommand(name, config, `--states ${labStatesMax}`);

/** The commands that check a stage. All must pass. */
export function labCommands({ name, files }: LabFolder, stage: LabStage): readonly string[] {
  const { id, check, comparison } = stage;
  if (comparison !== undefined)
    return [
      `npx lockstep replay ${name}/${check}`,
      `npx lockstep replay ${name}/${comparison}`,
      `npx lockstep fuzz ${name}/${check} --events 50000`,
    ];
  return [searchCommand(name, id === 'module' && files.has(narrowConfig) ? narrowConfig : check)];
}

/** How to check a stage, as Markdown. */
function commandsText(lab: LabFolder, stage: LabStage): string {
  const { name } = lab;
  const block = `\`\`\`sh\n${labCommands(lab, stage).join('\n')}\n\`\`\`\n`;
  if (!block.includes(narrowConfig)) return block;
  return `${block}
That search is narrow, so that it ends for large modules too. Two more checks look further. They may end with \`[unknown]\`, but must find no violation:

- \`${searchCommand(name, stage.check)}\`
- \`${checkCommand(name, randomConfig, `--simulate --count ${randomRunCount}`)}\`
`;
}

/** The files for a terminal, by path. Their one README has the commands of each stage. */
export function filesOfLab(lab: LabFolder): Readonly<Record<string, string>> {
  const { name, files, stages } = lab;
  const readme = ['README.md', 'tla.md', 'module.md', 'node.md']
    .flatMap((file) => files.get(file) ?? [])
    .join('\n')
    .replace(/\[([^\]]+)\]\(\.\.[^)]+\)/g, '$1')
    .replace(/^> /gm, '> Hint: ')
    .replace(stageHeading, (heading, id: string) => {
      const stage = stages.find((each) => each.id === id.toLowerCase()) as LabStage;
      return `${heading}\nEdit \`${stage.file}\`. If the hints do not help, \`${solutionOf(stage)}\` has a solution. Check your work with:\n\n${commandsText(lab, stage)}`;
    });
  const written = [
    ['README.md', readme] as const,
    ...[...files].filter(([file]) => !file.endsWith('.md')),
  ];
  return Object.fromEntries(written.map(([file, text]) => [`${name}/${file}`, text]));
}
