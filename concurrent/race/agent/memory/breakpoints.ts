/**
 * Sees the assignments of the application's code, through a conditional breakpoint before each of
 * them. The condition runs in the statement's scope, so it can hand over functions that read and
 * write a variable. Unlike rewriting the code, this works behind every loader and test runner.
 */
import type { Debugger, Runtime, Session } from 'node:inspector';
import { createRequire } from 'node:module';
import { performance } from 'node:perf_hooks';
import { askInspector } from '../../../control/ask-inspector.ts';
import { sleep } from '../pause.ts';
import { requireNoBundle } from '../source-lines.ts';
import { pathOf } from '../source-maps.ts';
import { current, isRepeating, type Method } from '../work.ts';
import type { Target } from './assignment-sites.ts';
import { type Assignment, noteAssignment, noteTree } from './assignments.ts';
import { noteOuter } from './collections.ts';
import { guardIterator } from './hidden-state.ts';
import { hasLateModules, noteLateModule } from './late-modules.ts';
import { LongLoops } from './long-loops.ts';
import {
  isOfSuite,
  newSites,
  noteScript,
  type Script,
  type Site,
  sitesOfScript,
} from './scripts.ts';
import { leaveToDatabase, noteFailure, noting, unnoted } from './undo-log.ts';
import {
  frameAt,
  isCalledForDatabase,
  isLoadingModule,
  isWatched,
  roleAt,
} from './watched-code.ts';

interface Breakpoint {
  readonly site: Site;
  /** Its index in `breakpoints`. */
  readonly index: number;
  /** Undefined while the breakpoint is removed. */
  id?: string | undefined;
}

/** The global through which a condition calls `onHit`. */
const hookName = '__lockstepRace';
const arrayChangers = /^(push|pop|shift|unshift|splice|sort|reverse|fill|copyWithin)$/;
/** The longest time without a turn of the event loop. A service may shed load after a long one. */
const busyMillisMax = 50;
const objectGroup = 'lockstep-race';

const breakpoints: Breakpoint[] = [];
const breakpointsById = new Map<string, Breakpoint>();
const longLoops = new LongLoops<Breakpoint>({ arm, remove });
/** Settles when the breakpoints of the last call are set. Two requests may be due at once. */
let arming = Promise.resolve();
let session: Session | undefined;

const ask = <T>(method: string, parameters?: object): T =>
  askInspector(session!, method, parameters);

/** An expression for the `Assignment`. Its own variables must hide none of the application's. */
function expressionOf(target: Exclude<Target, { kind: 'result' }>): string {
  const object = `${hookName}Object`;
  const value = `${hookName}Value`;
  const accessorOf = (place: string): string =>
    `{ get: () => ${place}, set: (${value}) => { ${place} = ${value}; } }`;
  if (target.kind === 'borrowed')
    return `() => ${hookName}.borrowed(${target.method}, ${target.object})`;
  if (target.kind === 'property')
    return `() => [${target.object}, ${target.key}, undefined, ${target.isOuter}]`;
  if (!('name' in target)) return `() => ${hookName}.${target.kind}(${target.object})`;
  const name = JSON.stringify(target.name);
  if (target.kind === 'variable')
    return `(${object}) => [${object}, ${name}, ${accessorOf(target.name)}]`;
  const field = accessorOf(`${object}.${target.name}`);
  return `(${object}) => [${object} = ${target.object}, ${name}, ${field}]`;
}

function arm(breakpoint: Breakpoint): void {
  const { site, index, id } = breakpoint;
  if (id !== undefined) return;
  const { location, targets } = site;
  const expressions = targets.flatMap((one) => (one.kind === 'result' ? [] : expressionOf(one)));
  const condition = `${hookName}(${index}, [${expressions}])`;
  try {
    const { breakpointId } = ask<Debugger.SetBreakpointReturnType>('Debugger.setBreakpoint', {
      location,
      condition,
    });
    breakpoint.id = breakpointId;
    breakpointsById.set(breakpointId, breakpoint);
  } catch (error) {
    // V8 has discarded the function, because nothing can call it.
    if (!String(error).includes('Could not resolve breakpoint')) throw error;
  }
}

function remove(breakpoint: Breakpoint): void {
  if (breakpoint.id === undefined) return;
  ask('Debugger.removeBreakpoint', { breakpointId: breakpoint.id });
  breakpointsById.delete(breakpoint.id);
  breakpoint.id = undefined;
}

type Expression = (variables: object) => Assignment | undefined;

function evaluate(expression: Expression, breakpoint: Breakpoint, isForDatabase: boolean): void {
  const { site } = breakpoint;
  try {
    const assignment = expression(site.variables);
    if (assignment === undefined) return;
    const [object, key] = assignment;
    const isVariable = object === site.variables;
    if (isForDatabase) return leaveToDatabase(Object(object), isVariable ? key : undefined);
    noteAssignment(assignment);
    if (!isVariable) longLoops.addObject(breakpoint, object);
  } catch {
    // The statement has yet to make the object, or it will throw the same error.
  }
}

/** The condition of every breakpoint. It returns whether the debugger must stop. */
function onHit(index: number, expressions: readonly Expression[]): boolean {
  const breakpoint = breakpoints[index]!;
  const { site } = breakpoint;
  let mustStop = false;
  noting(() => {
    // A module stays loaded, so it must keep what it has set up.
    if (hasLateModules() && isLoadingModule()) return;
    const isForDatabase = site.servesDatabase && isCalledForDatabase();
    for (const one of expressions) evaluate(one, breakpoint, isForDatabase);
    mustStop = !isForDatabase && expressions.length < site.targets.length;
  });
  // A hit counts even if the agent has caused it, as by reading a stack through a source map.
  unnoted(() => longLoops.count(breakpoint));
  return mustStop;
}

/** Only a debugger that has stopped can call a function and prevent its side effects. */
function onPause({ hitBreakpoints = [], callFrames }: Debugger.PausedEventDataType): void {
  const targets = hitBreakpoints.flatMap((id) => breakpointsById.get(id)?.site.targets ?? []);
  for (const target of targets) {
    if (target.kind !== 'result') continue;
    const { result, exceptionDetails } = ask<Runtime.EvaluateReturnType>(
      'Debugger.evaluateOnCallFrame',
      {
        callFrameId: callFrames[0]!.callFrameId,
        expression: target.object,
        throwOnSideEffect: true,
        objectGroup,
      },
    );
    if (exceptionDetails !== undefined || result.objectId === undefined) continue;
    const functionDeclaration = `function () { ${hookName}.result(this); }`;
    ask('Runtime.callFunctionOn', { objectId: result.objectId, functionDeclaration });
  }
  ask('Runtime.releaseObjectGroup', { objectGroup });
  ask('Debugger.resume');
}

/** The methods are named after the kinds of `Target`. */
const hook = Object.assign(onHit, {
  result: (object: unknown): void => noting(() => noteAssignment([object, undefined])),
  bytes: (object: object): Assignment | undefined =>
    ArrayBuffer.isView(object) ? [object, undefined] : undefined,
  collection(object: object): Assignment | undefined {
    noteOuter(object);
    return hook.bytes(object);
  },
  iterator: guardIterator,
  tree: noteTree,
  borrowed: ({ name }: Method, object: unknown): Assignment | undefined =>
    Array.isArray(object) && arrayChangers.test(name) ? [object, undefined] : undefined,
});

/** Returns undefined if the script has been collected as garbage. */
function sourceOf({ scriptId }: Script): string | undefined {
  try {
    return ask<Debugger.GetScriptSourceReturnType>('Debugger.getScriptSource', { scriptId })
      .scriptSource;
  } catch {
    return undefined;
  }
}

function add(site: Site): void {
  const breakpoint = { site, index: breakpoints.length };
  breakpoints.push(breakpoint);
  if (site.targets.length > 0) arm(breakpoint);
  else longLoops.addCall(breakpoint);
}

/** A module that a repetition loads is watched at once, since it is about to be used. */
function onScript(script: Script, parser: string): void {
  if (!isOfSuite(script)) return;
  if (!isRepeating()) return noteScript(script);
  try {
    current.run(undefined, () => sitesOfScript(script, parser, sourceOf)).forEach(add);
    if (isWatched(roleAt(frameAt(script.url, 1, 1)))) noteLateModule(pathOf(script.url));
  } catch {
    noteFailure(`${script.url} cannot be watched`);
  }
}

/** The debugger is never disabled again, because that would discard V8's coverage of the suite. */
function connect(parser: string): void {
  const { Session }: typeof import('node:inspector') = createRequire(process.execPath)(
    'node:inspector',
  );
  session = new Session();
  session.connect();
  session.on('Debugger.scriptParsed', ({ params }) => onScript(params, parser));
  session.on('Debugger.paused', ({ params }) => onPause(params));
  ask('Debugger.enable');
  unwatchAssignments();
}

async function armNewSites(parser: string): Promise<void> {
  let busySince = performance.now();
  for (const site of newSites(parser, sourceOf)) {
    add(site);
    if (performance.now() - busySince < busyMillisMax) continue;
    await sleep(1);
    busySince = performance.now();
  }
}

/** Must be called before each race. `parser` is the path of acorn. */
export async function setBreakpoints(parser: string): Promise<void> {
  requireNoBundle();
  if (session === undefined) connect(parser);
  arming = arming.catch(() => {}).then(() => armNewSites(parser));
  return arming;
}

/** Must be called before each repetition. */
export function watchAssignments(globals: typeof globalThis): void {
  for (const object of [globalThis, globals])
    Object.defineProperty(object, hookName, { value: hook, configurable: true });
  longLoops.beginRepetition();
  ask('Debugger.setBreakpointsActive', { active: true });
}

/** Must be called after a rollback, which forgets the objects that long loops have changed. */
export const rewatchLongLoops = (): void => longLoops.reset();

export function unwatchAssignments(): void {
  if (session !== undefined) ask('Debugger.setBreakpointsActive', { active: false });
}
