/**
 * Gives the labels, variables and routines their names in TLA+, where they share one scope.
 * Properties mention these names, so a clash is resolved as by the official translator: with `_`
 * and a prefix of the owner's name.
 */
import {
  type Binding,
  PlusCalError,
  type Program,
  type Routine,
  statementsIn,
  type Word,
} from './ast.ts';

/** In the order in which they give way. A global variable keeps its name. */
const kinds = [
  'Global variable',
  'Label',
  'Procedure',
  'Process',
  'Process variable',
  'Procedure variable',
  'Parameter',
] as const;

export interface Declared {
  readonly kind: (typeof kinds)[number];
  readonly at: Word;
  readonly owner: Routine | undefined;
  name: string;
}

type Space = 'variable' | 'label' | 'routine';

export class Names {
  /** In the order of their declarations. */
  readonly variables: Declared[] = [];
  /** The variables that the translation adds. */
  readonly control: readonly string[];
  readonly procedures = new Map<string, Routine>();
  /** A comment for each changed name. */
  readonly renamings: string[] = [];
  private readonly declared = new Map<string, Declared>();
  private readonly byName: ReadonlyMap<string, Declared>;

  constructor({ at, variables, routines }: Program, hasPc: boolean) {
    const declareAll = (
      bindings: readonly Pick<Binding, 'name'>[],
      kind: Declared['kind'],
      owner?: Routine,
    ): void => {
      for (const { name } of bindings)
        this.variables.push(this.register('variable', { kind, at: name, owner }));
    };
    for (const each of routines)
      if (each.kind === 'procedure') this.procedures.set(each.name, each);
    const control = [hasPc ? 'pc' : [], this.procedures.size > 0 ? 'stack' : []].flat();
    this.control = control;
    const reserved = variables.find(({ name }) => control.includes(name.text))?.name;
    if (reserved)
      throw new PlusCalError(`the translation needs the name ${reserved.text}`, reserved);
    declareAll(
      [...variables, ...control.map((text) => ({ name: { ...at, text } }))],
      'Global variable',
    );
    for (const owner of routines) {
      const kind = owner.kind === 'procedure' ? 'Procedure' : 'Process';
      this.register('routine', { kind, at: { ...owner.at, text: owner.name }, owner: undefined });
      declareAll(owner.parameters, 'Parameter', owner);
      declareAll(owner.variables, `${kind} variable`, owner);
      for (const { label, at } of statementsIn(owner.body))
        if (label)
          this.register('label', { kind: 'Label', at: { ...at, text: label.name }, owner });
    }
    this.resolveClashes();
    this.byName = new Map(this.variables.map((each) => [each.name, each]));
  }

  /** A routine may also use the variables of another one. */
  variable(name: string, within?: Routine): Declared | undefined {
    return (
      this.declared.get(keyOf('variable', name, within)) ??
      this.declared.get(keyOf('variable', name)) ??
      this.byName.get(name)
    );
  }

  label(name: string, within: Routine): string | undefined {
    return name === 'Done' || name === 'Error'
      ? name
      : this.declared.get(keyOf('label', name, within))?.name;
  }

  /** The first label. */
  entry(routine: Routine): string {
    return this.label(routine.body[0]?.label?.name ?? '', routine) as string;
  }

  routine({ name }: Routine): string {
    return this.declared.get(keyOf('routine', name))?.name as string;
  }

  private register(space: Space, entity: Omit<Declared, 'name'>): Declared {
    const { at, owner } = entity;
    const key = keyOf(space, at.text, owner);
    const other =
      this.declared.get(key) ?? (space === 'variable' && this.declared.get(keyOf(space, at.text)));
    if (other)
      throw new PlusCalError(`${at.text} is already declared in line ${other.at.line}`, at);
    const declared = { ...entity, name: at.text };
    this.declared.set(key, declared);
    return declared;
  }

  private resolveClashes(): void {
    const uses = new Map<string, number>();
    const use = (name: string, change: number) => uses.set(name, (uses.get(name) ?? 0) + change);
    const all = [...this.declared.values()].sort(
      (a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind),
    );
    for (const { name } of all) use(name, 1);
    for (const each of all) {
      const { kind, owner, at } = each;
      if (uses.get(each.name) === 1 || kind === 'Global variable') continue;
      use(each.name, -1);
      const suffix = `_${owner?.name ?? ''}`;
      for (let i = 0; uses.get(each.name); i++) each.name += suffix[i] ?? kinds.indexOf(kind);
      use(each.name, 1);
      const of = owner?.name ? ` of ${owner.kind} ${owner.name}` : '';
      this.renamings.push(
        `\\* ${kind} ${at.text}${of} at line ${at.line} col ${at.column} changed to ${each.name}`,
      );
    }
  }
}

function keyOf(space: Space, name: string, owner?: Routine): string {
  return `${space} ${name} ${owner?.name ?? ''}`;
}
