/**
 * Turns a Toolbox model into what the Toolbox generates for TLC: a module that extends the
 * specification, and a .cfg.
 */
import { basename } from 'node:path';
import { type Launch, malformedLaunch } from './launch-file.ts';

export interface ToolboxModel {
  readonly config: string;
  readonly module: { readonly name: string; readonly text: string };
  /** Settings of the model that are not applied. */
  readonly remarks: readonly string[];
}

const identifier = /^\w*[A-Za-z]\w*$/;

/** Attributes that hold one formula, and their statements in a .cfg. */
const formulas = {
  modelParameterContraint: 'CONSTRAINT',
  modelParameterActionConstraint: 'ACTION_CONSTRAINT',
  modelParameterView: 'VIEW',
  modelParameterAlias: 'ALIAS',
  modelParameterPostCondition: 'POSTCONDITION',
};

/** By `modelBehaviorSpecType`. Type 0 has no behaviour: only assumptions are checked. */
const behaviours: ReadonlyMap<string, Readonly<Record<string, string>>> = new Map([
  ['0', {}],
  ['1', { modelBehaviorSpec: 'SPECIFICATION' }],
  ['2', { modelBehaviorInit: 'INIT', modelBehaviorNext: 'NEXT' }],
]);

/** Throws CommandError. */
export function toolboxModel(launch: Launch, specModule: string): ToolboxModel {
  const writer = new ModelWriter(launch);
  const type = launch.text('modelBehaviorSpecType');
  const behaviour = behaviours.get(type);
  if (behaviour === undefined)
    throw malformedLaunch(launch.path, `modelBehaviorSpecType is ${type}`);
  writer.declare(launch.text('modelParameterModelValues'));
  for (const entry of launch.list('modelParameterConstants')) writer.assign(entry);
  for (const entry of launch.list('modelParameterDefinitions')) writer.assign(entry);
  if (type !== '0') {
    for (const [key, keyword] of Object.entries({ ...behaviour, ...formulas }))
      writer.state(keyword, launch.text(key));
    writer.stateChecked('INVARIANT', launch.list('modelCorrectnessInvariants'));
    writer.stateChecked('PROPERTY', launch.list('modelCorrectnessProperties'));
  }
  const name = `MC_${basename(launch.path, '.launch').replace(/\W/g, '_')}`;
  return { ...writer.finish(name, specModule), remarks: remarksOn(launch) };
}

export function checksDeadlock(launch: Launch): boolean {
  return launch.text('modelCorrectnessCheckDeadlock') !== 'false';
}

function remarksOn(launch: Launch): readonly string[] {
  const flags = launch.text('TLCCmdLineParameters').trim();
  const remarks = flags === '' ? [] : [`the model's TLC options are not applied: ${flags}`];
  if (launch.text('mcMode') === 'false')
    remarks.push('the model is set to simulation, which needs --simulate here');
  else if (launch.text('dfidMode') === 'true')
    remarks.push('the model is set to depth-first search, which needs --dfs here');
  return remarks;
}

class ModelWriter {
  private readonly launch: Launch;
  private readonly modelValues = new Set<string>();
  private readonly symmetric: string[] = [];
  private readonly definitions: string[] = [];
  private readonly statements: string[] = [];

  constructor(launch: Launch) {
    this.launch = launch;
  }

  /**
   * The model values of a set such as `{a, b}` become constants, so that formulas can mention them.
   */
  declare(set: string): void {
    for (const name of set.match(/\w+/g) ?? [])
      if (identifier.test(name)) this.modelValues.add(name);
  }

  /** `name;parameters;value;is a model value;is a symmetry set`, for a constant or a definition. */
  assign(entry: string): void {
    const fields = /^([^;]+);([^;]*);(.*);([01]);([01])$/s.exec(entry);
    if (fields === null) throw malformedLaunch(this.launch.path, `cannot read the entry ${entry}`);
    const [, label = '', parameters = '', value = '', isModelValue, isSymmetric] = fields;
    // `Module!Name` is the definition in that module.
    const [name, module] = label.split('!').reverse();
    const scope = module === undefined ? '' : `[${module}] `;
    if (isModelValue === '1' && !value.trim().startsWith('{')) {
      this.statements.push(`CONSTANT ${name} = ${scope}${name}`);
      return;
    }
    // The run then reports the constant that has no value.
    if (value.trim() === '') return;
    if (isModelValue === '1') this.declare(value);
    const defined = this.define('Value', value, parameters.match(/\w+/g) ?? []);
    this.statements.push(`CONSTANT ${name} <- ${scope}${defined}`);
    if (isSymmetric === '1') this.symmetric.push(`Permutations(${defined})`);
  }

  state(keyword: string, formula: string): void {
    const text = formula.trim();
    if (text === '') return;
    this.statements.push(
      `${keyword} ${identifier.test(text) ? text : this.define(keyword, formula)}`,
    );
  }

  /** Each entry starts with 1 if its box is ticked, and with 0 if it is not. */
  stateChecked(keyword: string, entries: readonly string[]): void {
    for (const entry of entries) {
      if (!/^[01]/.test(entry))
        throw malformedLaunch(this.launch.path, `cannot read the entry ${entry}`);
      if (entry.startsWith('1')) this.state(keyword, entry.slice(1));
    }
  }

  finish(name: string, specModule: string): Omit<ToolboxModel, 'remarks'> {
    const { launch, statements } = this;
    this.state('SYMMETRY', this.symmetric.join(' \\cup '));
    if (!checksDeadlock(launch)) statements.push('CHECK_DEADLOCK FALSE');
    const values = [...this.modelValues];
    const shown = launch.text('modelExpressionEval');
    const lines = [
      `---- MODULE ${name} ----`,
      `EXTENDS ${specModule}, TLC`,
      values.length === 0 ? '' : `CONSTANTS ${values.join(', ')}`,
      launch.text('modelParameterNewDefinitions'),
      ...this.definitions,
      shown.trim() === '' ? '' : `ASSUME PrintT(\n${shown}\n)`,
      '====',
    ];
    const config = [...values.map((value) => `CONSTANT ${value} = ${value}`), ...statements];
    return {
      config: `${config.join('\n')}\n`,
      module: { name, text: `${lines.filter((line) => line !== '').join('\n')}\n` },
    };
  }

  /** The body starts on a line of its own, so that its conjunction lists stay aligned. */
  private define(kind: string, body: string, parameters: readonly string[] = []): string {
    const name = `Model_${kind.toLowerCase()}_${this.definitions.length + 1}`;
    const head = parameters.length === 0 ? name : `${name}(${parameters.join(', ')})`;
    this.definitions.push(`${head} ==\n${body}`);
    return name;
  }
}
