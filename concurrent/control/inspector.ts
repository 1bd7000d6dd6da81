/** The one session with V8's inspector, and what it knows about the scripts of the process. */
import type { Debugger, Profiler, Runtime, Session } from 'node:inspector';
import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { askInspector } from './ask-inspector.ts';
import { realProcess } from './real-process.ts';
import { isOwnFile } from './source-line.ts';

/** Jest loads this module again for each test file, and all copies share one inspector. */
const inspectorKey = Symbol.for('lockstep.concurrent.inspector');
/** The inspector, in an expression that the session evaluates. */
const self = `process[Symbol.for('${inspectorKey.description}')]`;
const objectGroup = 'lockstep';

/** The path of a script that is neither Lockstep's nor Node's. */
export function pathOf(url: string): string | undefined {
  const bare = url.replace(/\?.*/, '');
  const path = bare.startsWith('file:') ? fileURLToPath(bare) : bare;
  return isAbsolute(path) && !isOwnFile(bare) ? path : undefined;
}

export const isInPackage = (path: string): boolean => /[\\/]node_modules[\\/]/.test(path);

export class Inspector {
  isCounting = false;
  /** Carries a value to an expression that the session evaluates, or back. */
  value: unknown;
  /** By script id. Undefined for a script of Lockstep or of Node. */
  readonly #paths = new Map<string, string | undefined>();
  readonly #sources = new Map<string, string>();
  readonly #session: Session = new (realProcess.getBuiltinModule('node:inspector').Session)();

  /**
   * The debugger slows down every promise, and stopping it ends the coverage. So it is used first.
   */
  constructor() {
    this.#session.connect();
    this.#session.on('Debugger.scriptParsed', ({ params: { scriptId, url } }) => {
      if (!this.#paths.has(scriptId)) this.#paths.set(scriptId, pathOf(url));
    });
    this.#listScripts();
  }

  #listScripts(): void {
    this.ask('Debugger.enable');
    for (const [id, path] of this.#paths) if (path && !isInPackage(path)) this.sourceOf(id);
    this.ask('Debugger.disable');
  }

  /** Resets the counts, if it does not know the script yet. */
  pathOf(scriptId: string): string | undefined {
    if (!this.#paths.has(scriptId)) {
      if (this.isCounting) this.takeCounts();
      else this.#listScripts();
      this.#paths.set(scriptId, this.#paths.get(scriptId));
    }
    return this.#paths.get(scriptId);
  }

  /** The coverage since the last call. It has each script that was loaded meanwhile. */
  takeCounts(): readonly Profiler.ScriptCoverage[] {
    const { result } = this.ask<Profiler.TakePreciseCoverageReturnType>(
      'Profiler.takePreciseCoverage',
    );
    for (const { scriptId, url } of result) this.#paths.set(scriptId, pathOf(url));
    return result;
  }

  ask<T>(method: string, parameters: object = {}): T {
    return askInspector(this.#session, method, parameters);
  }

  /** The text that V8 has compiled, which a test runner may have transformed. */
  sourceOf(scriptId: string): string {
    if (!this.#sources.has(scriptId)) {
      this.ask('Debugger.enable');
      this.ask('Debugger.setSkipAllPauses', { skip: true });
      const answer = this.ask<Debugger.GetScriptSourceReturnType>('Debugger.getScriptSource', {
        scriptId,
      });
      this.#sources.set(scriptId, answer.scriptSource);
    }
    return this.#sources.get(scriptId)!;
  }

  /** The script of a function. */
  scriptOf(code: unknown): string | undefined {
    return this.#slotOf(code, '[[FunctionLocation]]')?.value?.scriptId;
  }

  /** A copy of the variables in each scope around a function. */
  scopesOf(code: unknown): readonly Scope[] {
    const [scopes = []] = this.#valuesOf([this.#slotOf(code, '[[Scopes]]')]);
    return Array.from(scopes as Scope[]).filter(({ description }) => description !== 'Global');
  }

  privateFieldsOf(object: unknown): readonly unknown[] {
    const { privateProperties = [] } = this.#propertiesOf(object);
    return this.#valuesOf(privateProperties.map(({ value }) => value));
  }

  /** Lets the objects that the session has seen be collected. */
  release(): void {
    this.value = undefined;
    this.ask('Runtime.releaseObjectGroup', { objectGroup });
  }

  #slotOf(code: unknown, name: string): Runtime.RemoteObject | undefined {
    return this.#propertiesOf(code).internalProperties?.find((one) => one.name === name)?.value;
  }

  #propertiesOf(object: unknown): Properties {
    this.value = object;
    return this.ask('Runtime.getProperties', {
      objectId: this.#idOf(`${self}.value`),
      ownProperties: true,
    });
  }

  #valuesOf(remotes: readonly (Runtime.RemoteObject | undefined)[]): readonly unknown[] {
    this.ask('Runtime.callFunctionOn', {
      objectId: this.#idOf(self),
      functionDeclaration: 'function (...values) { this.value = values; }',
      arguments: remotes.map((remote) => {
        const { objectId, value, unserializableValue } = remote ?? {};
        return { objectId, value, unserializableValue };
      }),
    });
    return this.value as unknown[];
  }

  #idOf(expression: string): string | undefined {
    return this.ask<Runtime.EvaluateReturnType>('Runtime.evaluate', { expression, objectGroup })
      .result.objectId;
  }
}

interface Properties extends Runtime.GetPropertiesReturnType {
  readonly privateProperties?: readonly { readonly value?: Runtime.RemoteObject }[];
}

interface Scope {
  readonly description: string;
  readonly object: Readonly<Record<string, unknown>>;
}

export const isInspectorDeclined = (): boolean => realProcess.env.LOCKSTEP_COVERAGE === '0';

/**
 * Reading the counts resets them, and stopping the debugger discards them, which would spoil
 * another tool's coverage.
 */
function isAvailable(): boolean {
  const { NODE_V8_COVERAGE } = realProcess.env;
  const { coverage } = Object(Reflect.get(globalThis, '__vitest_worker__')).config ?? {};
  const isTaken = NODE_V8_COVERAGE || coverage?.enabled || realProcess.argv.includes('--coverage');
  return !isInspectorDeclined() && !isTaken && realProcess.features.inspector;
}

export function openInspector(): Inspector | undefined {
  if (!isAvailable()) return undefined;
  try {
    if (!Object.hasOwn(realProcess, inspectorKey))
      Object.defineProperty(realProcess, inspectorKey, { value: new Inspector() });
    return Reflect.get(realProcess, inspectorKey);
  } catch {
    // Node's permission model forbids the inspector.
    return undefined;
  }
}
