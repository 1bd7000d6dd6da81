/**
 * Sees the assignments of the application's code, through a conditional breakpoint before each of
 * them. The condition runs in the statement's scope, so it can hand over functions that read and
 * write a variable. Unlike rewriting the code, this works behind every loader and test runner.
 */
import type { Debugger, Runtime, Session } from 'node:inspector';
import { createRequire } from 'node:module';
import { askInspector } from '../../../control/ask-inspector.ts';
import { requireNoBundle } from '../source-lines.ts';
import { pathOf } from '../source-maps.ts';
import { sitesOf, type Target } from './assignment-sites.ts';
import { type Assignment, noteAssignment } from './assignments.ts';
import { noting } from './undo-log.ts';
import { frameAt, isWatchedScript, ownerOf } from './watched-code.ts';

type Script = Debugger.ScriptParsedEventDataType;

interface Site {
  readonly location: Debugger.Location;
  readonly targets: readonly Target[];
  /** Stands for the variables of the site's script. */
  readonly variables: object;
  breakpointId?: string;
  hits: number;
}

/** The global through which a condition calls `onHit`. */
const hookName = '__lockstepRace';
/** A hit takes about 0.1 ms. So a site in a long loop is left alone until the next repetition. */
const hitsMax = 1000;
const objectGroup = 'lockstep-race';
const nodeRequire = createRequire(process.execPath);

const sites: Site[] = [];
/** The sites that were hit since the last repetition began. */
const hitSites = new Set<Site>();
const sitesByBreakpoint = new Map<string, Site>();
/** The scripts that have no breakpoints yet. Jest loads each file again for each test file. */
const newScripts = new Map<string, readonly Script[]>();
let session: Session | undefined;

const ask = <T>(method: string, parameters?: object): T =>
  askInspector(session!, method, parameters);

/** An expression for the `Assignment`. Its own variables must hide none of the application's. */
function expressionOf(target: Exclude<Target, { kind: 'result' }>): string {
  const object = `${hookName}Object`;
  const value = `${hookName}Value`;
  const accessorOf = (place: string): string =>
    `{ get: () => ${place}, set: (${value}) => { ${place} = ${value}; } }`;
  if (target.kind === 'property')
    return `() => [${target.object}, ${target.key}, undefined, ${target.isOuter}]`;
  const name = JSON.stringify(target.name);
  if (target.kind === 'variable')
    return `(${object}) => [${object}, ${name}, ${accessorOf(target.name)}]`;
  const field = accessorOf(`${object}.${target.name}`);
  return `(${object}) => [${object} = ${target.object}, ${name}, ${field}]`;
}

function setBreakpoint(site: Site, index: number): void {
  const { location, targets } = site;
  const expressions = targets.flatMap((one) => (one.kind === 'result' ? [] : expressionOf(one)));
  const condition = `${hookName}(${index}, [${expressions}])`;
  const { breakpointId } = ask<Debugger.SetBreakpointReturnType>('Debugger.setBreakpoint', {
    location,
    condition,
  });
  sitesByBreakpoint.set(breakpointId, site);
  site.breakpointId = breakpointId;
}

/** The condition of every breakpoint. It returns whether the debugger must stop. */
function onHit(index: number, expressions: ((variables: object) => Assignment)[]): boolean {
  const site = sites[index]!;
  noting(() => {
    hitSites.add(site);
    if (++site.hits === hitsMax)
      ask('Debugger.removeBreakpoint', { breakpointId: site.breakpointId });
    for (const expression of expressions)
      try {
        noteAssignment(expression(site.variables));
      } catch {
        // The statement has yet to make the object, or it will throw the same error.
      }
  });
  return expressions.length < site.targets.length;
}

/** Only a debugger that has stopped can call a function and prevent its side effects. */
function onPause({ hitBreakpoints = [], callFrames }: Debugger.PausedEventDataType): void {
  for (const target of hitBreakpoints.flatMap((id) => sitesByBreakpoint.get(id)?.targets ?? [])) {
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
    const functionDeclaration = `function () { ${hookName}.onResult(this); }`;
    ask('Runtime.callFunctionOn', { objectId: result.objectId, functionDeclaration });
  }
  ask('Runtime.releaseObjectGroup', { objectGroup });
  ask('Debugger.resume');
}

const hook = Object.assign(onHit, {
  onResult: (object: unknown): void => noting(() => noteAssignment([object, undefined])),
});

function onScript(script: Script): void {
  const { url, executionContextId } = script;
  if (!isWatchedScript(url)) return;
  const others = newScripts
    .get(url)
    ?.filter((one) => one.executionContextId === executionContextId);
  newScripts.set(url, [...(others ?? []), script]);
}

/** Returns undefined if the script has been collected as garbage. */
function sourceOf({ scriptId }: Script): string | undefined {
  try {
    return ask<Debugger.GetScriptSourceReturnType>('Debugger.getScriptSource', { scriptId })
      .scriptSource;
  } catch {
    return undefined;
  }
}

/** The place of an offset in the source, with lines and columns from 0. */
function locationsIn(source: string, script: Script): (offset: number) => Debugger.Location {
  const { scriptId, startLine, startColumn } = script;
  const breaks = [...source.matchAll(/\r\n|[\n\r\u2028\u2029]/g)];
  const starts = [-startColumn, ...breaks.map((found) => found.index + found[0].length)];
  let line = 0;
  return (offset) => {
    while (starts[line + 1]! <= offset) line++;
    return { scriptId, lineNumber: startLine + line, columnNumber: offset - starts[line]! };
  };
}

function watchScript(script: Script, parser: string): void {
  const source = sourceOf(script);
  if (source === undefined) return;
  const { parse }: typeof import('acorn') = nodeRequire(parser);
  const sourceType = script.isModule ? 'module' : 'commonjs';
  const found = sitesOf(parse(source, { ecmaVersion: 'latest', sourceType }), source);
  const locationOf = locationsIn(source, script);
  const variables = {};
  for (const [offset, targets] of [...found].sort(([a], [b]) => a - b)) {
    const location = locationOf(offset);
    const frame = frameAt(script.url, location.lineNumber + 1, location.columnNumber! + 1);
    if (ownerOf(frame) !== 'watched') continue;
    sites.push({ location, targets, variables, hits: 0 });
    setBreakpoint(sites.at(-1)!, sites.length - 1);
  }
}

/** The debugger is never disabled again, because that would discard V8's coverage of the suite. */
function connect(): void {
  const { Session }: typeof import('node:inspector') = nodeRequire('node:inspector');
  session = new Session();
  session.connect();
  session.on('Debugger.scriptParsed', ({ params }) => onScript(params));
  session.on('Debugger.paused', ({ params }) => onPause(params));
  ask('Debugger.enable');
  unwatchAssignments();
}

/** Must be called before each race. `parser` is the path of acorn. */
export function setBreakpoints(parser: string): void {
  requireNoBundle();
  if (session === undefined) connect();
  for (const [url, scripts] of newScripts) {
    try {
      for (const script of scripts) watchScript(script, parser);
    } catch (error) {
      throw new Error(`what ${pathOf(url)} keeps in memory cannot be put back: ${error}`);
    }
    newScripts.delete(url);
  }
}

/** Must be called before each repetition. */
export function watchAssignments(globals: typeof globalThis): void {
  for (const object of [globalThis, globals])
    Object.defineProperty(object, hookName, { value: hook, configurable: true });
  for (const site of hitSites) {
    if (site.hits >= hitsMax) setBreakpoint(site, sites.indexOf(site));
    site.hits = 0;
  }
  hitSites.clear();
  ask('Debugger.setBreakpointsActive', { active: true });
}

export function unwatchAssignments(): void {
  if (session !== undefined) ask('Debugger.setBreakpointsActive', { active: false });
}
