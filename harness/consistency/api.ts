/** What the command line uses of the history checkers. The package does not export this entry. */

export { countdown } from './budget.ts';
export { checkEchoes } from './collections/echoes.ts';
export { checkQueueLosses } from './collections/queue-losses.ts';
export { checkSetLosses } from './collections/set-losses.ts';
export { checkUniqueIds } from './collections/unique-ids.ts';
export type { Fault } from './faults.ts';
export { parseExactJson } from './formats/exact-json.ts';
export type { FormatProblem } from './formats/format-problem.ts';
export { formatHistory, formatTransactions } from './formats/history-text.ts';
export {
  isTransactional,
  readTransactionRecording,
  type TransactionRecording,
} from './formats/jepsen-transactions.ts';
export { Keys } from './formats/keys.ts';
export { mentionsRecord, withoutPrefixes } from './formats/log-prefix.ts';
export {
  type Recording,
  readNdjson,
  formatNdjson,
  type AnnotatedOperation,
} from './formats/ndjson.ts';
export type { Choices, Guess } from './formats/guesses.ts';
export {
  detectFormat,
  type FormatName,
  formatNames,
  meaningOf,
  readRecording,
} from './formats/read-history.ts';
export { withPlainReplies } from './formats/replies.ts';
export { startOf, type TextFile, textFile } from './formats/source.ts';
export { readTimeline } from './formats/timeline.ts';
export { unreadIn, Unread } from './formats/unread.ts';
export { vocabularies, type Vocabulary } from './formats/vocabulary.ts';
export type { History, Operation, OutcomeType } from './history.ts';
export { type LevelName, frontierOf, transactionalLevels } from './levels.ts';
export { explainViolation, explainContradiction } from './linearizability/explain.ts';
export {
  checkQuickly,
  partitions,
  checkLinearizable,
  type Verdict,
  type Violation,
  type Unknown,
} from './linearizability/linearizability.ts';
export { checkSerializable } from './linearizability/serial-order.ts';
export { type Contradiction, shrinkViolation } from './linearizability/shrink.ts';
export type { AnyObject } from './linearizability/steps.ts';
export { type Balances, bank } from './objects/bank.ts';
export { casRegister } from './objects/cas-register.ts';
export { counter } from './objects/counter.ts';
export { fencingLock } from './objects/fencing-lock.ts';
export { fitted } from './objects/fitted.ts';
export { keyValueStore } from './objects/kv.ts';
export { lock } from './objects/lock.ts';
export { log } from './objects/log.ts';
export { openingReads, readsIn, totalOf, wrongRead } from './objects/lost-money.ts';
export { mutex } from './objects/mutex.ts';
export { priorityQueue } from './objects/priority-queue.ts';
export { queue } from './objects/queue.ts';
export { register } from './objects/register.ts';
export { set, snapshotSet } from './objects/set.ts';
export { stack } from './objects/stack.ts';
export { unopenedBank } from './objects/unopened-bank.ts';
export type { Value } from './objects/value.ts';
export { drawViolation } from './pictures/linearizability-page.ts';
export { withSection, wordsPage } from './pictures/picture.ts';
export { plotsOf } from './pictures/plots.ts';
export { drawShown, drawTransactions } from './pictures/transactions-page.ts';
export { contentKey, sameContent } from './plain.ts';
export {
  errorText,
  type Recorder,
  type RecordResult,
  withTimeout,
  createRecorder,
} from './recorder.ts';
export { judgeRegisters, type RegisterJudgement, type RegisterVerdict } from './registers/judge.ts';
export { registerLevels, type RegisterLevel } from './registers/register-levels.ts';
export { judgeStaleness, type StalenessBound } from './registers/staleness-bound.ts';
export { type Finding, checkConvergence } from './replicated/convergence.ts';
export {
  describeReplicated,
  judgeReplicated,
  type ReplicatedName,
  replicatedTypes,
} from './replicated/replicated-history.ts';
export { explainVisibility } from './replicated/visibility.ts';
export { listOperations } from './report-text.ts';
export { type Untied, untied } from './ties.ts';
export { anomalies } from './transactions/anomalies.ts';
export { type ElleLevel, elleLevel, verdictOn } from './transactions/elle-levels.ts';
export { explainLevel } from './transactions/explain-level.ts';
export { explainWitness } from './transactions/explain.ts';
export { unwrittenValue, withFirstValue } from './transactions/first-values.ts';
export { type Judgement, judgeTransactions, type LevelVerdict } from './transactions/judge.ts';
export { lostWrites } from './transactions/lost-writes.ts';
export { lostWritesText, anomalyText, countAnomalies } from './transactions/summary.ts';
export type { TransactionalHistory } from './transactions/transactions.ts';
export { vacuous, VacuityCheck } from './vacuity/vacuity.ts';
export { problemText, validateHistory } from './validate.ts';
export { lineText } from './whereabouts.ts';
