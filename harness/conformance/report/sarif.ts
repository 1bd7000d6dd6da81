/**
 * Results as SARIF 2.1.0 (OASIS). A finding is located at the false formula of the specification,
 * and its run is a thread flow through the .tla and .ts files. GitHub rejects a file in which any
 * result lacks a location, so other findings are located in the model or in its list of mutants.
 * Passing checks are not included.
 */
import type { Location, Log, Message, ReportingDescriptor, Result } from 'sarif';
import type { Failure } from '../result/result.ts';
import type { Place, SceneStep } from '../result/scene.ts';
import type { VerifyResult } from '../result/verify-result.ts';
import { findingsOf, type PartFinding, reasonLines } from './findings.ts';
import { partTable } from './part-table.ts';

/**
 * Locates a text, such as the quoted name of a mutant, in a protocol's model. Falls back to the
 * start of the model.
 */
export type PlaceInModel = (protocol: string, text?: string) => Place;

const inModel: PlaceInModel = (protocol) => ({ file: `models/${protocol}/model.ts`, line: 1 });

/** The path to report for a file of a protocol, and its lines. */
export type SourceOf = (
  protocol: string,
  file: string,
) => { readonly path: string; readonly lines: readonly string[] };

const unread: SourceOf = (_, path) => ({ path, lines: [] });

/** Converts the places of one protocol. */
interface Locator {
  inModel(text?: string): Place;
  location(place: Place): Location;
}

/**
 * Formats the findings of a verification as SARIF 2.1.0.
 *
 * @param result The overall verdict, and the results of `verify` for each protocol.
 * @param version The tool version to record in the log.
 * @param placeOf Locates findings that have no line in the specification. Default: the first line
 *   of `models/<protocol>/model.ts`.
 * @param sourceOf Gives paths from the repository's root, as GitHub needs them. Default: the paths
 *   in `result`.
 * @returns The content of the SARIF file.
 */
export function sarif(
  result: VerifyResult,
  version: string,
  placeOf = inModel,
  sourceOf = unread,
): string {
  const rules = Object.entries(partTable).map(([id, { claim }]) => ({
    id,
    shortDescription: { text: claim },
    fullDescription: { text: `${claim} A result means that the check did not confirm this.` },
    help: {
      text: `${claim} out/latest/report.html has the whole report of a result, and the command that repeats it.`,
    },
  }));
  const results = result.protocols.flatMap((protocol) => {
    const { name } = protocol;
    const locator: Locator = {
      inModel: (text) => placeOf(name, text),
      location: (place) => locationOf(place, sourceOf(name, place.file)),
    };
    return findingsOf(protocol).map((finding) =>
      withReason(resultOf(name, finding, locator), finding),
    );
  });
  return logOf(version, rules, results);
}

/** A finding of another command, with the places that lead to it. */
export interface PlacedFinding {
  readonly summary: string;
  readonly report: string;
  readonly at: Place;
  readonly flow: readonly { readonly text: string; readonly places: readonly Place[] }[];
}

/** Formats the findings of a command that has one rule. */
export function sarifOf(
  version: string,
  { id, claim }: { readonly id: string; readonly claim: string },
  findings: readonly PlacedFinding[],
  sourceOf: (file: string) => ReturnType<SourceOf>,
): string {
  const text = { text: claim };
  const location = (place: Place): Location => locationOf(place, sourceOf(place.file));
  const results = findings.map(
    ({ summary, report, at, flow }): Result => ({
      ruleId: id,
      level: 'error',
      message: messageOf(summary),
      locations: [location(at)],
      ...flowOf(flow, { location }),
      properties: { story: report },
    }),
  );
  return logOf(
    version,
    [{ id, shortDescription: text, fullDescription: text, help: text }],
    results,
  );
}

function logOf(version: string, rules: ReportingDescriptor[], results: Result[]): string {
  const driver = { name: 'lockstep', version, rules };
  const log: Log = {
    $schema: schema,
    version: '2.1.0',
    runs: [{ tool: { driver }, columnKind: 'unicodeCodePoints', results }],
  };
  return `${JSON.stringify(log, undefined, 2)}\n`;
}

const schema =
  'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json';

function resultOf(name: string, finding: PartFinding, locator: Locator): Result {
  const { part, verdict, summary, report, at, flow = [], failure } = finding;
  if (failure !== undefined && 'kind' in failure) return ofFailure(name, failure, locator);
  return {
    ruleId: part,
    level: verdict === 'violation' || verdict === 'unknown' ? 'error' : 'warning',
    message: messageOf(`${name}: ${summary}`),
    locations: [locator.location(typeof at === 'object' ? at : locator.inModel(at))],
    ...flowOf(
      flow.map((step) => ({ text: step.text, places: step.at ? [step.at] : [] })),
      locator,
    ),
    properties: { protocol: name, story: report },
  };
}

function withReason(result: Result, finding: PartFinding): Result {
  const text = [result.message.text, ...reasonLines([finding])].join('\n');
  const { reasonCode } = finding;
  return { ...result, message: { text }, properties: { ...result.properties, reasonCode } };
}

/** The rule does not depend on the search that found the run. */
function ofFailure(name: string, failure: Failure, locator: Locator): Result {
  const { kind, summary, scene, guilty: blame, story: report, events } = failure;
  const at = failure.at ?? (scene?.steps ?? []).flatMap(placesOf).at(-1) ?? locator.inModel();
  return {
    ruleId: kind === 'uncovered' ? 'refine' : 'replay',
    level: 'error',
    message: messageOf(
      blame === undefined ? summary : `${summary} (${blame.party}: ${blame.reason})`,
    ),
    locations: [locator.location(at)],
    ...flowOf(
      (scene?.steps ?? []).map((step) => ({ text: textOf(step), places: placesOf(step) })),
      locator,
    ),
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

/** GitHub shows this many locations of a flow, and rejects a file with a much longer flow. */
const flowLocationsMax = 1000;

/**
 * A step without a source location borrows that of the previous step, or else of the next. Of a
 * long run only the end is kept, which leads to the finding.
 */
function flowOf(
  steps: readonly { readonly text: string; readonly places: readonly Place[] }[],
  locator: Pick<Locator, 'location'>,
): Pick<Result, 'codeFlows'> {
  let last = steps.find(({ places }) => places.length > 0)?.places[0];
  if (last === undefined) return {};
  const visits = steps.flatMap(({ text, places }) => {
    const shown = places.length === 0 ? [last!] : places;
    last = shown.at(-1);
    return shown.map((place) => ({ place, text }));
  });
  const locations = visits.slice(-flowLocationsMax).map(({ place, text }) => ({
    location: { ...locator.location(place), message: messageOf(text) },
  }));
  return { codeFlows: [{ threadFlows: [{ locations }] }] };
}

/** GitHub requires both ends of a region. It runs to the end of the line. */
function locationOf({ line, column = 1 }: Place, { path, lines }: ReturnType<SourceOf>): Location {
  const text = lines[line - 1];
  const end =
    text === undefined
      ? { endLine: line + 1, endColumn: 1 }
      : { endLine: line, endColumn: Math.max(column, [...text].length + 1) };
  const region = { startLine: line, startColumn: column, ...end };
  return { physicalLocation: { artifactLocation: { uri: uriOf(path) }, region } };
}

/** A single brace would begin a placeholder (section 3.11.5). */
function messageOf(text: string): Message {
  return { text: text.replace(/[{}]/g, '$&$&') };
}

/**
 * Paths of Windows have backslashes, and may begin with a drive. A URI cannot hold a lone
 * surrogate.
 */
function uriOf(file: string): string {
  const uri = file
    .replace(/\p{Cs}/gu, '\ufffd')
    .split(/[/\\]/)
    .map(encodeURIComponent)
    .join('/');
  return uri.replace(/^([a-z])%3A\//i, 'file:///$1:/');
}
