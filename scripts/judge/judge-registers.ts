/**
 * `lockstep judge --object register --level causal-memory`, or `--all`: which levels of consistency
 * a history of registers or of a key-value store satisfies, from the session guarantees to
 * linearizability. `--level staleness` takes a bound: `staleness=2` in versions, `staleness=50t` in
 * the history's units of time.
 */
import {
  type AnyObject,
  type Contradiction,
  countdown,
  drawShown,
  drawViolation,
  explainContradiction,
  type Fault,
  frontierOf,
  type History,
  judgeRegisters,
  judgeStaleness,
  lostWrites,
  lostWritesText,
  type RegisterJudgement,
  type RegisterLevel,
  type RegisterVerdict,
  registerLevels,
  type StalenessBound,
  shrinkViolation,
  VacuityCheck,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { bracket, duration, plural, table } from '../command/output.ts';
import { type AccountedReport, withAccounts } from './accounts.ts';
import { flagsOf, type HistoryReport } from './history-report.ts';
import { type LevelOptions, limitsOf } from './level-options.ts';

/** What `--level` asks for: a level, or a bound on staleness. */
type Requirement = { readonly level: RegisterLevel } | StalenessBound;

interface Subject {
  readonly history: History;
  readonly object: AnyObject;
  readonly faults: readonly Fault[];
}

/** `name`: the value of `--object`. */
export function judgeRegisterLevels(
  name: string,
  subject: Subject,
  options: LevelOptions,
): AccountedReport {
  const { history, object } = subject;
  const level = options.level ?? 'linearizable';
  const requirement = requirementNamed(level);
  const begin = performance.now();
  const millisLeft = countdown(limitsOf(options));
  const { judgement, result } = checkRequirement(requirement, subject, options, millisLeft);
  const seconds = (performance.now() - begin) / 1000;
  const answer = withContradiction(result, subject, millisLeft());
  const { verdict } = answer;
  // The weaker levels are checked on `compiled`, which has each operation as a transaction.
  const { compiled, levels } = judgement;
  const mayHaveLostWrites = levels.linearizable.verdict !== 'ok';
  const losses = compiled && mayHaveLostWrites ? lostWrites(compiled) : undefined;
  // If a weak level holds, a final read that lacks a write is only stale, so the text does not call
  // the write lost. `eventual` is the exception: it lets any write win, and so hides real losses.
  const showsLosses = verdict === 'violation' || level === 'eventual' || options.all === true;
  const report: HistoryReport = {
    verdict,
    data: () => ({
      operations: history.length,
      seconds,
      object: object.name,
      level,
      ...jsonOf(answer, judgement, level),
      lostWrites: losses && { lost: losses.lost, acknowledged: losses.acknowledged },
    }),
    explanation: () => [
      ...(options.all === true ? [levelTable(judgement)] : []),
      ...reportLines(answer, judgement),
      ...(showsLosses && losses && compiled
        ? [lostWritesText(losses, compiled.transactions, subject.faults)]
        : []),
    ],
    summary: `${level}: ${plural(history.length, 'operation')} on a ${object.name} in ${duration(seconds)}`,
    page: () => pageOf(answer, judgement, { ...subject, level }),
    flags: ['--object', name, ...flagsOf(options, ['format', 'initial']), '--level', level],
  };
  // The vacuity check falsifies some results of the history, and expects a violation from this.
  const check = (spoiled: History): RegisterVerdict =>
    checkRequirement(requirement, { ...subject, history: spoiled }, options, () => Infinity).result;
  return withAccounts(report, history, () => new VacuityCheck().add(history, { object, check }));
}

/** `judgement` has the verdicts on all levels, and `result` is the verdict on the requirement. */
function checkRequirement(
  requirement: Requirement,
  subject: Subject,
  options: LevelOptions,
  millisLeft: () => number,
): { judgement: RegisterJudgement; result: RegisterVerdict } {
  const { history, object, faults } = subject;
  const limits = { ...limitsOf(options), faults: () => faults };
  // A bound on staleness weakens linearizability, so that level is checked first.
  const wanted = 'level' in requirement ? requirement.level : 'linearizable';
  const judgement = judgeRegisters(history, object, { ...limits, wanted });
  if ('level' in requirement) return { judgement, result: judgement.levels[requirement.level] };
  const result = judgeStaleness(subject, judgement, requirement, {
    ...limits,
    millisMax: millisLeft(),
  });
  return { judgement, result };
}

type Explained = RegisterVerdict & { readonly contradiction?: Contradiction };

/**
 * A violation has `unordered` if the search found no linearization. Its explanation is then
 * replaced by a small set of operations that contradict each other. Other violations name their
 * operations already, in `shown`.
 */
function withContradiction(
  answer: RegisterVerdict,
  { history, object, faults }: Subject,
  millisMax: number,
): Explained {
  if (answer.verdict !== 'violation' || answer.unordered === undefined) return answer;
  const contradiction = shrinkViolation(history, object, answer.unordered, { millisMax });
  const { partition } = answer.unordered;
  const words = explainContradiction(history, object, contradiction, partition, faults);
  return { ...answer, words, contradiction };
}

function pageOf(
  answer: Explained,
  { compiled }: RegisterJudgement,
  { history, object, faults, level }: Subject & { readonly level: string },
): string | undefined {
  if (answer.verdict !== 'violation') return undefined;
  const { unordered, shown, words, by, contradiction } = answer;
  // A contradiction is drawn on a timeline. Any other violation is drawn from its own operations.
  if (unordered !== undefined && contradiction !== undefined)
    return drawViolation(history, object, unordered, { contradiction, faults });
  if (shown === undefined || compiled === undefined) return undefined;
  return drawShown(compiled, { ...shown, title: `${by ?? level} is violated`, words }, faults);
}

/** The `witness` of `--json`. `by` is the weaker level whose violation implies this one, if any. */
function witnessOf(answer: RegisterVerdict, { index }: RegisterJudgement, level: string) {
  if (answer.verdict !== 'violation') return null;
  const { words, by = level, shown, unordered } = answer;
  // The weaker levels are checked on transactions of one access. `index` leads back to operations.
  const operationOf = (transaction: number) => index?.[transaction] ?? transaction;
  const operations = unordered?.core ?? shown?.transactions.map(operationOf) ?? [];
  return { level: by, operations: [...new Set(operations)], words };
}

function jsonOf(answer: RegisterVerdict, judgement: RegisterJudgement, level: string) {
  const { levels, staleness } = judgement;
  const { strongest, weakestViolated } = frontierOf(registerLevels, levels);
  return {
    strongest: strongest.join(', ') || null,
    weakestViolated: weakestViolated.join(', ') || null,
    witness: witnessOf(answer, judgement, level),
    levels: Object.fromEntries(
      Object.entries(levels).map(([name, { verdict }]) => [name, verdict]),
    ),
    ...(staleness === undefined ? {} : { staleness }),
    ...(answer.verdict === 'unknown' ? { reason: answer.reason } : {}),
  };
}

function requirementNamed(name: string): Requirement {
  const bound = /^staleness=(\d+(?:\.\d+)?)(t?)$/.exec(name);
  if (bound !== null)
    return { bound: Number(bound[1]), by: bound[2] === 't' ? 'time' : 'versions' };
  if (Object.hasOwn(registerLevels, name)) return { level: name as RegisterLevel };
  const names = [...Object.keys(registerLevels), 'staleness=<versions>', 'staleness=<time>t'];
  const message = `there is no level ${JSON.stringify(name)} of registers`;
  throw new CommandError(exitCodes.usage, message, `Levels: ${names.join(', ')}`);
}

function reportLines(answer: RegisterVerdict, { levels, staleness }: RegisterJudgement): string[] {
  const lines: string[] = [];
  if (answer.verdict === 'violation' && answer.by !== undefined)
    lines.push(`${answer.by} is violated:`);
  if (answer.verdict === 'violation') lines.push(answer.words);
  if (answer.verdict === 'unknown') lines.push(`unknown: ${answer.reason}`);
  if (staleness !== undefined)
    lines.push(`Reads are at most ${plural(staleness.most.versions, 'version')} behind.`);
  const { strongest, weakestViolated } = frontierOf(registerLevels, levels);
  if (strongest.length > 0) lines.push(`Strongest satisfied: ${strongest.join(', ')}`);
  if (weakestViolated.length > 0) lines.push(`Weakest violated: ${weakestViolated.join(', ')}`);
  return lines;
}

function levelTable({ levels }: RegisterJudgement): string {
  const rows = Object.entries(levels).map(([name, result]) => [
    name,
    bracket(result.verdict),
    cause(result),
  ]);
  return table([{ title: 'level' }, { title: 'verdict' }, { title: 'because' }], rows.reverse());
}

/** The table's column `because`. */
function cause(result: RegisterVerdict): string {
  if (result.verdict === 'ok') return '';
  if (result.verdict === 'unknown') return result.reason;
  return result.by === undefined ? result.words.split('\n')[0]! : `${result.by} is violated`;
}
