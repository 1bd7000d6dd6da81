/** The one session with V8's inspector, and what it knows about the scripts of the process. */
import type { Debugger, Profiler, Runtime, Session } from 'node:inspector';
import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { askInspector } from './ask-inspector.ts';
import { realProcess } from './real-process.ts';
import { isOwnFile } from './source-line.ts';
import { unwatched } from './watchdog.ts';

/** Jest loads this module again for each test file, and all copies share one inspector. */
const inspectorKey = Symbol.for('lockstep.concurrent.inspector');
/** The inspector, in an expression that the session evaluates. */
const self = `process[Symbol.for('${inspectorKey.description}')]`;
const objectGroup = 'lockstep';

/** A Node without an inspector throws when this module is loaded. */
const nodeInspector = () => realProcess.getBuiltinModule('node:inspector');

/** The path of a script that is neither Lockstep's nor Node's. */
export function pathOf(url: string): string | undefined {
  const bare = url.replace(/\?.*/, '');
  const path = bare.startsWith('file:') ? fileURLToPath(bare) : bare;
  return isAbsolute(path) && !isOwnFile(bare) ? path : undefined;
}

export const isInPackage = (path: string): boolean => /[\\/]node_modules[\\/]/.test(path);

export class Inspector {
  isCounting = false;
  /**
   * Whether another tool may be using V8's coverage. Reading the counts resets them, and stopping
   * the debugger discards them, so neither is then allowed. Reading variables needs neither.
   */
  readonly isShared: boolean;
  /** Carries a value to an expression that the session evaluates, or back. */
  value: unknown;
  /** By script id. Undefined for a script of Lockstep or of Node. */
  readonly #paths = new Map<string, string | undefined>();
  readonly #sources = new Map<string, string>();
  readonly #session: Session = new (nodeInspector().Session)();

  /**
   * The debugger slows down every promise, and stopping it ends the coverage. So it is used first.
   */
  constructor() {
    this.#session.connect();
    Object.defineProperty(realProcess, inspectorKey, { value: this });
    this.isShared = Boolean(
      realProcess.env.NODE_V8_COVERAGE || nodeInspector().url() || this.#countSessions() > 1,
    );
    this.#session.on('Debugger.scriptParsed', ({ params: { scriptId, url } }) => {
      if (!this.#paths.has(scriptId)) this.#paths.set(scriptId, pathOf(url));
    });
    this.#listScripts();
  }

  /** Vitest and Jest measure coverage through a session. Jest does not tell a test that it does. */
  #countSessions(): number {
    this.value = nodeInspector().Session.prototype;
    const { objects } = this.ask<Runtime.QueryObjectsReturnType>('Runtime.queryObjects', {
      prototypeObjectId: this.#idOf(`${self}.value`),
      objectGroup,
    });
    const [found] = this.#valuesOf([objects]) as [readonly object[]];
    this.release();
    // The prototype of a subclass is found too.
    return found.filter((one) => !Object.hasOwn(one, 'constructor')).length;
  }

  #startDebugger(): void {
    this.ask('Debugger.enable');
    this.ask('Debugger.setSkipAllPauses', { skip: true });
  }

  #listScripts(): void {
    this.#startDebugger();
    if (this.isShared) return;
    if (!isCoverageDeclined())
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
      this.#startDebugger();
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

export const isCoverageDeclined = (): boolean => realProcess.env.LOCKSTEP_COVERAGE === '0';

/** Undefined if Node was built without an inspector, or if its permission model forbids it. */
export function openInspector(): Inspector | undefined {
  try {
    // In a large heap, the start takes longer than a turn may last.
    return Reflect.get(realProcess, inspectorKey) ?? unwatched(() => new Inspector());
  } catch {
    return undefined;
  }
}
