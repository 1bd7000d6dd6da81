/** What the command line uses of conformance. The package does not export this entry. */

export { type AnalyzeOptions, type AnalysisResult, analyze } from './analysis/analyze.ts';
export type { Availability, Outage } from './analysis/availability.ts';
export type { ErrorPaths } from './analysis/error-paths.ts';
export { type Guarantees, guaranteesOf } from './analysis/guarantees.ts';
export type { Leaks } from './analysis/leaks.ts';
export type { ScalingCurve } from './analysis/scaling.ts';
export { type FuzzJob, type FuzzProgress, seedOfProcess, fuzz } from './checks/fuzz.ts';
export {
  checkEvents,
  replayEvents,
  sceneOfEvents,
  checkRecorded,
  type RecordedRunResult,
} from './checks/replay.ts';
export { type SoakOptions, soakModel, scaleOf } from './checks/soak.ts';
export type { ReportOptions } from './explain/failure.ts';
export { isStoredCorpus, type StoredCorpus } from './fuzz/stored-corpus.ts';
export { type FuzzRound, FuzzTally } from './fuzz/tally.ts';
export { placesIn } from './lib/stack-places.ts';
export { clip, wrap, cut, oneLine } from './lib/text.ts';
export { specInScope } from './mapping/constants.ts';
export { MappingError, callModel } from './mapping/dictionary.ts';
export { type ModelOutline, outlineModel, type Role } from './mapping/proposals/outline.ts';
export { originLines } from './mapping/named-variables.ts';
export { remarksOnRecords } from './mapping/record-or-function.ts';
export { conditionVerdict } from './model/check-results.ts';
export { defineModel } from './model/define-model.ts';
export { stutter } from './model/mapping.ts';
export type { Model, Scope, RunScope, RefineScope } from './model/model.ts';
export {
  noSpecificationRemark,
  hasSpecification,
  missingSpecification,
} from './model/no-specification.ts';
export { type Recorded, costTolerances } from './model/recorded.ts';
export {
  isRevisionNumber,
  type Provenance,
  currentName,
  gapLines,
  provenanceOf,
  provenanceProblem,
  type Revision,
  type RevisionGap,
  revisionGap,
  revisionsSince,
} from './model/revision.ts';
export type { Variation } from './model/settings.ts';
export { lacksClock, startClock } from './model/timed/clock-scope.ts';
export { tlaObject } from './model/tla-object.ts';
export { redirectWarnings, InvalidModelError } from '../invalid-model.ts';
export type { MutantCheckpoint } from './mutants/automatic/automatic.ts';
export { scoreOf } from './mutants/automatic/score.ts';
export { combineAutomatic } from './mutants/automatic/verdict.ts';
export { withImports } from './mutants/imported-file.ts';
export { combineMutants } from './mutants/mutate.ts';
export { strictly, outdatedPatches, survives } from './mutants/outdated.ts';
export { type Compiler, loadCompiler, PatchError } from './mutants/patch.ts';
export type { Share } from './mutants/share.ts';
export { scopeWords, uncoveredWords } from './refine/scope-words.ts';
export { depthLines } from './replay/depth.ts';
export { migrate } from './replay/migrate.ts';
export { offersOf } from './replay/offers.ts';
export { timedLines } from './replay/timed-evidence.ts';
export { briefReport, furtherFailure } from './report/brief.ts';
export { byTopic } from './report/by-topic.ts';
export {
  failuresOf,
  type PartFailure,
  secondsOf,
  verdictOfPart,
  outcomesOf,
  fails,
  findingsOf,
} from './report/findings.ts';
export { counterexamplePage } from './report/counterexample-page.ts';
export { counterexampleChart } from './explain/message-chart/message-chart.ts';
export { junit, junitOf } from './report/junit.ts';
export { mermaid } from './report/mermaid.ts';
export { reportPage } from './report/page.ts';
export {
  caseOfConfig,
  noMutants,
  survivingSides,
  type Flags,
  type Problem,
  partTable,
} from './report/part-table.ts';
export {
  reasonOfChecks,
  reasonOfPart,
  reasonOfProtocol,
  reasonOfSearch,
} from './report/reason-codes.ts';
export { type PlaceInModel, type SourceOf, sarif, sarifOf } from './report/sarif.ts';
export { spaceTime } from './report/space-time.ts';
export { theme } from './report/theme.ts';
export { type Accounted, notCheckedRemark, ownAccounts } from './result/accounts.ts';
export { checkResult } from './result/check-result.ts';
export { statesMaxOf, withCountsAsRemarks } from './result/edited-spec.ts';
export {
  isAsExpected,
  verdictOfChecks,
  withExpectation,
  type Expected,
  differencesFrom,
  describeFinding,
  unexpectedResults,
} from './result/expectation.ts';
export type { FuzzResult } from './result/fuzz-result.ts';
export type {
  AutomaticMutant,
  AutomaticResult,
  MutantsResult,
  MutantResult,
} from './result/mutants-result.ts';
export {
  type CheckResult,
  type Verdict,
  type OnProgress,
  type Progress,
  worst,
  type Failure,
  type DriveResult,
  type MissingEdge,
  type RefineResult,
  type ReplayResult,
  type UntakenEdge,
} from './result/result.ts';
export type { Scene } from './result/scene.ts';
export type { SoakResult, SoakBoundResult, SoakFailure } from './result/soak-result.ts';
export type { UncheckedResult, Unobserved } from './result/unchecked-result.ts';
export {
  checkingParts,
  type VerifyResult,
  type ProtocolResult,
  type Part,
  type PartResult,
  allParts,
  type CheckingPart,
} from './result/verify-result.ts';
export { type LeftOut, leftOut } from './run/left-out-events.ts';
export { toHistory } from './run/operations.ts';
export { defaultSeed } from './run/rounds.ts';
export { variationProblem } from './run/stored-variation.ts';
export { variationLines, variationOf, inVariation } from './run/variation.ts';
export { Investigation, type InvestigationOptions } from './shrink/investigation.ts';
export { rounded } from './soak/explain.ts';
export { SoakError } from './soak/soak-error.ts';
export { requireSpecification } from './checks/prerequisites.ts';
export {
  conforms,
  flag,
  listOf,
  oneOf,
  type Rule,
  recordOf,
  required,
  section,
  text,
  texts,
} from './model/validation/rule.ts';
export { type SourcePlace, tagAt, taggedFunctions } from './explain/spec-tags.ts';
