/**
 * Results as SARIF 2.1.0 (OASIS). A finding is located at the false formula of the specification, and its run is a
 * thread flow through the .tla and .ts files. GitHub rejects a file in which any result lacks a location, so other
 * findings are located in the model or in its list of mutants. Passing checks are not included.
 */
import type { Location, Log, Message, Result } from 'sarif';
import { outdatedPatches, survives } from '../mutants/outdated.ts';
import { isAsExpected } from '../result/expectation.ts';
import type { CheckResult, Failure } from '../result/result.ts';
import type { Place, SceneStep } from '../result/scene.ts';
import type { SoakFailure } from '../result/soak-result.ts';
import type { ProtocolResult, VerifyResult } from '../result/verify-result.ts';

/** One rule for each part of `verify`, with the claim that it checks. */
const rules = {
  check: 'The specification has the properties of its configuration, with the recorded counts.',
  replay: 'Every step of a random history of the code is allowed by the specification.',
  refine: 'Code and specification allow the same steps, at small bounds.',
  soak: 'Long runs under load and lasting faults meet the bounds of the model.',
  mutants: 'Every mutant is killed.',
} as const;

/** Locates a text, such as the quoted name of a mutant, in a protocol's model. Falls back to the start of the model. */
export type PlaceInModel = (protocol: string, text?: string) => Place;

const inModel: PlaceInModel = (protocol) => ({ file: `models/${protocol}/model.ts`, line: 1 });

/**
 * Formats the findings of a verification as SARIF 2.1.0. Paths are relative to the folder in which `verify` ran.
 *
 * @param result The overall verdict, and the results of `verify` for each protocol.
 * @param version The tool version to record in the log.
 * @param placeOf Locates findings that have no line in the specification. Default: `models/<protocol>/model.ts`, line
 *   1.
 * @returns The content of the SARIF file.
 */
export function sarif(result: VerifyResult, version: string, placeOf = inModel): string {
  const driver = {
    name: 'lockstep',
    version,
    rules: Object.entries(rules).map(([id, text]) => ({ id, shortDescription: { text } })),
  };
  const results = result.protocols.flatMap((protocol) => findingsOf(protocol, placeOf));
  const log: Log = {
    $schema: schema,
    version: '2.1.0',
    runs: [{ tool: { driver }, columnKind: 'unicodeCodePoints', results }],
  };
  return `${JSON.stringify(log, undefined, 2)}\n`;
}

const schema =
  'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json';

function findingsOf(protocol: ProtocolResult, placeOf: PlaceInModel): readonly Result[] {
  const { name, check, replay, fuzz, refine, drive, soak, mutants } = protocol;
  const warning = (ruleId: keyof typeof rules, text: string, at: Place): Result => {
    const message = messageOf(`${name}: ${text}`);
    return { ruleId, level: 'warning', message, locations: [locationOf(at)] };
  };
  const { mutants: automatic = [], misjudged = [] } = mutants.automatic ?? {};
  return [
    ...check.filter((each) => !isAsExpected(each)).map((each) => ofCheck(name, each, placeOf)),
    ...[replay, refine, drive, fuzz, mutants.automatic]
      .flatMap((part) => part?.failure ?? [])
      .map((failure) => ofFailure(name, failure, placeOf)),
    ...[...replay.shortfalls, ...(fuzz?.shortfalls ?? [])].map((text) =>
      warning('replay', text, placeOf(name, 'evidence:')),
    ),
    ...(soak?.failures ?? []).map((failure) => ofSoak(name, failure, placeOf)),
    ...(soak?.shortfalls ?? []).map((text) => warning('soak', text, placeOf(name, 'defineSoak('))),
    ...mutants.mutants
      .filter(survives)
      .map((one) => warning('mutants', `survived: ${one.name}`, placeOf(name, quoted(one.name)))),
    ...mutants.mutants.flatMap((one) =>
      outdatedPatches([one]).map((text) =>
        warning('mutants', text, placeOf(name, quoted(one.name))),
      ),
    ),
    ...automatic
      .filter(({ status }) => status === 'survived')
      .map(({ key, at }) => warning('mutants', `survived: ${key}`, at)),
    ...misjudged.map((text) => warning('mutants', text, placeOf(name, 'equivalents'))),
  ];
}

const quoted = (name: string) => `'${name}'`;

function ofCheck(name: string, result: CheckResult, placeOf: PlaceInModel): Result {
  const { config, differences, violated, at, flow = [], story: report, error } = result;
  const why = differences?.join('; ') ?? `violates ${violated ?? 'a property'}`;
  return {
    ruleId: 'check',
    level: 'error',
    message: messageOf(`${config}: ${why}`),
    locations: [locationOf(at ?? placeOf(name, quoted(config)))],
    ...flowOf(
      flow.map(({ text, at: there }) => ({ text, places: there === undefined ? [] : [there] })),
    ),
    properties: { protocol: name, ...((report ?? error) ? { story: report ?? error } : {}) },
  };
}

function ofFailure(name: string, failure: Failure, placeOf: PlaceInModel): Result {
  const { kind, summary, scene, guilty: blame, story: report, events } = failure;
  const at = failure.at ?? (scene?.steps ?? []).flatMap(placesOf).at(-1) ?? placeOf(name);
  return {
    ruleId: kind === 'unrealised' ? 'refine' : 'replay',
    level: 'error',
    message: messageOf(
      blame === undefined ? summary : `${summary} (${blame.party}: ${blame.reason})`,
    ),
    locations: [locationOf(at)],
    ...flowOf((scene?.steps ?? []).map((step) => ({ text: textOf(step), places: placesOf(step) }))),
    properties: { protocol: name, story: report, events },
  };
}

function ofSoak(name: string, failure: SoakFailure, placeOf: PlaceInModel): Result {
  return {
    ruleId: 'soak',
    level: 'error',
    message: messageOf(`${name}: ${failure.summary}`),
    locations: [locationOf(placeOf(name, failure.name))],
    properties: { protocol: name, story: failure.report },
  };
}

function textOf({ node, event, action, forbidden }: SceneStep): string {
  const what = `${node === '' ? '' : `${node}: `}${event}`;
  return action === undefined
    ? what
    : `${what} = ${action}${forbidden ? ', which is not allowed' : ''}`;
}

/** The action, then the function, so that a viewer alternates between specification and code. */
function placesOf({ tla, code }: SceneStep): readonly Place[] {
  return [tla, code].filter((place) => place !== undefined);
}

/** A step without a source location borrows that of the previous step, or else of the next. */
function flowOf(
  steps: readonly { readonly text: string; readonly places: readonly Place[] }[],
): Pick<Result, 'codeFlows'> {
  let last = steps.find(({ places }) => places.length > 0)?.places[0];
  if (last === undefined) return {};
  const locations = steps.flatMap(({ text, places }) => {
    const shown = places.length === 0 ? [last!] : places;
    last = shown.at(-1);
    return shown.map((place) => ({ location: { ...locationOf(place), message: messageOf(text) } }));
  });
  return { codeFlows: [{ threadFlows: [{ locations }] }] };
}

function locationOf({ file, line, column }: Place): Location {
  const region = { startLine: line, ...(column === undefined ? {} : { startColumn: column }) };
  return { physicalLocation: { artifactLocation: { uri: uriOf(file) }, region } };
}

/** A single brace would begin a placeholder (section 3.11.5). */
function messageOf(text: string): Message {
  return { text: text.replace(/[{}]/g, '$&$&') };
}

/** Paths of Windows have backslashes, and may begin with a drive. */
function uriOf(file: string): string {
  const uri = file.split(/[/\\]/).map(encodeURIComponent).join('/');
  return uri.replace(/^([a-z])%3A\//i, 'file:///$1:/');
}
