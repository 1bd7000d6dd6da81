/** The one session with V8's inspector, and what it knows about the scripts of the process. */
import type { Debugger, Runtime, Session } from 'node:inspector';
import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { realProcess } from './real-process.ts';
import { isOwnFile } from './source-line.ts';

/** Jest loads this module again for each test file, and all copies share one inspector. */
const inspectorKey = Symbol.for('lockstep.concurrent.inspector');

/** The path of a script that is neither Lockstep's nor Node's. */
export function pathOf(url: string): string | undefined {
  const bare = url.replace(/\?.*/, '');
  const path = bare.startsWith('file:') ? fileURLToPath(bare) : bare;
  return isAbsolute(path) && !isOwnFile(bare) ? path : undefined;
}

export const isInPackage = (path: string): boolean => /[\\/]node_modules[\\/]/.test(path);

export class Inspector {
  isCounting = false;
  /** By script id, for the scripts that were loaded before the session. */
  readonly paths = new Map<string, string>();
  /** Carries a value to an expression that the session evaluates, or back. */
  value: unknown;
  readonly #sources = new Map<string, string>();
  readonly #session: Session = new (realProcess.getBuiltinModule('node:inspector').Session)();

  /**
   * The debugger slows down every promise, and stopping it ends the coverage. So it is used first.
   */
  constructor() {
    this.#session.connect();
    this.#session.on('Debugger.scriptParsed', ({ params: { scriptId, url } }) => {
      const path = pathOf(url);
      if (path !== undefined) this.paths.set(scriptId, path);
    });
    this.ask('Debugger.enable');
    for (const [id, path] of this.paths) if (!isInPackage(path)) this.sourceOf(id);
    this.ask('Debugger.disable');
  }

  /** On its own thread, a session answers at once. */
  ask<T>(method: string, parameters: object = {}): T {
    let answer: unknown;
    this.#session.post(method, parameters, (error, result) => {
      answer = error ?? result;
    });
    if (answer instanceof Error) throw answer;
    return answer as T;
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

  /** The script of a function, and a copy of the variables in each scope around it. */
  closureOf(code: unknown): { scriptId: string | undefined; scopes: readonly Scope[] } {
    const self = `process[Symbol.for('${inspectorKey.description}')]`;
    const objectGroup = 'lockstep';
    this.value = code;
    const { objectId } = this.ask<Runtime.EvaluateReturnType>('Runtime.evaluate', {
      expression: `${self}.value`,
      objectGroup,
    }).result;
    const { internalProperties = [] } = this.ask<Runtime.GetPropertiesReturnType>(
      'Runtime.getProperties',
      { objectId, ownProperties: true },
    );
    const slot = (name: string) => internalProperties.find((one) => one.name === name)?.value;
    this.value = [];
    const list = slot('[[Scopes]]');
    if (list !== undefined)
      this.ask('Runtime.callFunctionOn', {
        objectId,
        functionDeclaration: `function (scopes) { ${self}.value = Array.from(scopes); }`,
        arguments: [{ objectId: list.objectId }],
      });
    this.ask('Runtime.releaseObjectGroup', { objectGroup });
    const scopes = (this.value as Scope[]).filter(({ description }) => description !== 'Global');
    return { scriptId: slot('[[FunctionLocation]]')?.value?.scriptId, scopes };
  }
}

interface Scope {
  readonly description: string;
  readonly object: Readonly<Record<string, unknown>>;
}

/**
 * Reading the counts resets them, and stopping the debugger discards them, which would spoil
 * another tool's coverage.
 */
function isAvailable(): boolean {
  const { LOCKSTEP_COVERAGE, NODE_V8_COVERAGE } = realProcess.env;
  const { coverage } = Object(Reflect.get(globalThis, '__vitest_worker__')).config ?? {};
  const isTaken = NODE_V8_COVERAGE || coverage?.enabled || realProcess.argv.includes('--coverage');
  return LOCKSTEP_COVERAGE !== '0' && !isTaken && realProcess.features.inspector;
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
