/**
 * Results as SARIF 2.1.0 (OASIS). A finding is located at the false formula of the specification, and its run is a
 * thread flow through the .tla and .ts files. GitHub rejects a file in which any result lacks a location, so other
 * findings are located in the model or in its list of mutants. Passing checks are not included.
 */
import type { Location, Log, Message, Result } from 'sarif';
import type { Failure } from '../result/result.ts';
import type { Place, SceneStep } from '../result/scene.ts';
import type { VerifyResult } from '../result/verify-result.ts';
import { findingsOf, type PartFinding } from './findings.ts';
import { partTable } from './part-table.ts';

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
    rules: Object.entries(partTable).map(([id, { claim }]) => ({
      id,
      shortDescription: { text: claim },
    })),
  };
  const results = result.protocols.flatMap((protocol) =>
    findingsOf(protocol).map((finding) => resultOf(protocol.name, finding, placeOf)),
  );
  const log: Log = {
    $schema: schema,
    version: '2.1.0',
    runs: [{ tool: { driver }, columnKind: 'unicodeCodePoints', results }],
  };
  return `${JSON.stringify(log, undefined, 2)}\n`;
}

const schema =
  'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json';

function resultOf(name: string, finding: PartFinding, placeOf: PlaceInModel): Result {
  const { part, verdict, summary, report, at, flow = [], failure } = finding;
  if (failure !== undefined && 'kind' in failure) return ofFailure(name, failure, placeOf);
  return {
    ruleId: part,
    level: verdict === 'violation' || verdict === 'unknown' ? 'error' : 'warning',
    message: messageOf(`${name}: ${summary}`),
    locations: [locationOf(typeof at === 'object' ? at : placeOf(name, at))],
    ...flowOf(flow.map((step) => ({ text: step.text, places: step.at ? [step.at] : [] }))),
    properties: { protocol: name, story: report },
  };
}

/** The rule does not depend on the search that found the run. */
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

/** Paths of Windows have backslashes, and may begin with a drive. A URI cannot hold a lone surrogate. */
function uriOf(file: string): string {
  const uri = file
    .replace(/\p{Cs}/gu, '\ufffd')
    .split(/[/\\]/)
    .map(encodeURIComponent)
    .join('/');
  return uri.replace(/^([a-z])%3A\//i, 'file:///$1:/');
}
