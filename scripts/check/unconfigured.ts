/** Advice for a module that has no configuration, so that none of its properties is checked. */
import { basename, dirname } from 'node:path';
import { filesIn } from '../../harness/files.ts';
import { definitionLevel, type Specification } from '../../harness/tla/api.ts';

const listedMax = 10;

export function whatToCheck(spec: string, { scope }: Specification['resolved']): string {
  const predicates = [...scope.entries()].flatMap(([name, entity]) => {
    if (entity.kind !== 'definitionEntity' || ['Init', 'vars'].includes(name)) return [];
    const { definition } = entity;
    return definition.parameters.length === 0 && definitionLevel(definition) === 1 ? name : [];
  });
  const configs = filesIn(dirname(spec), '.cfg').map((path) => basename(path));
  return `Name an invariant with --inv${listed(predicates)}, or a configuration with --config${listed(configs)}`;
}

function listed(names: readonly string[]): string {
  const shown = [...names.slice(0, listedMax), ...(names.length > listedMax ? ['...'] : [])];
  return names.length === 0 ? '' : ` (${shown.join(', ')})`;
}
