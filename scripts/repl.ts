/**
 * `lockstep repl`: evaluates TLA+ expressions in the scope of a module, optionally on a state of a
 * trace. A session maps input lines to output lines, so it is tested without a terminal. Only the
 * loop at the end reads one.
 */
import { basename, dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { grammarFiles, locateModule } from '../harness/files.ts';
import {
  type ConfigValue,
  codeOf,
  compileProgram,
  DiagnosticError,
  describeError,
  EvaluationError,
  FormatError,
  fromItf,
  judgeTrace,
  levelOf,
  loadGrammar,
  loadSpecification,
  locateError,
  parseConfig,
  readTrace,
  type Specification,
  sceneOf,
  setHost,
  showDiagnostic,
  showPretty,
  silentHost,
  useVocabulary,
  type Value,
} from '../harness/tla/api.ts';
import { inputOf as inputOfCheck } from './check/check-input.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import { plain, print } from './command/output.ts';
import { withModule } from './engine/adjusted-config.ts';
import { findConfig } from './engine/config-source.ts';
import { type EngineInput, engineHost, filesOfInput } from './engine/engine.ts';
import { Walk } from './repl/repl-walk.ts';
import { readSpecText, readText, shortPath } from './repository.ts';

export interface ReplOptions {
  readonly config?: string;
  readonly library?: readonly string[];
  readonly trace?: string;
  /** From 1. */
  readonly state?: number;
}

const help = [
  'An expression is evaluated in the scope of the module. A line that ends with \\ continues on the next.',
  '  Name == expression   defines a name for the rest of the session',
  '  :enabled             list the enabled steps; a session starts in the first initial state',
  '  :next                take the only step, or one of several: :next 2, :next Action',
  '  :why Action          show the first false guard of a disabled action',
  '  :back                undo the last step',
  '  :state k             with --trace: read variables in state k of the trace (primed ones in the next state)',
  '  :help                show this help',
  '  :quit                exit',
];

const standard = 'Integers, Sequences, FiniteSets, TLC';

/** One session. Throws CommandError when the module or the trace cannot be used. */
export class Repl {
  private readonly input: EngineInput | undefined;
  private readonly options: ReplOptions;
  private readonly definitions: string[] = [];
  /**
   * Model values that only the configuration declares. They appear in printed values, so
   * expressions may use them.
   */
  private modelValues: readonly string[] = [];
  private states: readonly (readonly Value[])[] = [];
  private at = 0;
  private pending = '';
  /**
   * Created on first use, because it enumerates all initial states. A string explains why there is
   * no walk.
   */
  private walk: Walk | string | undefined;

  constructor(spec: string | undefined, options: ReplOptions = {}) {
    this.options = options;
    this.input = spec === undefined ? undefined : inputOf(locateModule(resolve(spec)), options);
    this.at = (options.state ?? 1) - 1;
    const loaded = this.load('TRUE');
    if (typeof loaded === 'string') throw new CommandError(exitCodes.parse, loaded);
    this.modelValues = modelValuesOf(this.input).filter(
      (name) => loaded.resolved.scope.find(name) === undefined,
    );
  }

  /** The output for one input line. Empty while an expression continues. */
  feed(line: string): readonly string[] {
    if (line.endsWith('\\') && !line.endsWith('\\\\')) {
      this.pending += `${line.slice(0, -1)}\n`;
      return [];
    }
    const text = (this.pending + line).trim();
    this.pending = '';
    if (text === '') return [];
    if (text.startsWith(':')) return this.command(text.slice(1).trim());
    return (
      /^\w+(?:\([^()]*\))?\s*==(?!=)/.test(text) ? this.define(text) : this.evaluate(text)
    ).split('\n');
  }

  private command(text: string): readonly string[] {
    const [, word = '', argument = ''] = /^(\S*)\s*(.*)$/.exec(text) ?? [];
    if (word === 'help') return help;
    if (['next', 'enabled', 'why', 'back'].includes(word)) {
      const walk = this.walkHere();
      return typeof walk === 'string' ? [walk] : (walk.command(word, argument) ?? []);
    }
    if (word !== 'state') return [`there is no :${word}; :help lists the commands`];
    const k = Number(argument);
    if (!Number.isInteger(k) || k < 1 || k > this.states.length) {
      return [
        this.states.length === 0
          ? 'there is no trace (--trace file)'
          : `the trace has states 1 to ${this.states.length}`,
      ];
    }
    this.at = k - 1;
    return [`state ${k}`];
  }

  /** The walk, or a message that explains why there is none. */
  private walkHere(): Walk | string {
    if (this.options.trace !== undefined)
      return 'with --trace, use :state k to move between states';
    if (this.input === undefined) return 'there is no module: lockstep repl Spec.tla';
    this.walk ??= beginWalk(this.input.specPath, this.options);
    return this.walk;
  }

  /** The state of the walk as values of this specification. */
  private walkState(spec: Specification): readonly Value[] {
    const walk = this.walkHere();
    const state = typeof walk === 'string' ? undefined : walk.state;
    useVocabulary(spec.vocabulary);
    return state?.map(fromItf) ?? [];
  }

  private define(text: string): string {
    this.definitions.push(text);
    const problem = this.load('TRUE');
    if (typeof problem !== 'string') return 'defined';
    this.definitions.pop();
    return problem;
  }

  private evaluate(text: string): string {
    const spec = this.load(text);
    if (typeof spec === 'string') return spec;
    const entity = spec.resolved.scope.find('ReplValue');
    if (entity?.kind !== 'definitionEntity') return 'this is not an expression';
    const lines: string[] = [];
    setHost({ ...silentHost(), ...engineHost, print: (printed) => void lines.push(printed) });
    const expr = entity.definition.body();
    const { trace } = this.options;
    const walked = trace === undefined && levelOf(expr) > 0 ? this.walkState(spec) : [];
    const here = trace === undefined ? walked : (this.states[this.at] ?? []);
    const row = Int32Array.from(here, codeOf);
    const next = Int32Array.from(this.states[this.at + 1] ?? here, codeOf);
    try {
      const program = compileProgram(
        [{ kind: 'value', expr, reading: 'current', parameters: [] }],
        spec.variables,
      );
      if (row.length > 0) {
        program.load(row, 0);
        program.loadNext(next, 0);
      } else if (levelOf(expr) > 0) {
        const why = typeof this.walk === 'string' ? `: ${this.walk}` : '';
        return `the expression needs a state, and there is none${why}; load states with --trace file`;
      }
      const value = (program.entries[0] as () => Value)();
      return [...lines, showPretty(value)].join('\n');
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      const none = new Int32Array(spec.variables.length);
      const scene = sceneOf(
        spec,
        row.length > 0 ? row : none,
        row.length > 0 ? next : none,
        'current',
      );
      return [
        ...lines,
        error.message,
        ...describeError(spec, locateError(expr, scene, 'value', error).error),
      ].join('\n');
    }
  }

  /** Loads the module with this expression in it. Returns the diagnostics as text if that fails. */
  private load(expression: string): Specification | string {
    const { library = [], trace } = this.options;
    // The module of a Toolbox model has no file, and is found after this one.
    const generated = this.input?.module;
    const extended =
      this.input === undefined
        ? standard
        : (generated?.name ?? basename(this.input.specPath, '.tla'));
    const lines = [
      '---- MODULE ReplInput ----',
      `EXTENDS ${extended}`,
      ...this.modelValues.map((name) => `CONSTANT ${name}`),
      ...this.definitions,
      'ReplValue ==',
      expression,
      '====',
      ...(generated === undefined ? [] : [generated.text]),
    ];
    const given = this.input?.config ?? { text: '', file: '' };
    const values = this.modelValues.map((name) => `\nCONSTANT ${name} = ${name}`);
    const config = { ...given, text: given.text + values.join('') };
    const folder = this.input === undefined ? process.cwd() : dirname(this.input.specPath);
    const files = filesOfInput({ specPath: join(folder, 'ReplInput.tla'), config }, library);
    const path = files.specPath;
    const resolver = withModule(files.resolver, path, lines.join('\n'));
    try {
      // Without a configuration, no initial predicate is required.
      const asked =
        config.text.trim() === '' ? { resolver, specPath: path } : { ...files, resolver };
      const spec = loadSpecification(asked);
      useVocabulary(spec.vocabulary);
      if (trace !== undefined && spec.variables.length > 0) this.states = statesOf(spec, trace);
      return spec;
    } catch (error) {
      if (!(error instanceof DiagnosticError)) throw error;
      return error.diagnostics
        .map((each) => showDiagnostic(each, resolver.read(each.span.file) ?? ''))
        .join('\n');
    }
  }
}

/** A walk from the first initial state, or a message that explains why there is none. */
function beginWalk(spec: string, { config, library = [] }: ReplOptions): Walk | string {
  try {
    const { input } = inputOfCheck(spec, { ...(config === undefined ? {} : { config }), library });
    return new Walk(filesOfInput(input, library));
  } catch (error) {
    if (error instanceof DiagnosticError) return error.diagnostics[0]?.message ?? error.message;
    if (error instanceof EvaluationError || error instanceof CommandError) return error.message;
    throw error;
  }
}

/**
 * Values belong to one specification's intern table, so the trace is read again for each
 * specification.
 */
function statesOf(spec: Specification, file: string): readonly (readonly Value[])[] {
  try {
    const trace = readTrace(readText(resolve(file)), spec);
    return trace.states.every(({ kind }) => kind === 'exact')
      ? trace.states.flatMap((state) => (state.kind === 'exact' ? [state.values] : []))
      : judgeTrace(spec, trace).states;
  } catch (error) {
    if (!(error instanceof FormatError || error instanceof EvaluationError)) throw error;
    throw new CommandError(exitCodes.usage, `${shortPath(resolve(file))}: ${error.message}`);
  }
}

function modelValuesOf(input: EngineInput | undefined): string[] {
  const namesIn = (value: ConfigValue): string[] => {
    if (value.kind === 'set') return value.items.flatMap(namesIn);
    return value.kind === 'modelValue' ? [value.name] : [];
  };
  if (input === undefined) return [];
  const { constants } = parseConfig(input.config.text, input.config.file).config;
  return [...new Set(constants.flatMap(({ value }) => namesIn(value)))];
}

function inputOf(specPath: string, { config }: ReplOptions): EngineInput {
  readSpecText(specPath);
  const { input } = findConfig(specPath, config);
  return input ?? { specPath, config: { text: '', file: shortPath(specPath) } };
}

/** Reads a terminal or a pipe until its end. */
export async function repl(spec: string | undefined, options: ReplOptions): Promise<number> {
  await loadGrammar(grammarFiles);
  const session = new Repl(spec, options);
  const lines = createInterface({
    input: process.stdin,
    output: process.stdout,
    terminal: process.stdin.isTTY,
    prompt: 'tla+> ',
  });
  if (process.stdin.isTTY) lines.prompt();
  for await (const line of lines) {
    if (line.trim() === ':quit') break;
    for (const answer of session.feed(line)) print(plain(answer));
    if (process.stdin.isTTY) lines.prompt();
  }
  lines.close();
  return exitCodes.ok;
}
