/** What the command line uses of the TLA+ engine. The package does not export this entry. */

export { type CheckOptions, check, checkStepwise } from './check.ts';
export type { CheckOutcome, Counterexample } from './outcomes.ts';
export { compileProgram } from './compile/program.ts';
export { conclusionOf, summaryOfCheck } from './conclusion.ts';
export { parseConfig } from './config/config.ts';
export type { ConfigValue } from './config/entries.ts';
export { describeDiagnostics, exitCodeOfDiagnostics } from './describe-diagnostics.ts';
export {
  DiagnosticError,
  EvaluationError,
  FormatError,
  orError,
  type Diagnostic,
} from './diagnostic.ts';
export { SearchStore } from './disk/search-store.ts';
export {
  type Checkpoint,
  CheckpointError,
  checkpointVersion,
  type LogName,
  logNames,
  type Storage,
  StorageError,
} from './disk/storage.ts';
export { type Analysis, analyseModule, type Problems } from './editor/analysis.ts';
export { analyseConfig } from './editor/configuration.ts';
export {
  moduleOutline,
  type OutlineEntry,
  pathAt,
  type Place,
  type Target,
  targetAt,
  targetNamed,
} from './editor/navigation.ts';
export type { Stepwise } from './explore/stepwise.ts';
export { type LoadedSpec, loadSpec } from './engine.ts';
export type { SearchProgress, SearchResult } from './explore/search-result.ts';
export type { Memory } from './explore/limits.ts';
export { locateError } from './explore/locate.ts';
export { variableOrder } from './explore/variable-order.ts';
export { type Violation, sceneOf } from './explore/violation.ts';
export { checkInductive, type Induction } from './induction.ts';
export { doubtAboutJava, refuseJava } from './java-overrides.ts';
export { communityLibrary } from './modules/community-library.ts';
export { AccessError, FileError } from './modules/file-access.ts';
export { setHost, silentHost, type Host, type WriteMode } from './modules/host.ts';
export { proofLibrary } from './modules/proof-library.ts';
export { nativeModules } from './modules/standard.ts';
export type { CheckObserver } from './observer.ts';
export type { Opening } from './parallel/pool.ts';
export type { Channel, Threads } from './parallel/threads.ts';
export { serve } from './parallel/worker.ts';
export { limitAllowance } from './partial-liveness.ts';
export { defaultValue } from './pluscal/ast.ts';
export { completeConfig } from './pluscal/configuration.ts';
export { findOption, readOptions } from './pluscal/options.ts';
export { pluscalRemarks } from './pluscal/remarks.ts';
export { refuseStale } from './pluscal/stale.ts';
export { translateModule } from './pluscal/translate.ts';
export { noInitialState } from './qualified-verdict.ts';
export { describeOutcome, place, describeError, formatFalsehood } from './report.ts';
export { checksNoProperty } from './remarks.ts';
export type { FileResolver } from './resolver.ts';
export { hasPart } from './compile/purity.ts';
export type { Definition } from './semantics/ir.ts';
export { definitionLevel, levelOf } from './semantics/levels.ts';
export { loadModules, references } from './semantics/load.ts';
export { sourceText } from './source-text.ts';
export type { Spec, State, Successor } from './spec.ts';
export { loadSpecification, type Specification, type SpecificationFiles } from './specification.ts';
export type { Span } from './syntax/ast.ts';
export { showDiagnostic } from './syntax/caret.ts';
export { loadGrammar } from './syntax/grammar.ts';
export { expandTabs } from './syntax/mask.ts';
export { changesOf, whole } from './trace/changes.ts';
export { writeTrace, readTrace } from './trace/files.ts';
export { writeGraph } from './trace/graph.ts';
export { faultAtEnd } from './trace/printed-states.ts';
export { judgeTrace } from './trace/judge.ts';
export type { TraceState } from './trace/label.ts';
export { type OutcomeJson, outcomeJson } from './trace/outcome-json.ts';
export type { NamedState } from './trace/simulated-behaviour.ts';
export { signatureOf, type TlcAction, tlcLocation } from './trace/tlc-actions.ts';
export { tlcSteps } from './trace/tlc-counterexample.ts';
export type { CoverageRow } from './trace/tlc-coverage.ts';
export {
  behaviourModule,
  counterexampleGraph,
  counterexampleModule,
  dotGraph,
  stateList,
} from './trace/tlc-files.ts';
export { codeOf, useVocabulary } from './values/intern.ts';
export { fromItf, toItf } from './values/itf.ts';
export { show, showPretty } from './values/print.ts';
export { type Value, Tag } from './values/value.ts';
export { verdictOfExitCode } from './exit-verdict.ts';
