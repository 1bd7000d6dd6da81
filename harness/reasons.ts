/**
 * Every reason for the verdicts `unknown` and `vacuous`, by its code. A report prints the code with
 * its advice, `--json` has it as `reasonCode`, and these tables generate the manual's page on
 * reasons.
 */

export interface Reason {
  /** Markdown, for the manual only. The report has the particulars instead. */
  readonly meaning: string;
  readonly advice: string;
}

type Reasons = Readonly<Record<string, Reason>>;

const unknownInTests = {
  'real-io': {
    meaning:
      'The code used real I/O or a thread, which Lockstep cannot schedule. That includes HTTP/2, gRPC and SQLite drivers.',
    advice: 'Put this I/O behind env.wrap with real: true, or use env.database or env.host for it.',
  },
  'real-timer': {
    meaning: 'A module saved a real timer function when it was imported.',
    advice: "Load 'lockstep/concurrent/setup' before any other module.",
  },
  'real-date': {
    meaning: 'The run fails in 2030, where virtual time starts, but passes today.',
    advice: 'Build each fixture that has a date inside create, where the clock is virtual.',
  },
  'outside-work': {
    meaning:
      'The code used a promise, a callback or a connection from before the run, or a dynamic import did not finish.',
    advice: 'Open clients and start work in create, and import modules before the check.',
  },
  'not-scheduled': {
    meaning:
      'The code used a synchronous method, a constructor, a callback, a builder or a stream of a wrapped dependency.',
    advice: 'Wrap an async function of your own that does the whole operation.',
  },
  'not-repeatable': {
    meaning:
      'The same calls and schedule gave a different run, or the failure needs state from earlier runs. If it can, the report names the module-level variables that the runs change.',
    advice: 'State survives from one run to the next. Create or reset all of it in create.',
  },
  'create-hangs': {
    meaning: '`create` never returned.',
    advice: 'Do not let create wait for work that only a later call can finish.',
  },
  'cleanup-failed': {
    meaning: '`cleanup` threw or never returned.',
    advice: 'Make cleanup succeed after any run, including a run that failed.',
  },
  'still-busy': {
    meaning:
      'At `stepsMax` a call was still open, and the code was still retrying or had a heartbeat. So it might yet return.',
    advice: 'Raise stepsMax to wait longer, or set recoveryMillis to make a long wait a violation.',
  },
  'endless-turn': {
    meaning: 'Synchronous code ran for longer than `timeoutMillis`. This ends the process.',
    advice: 'Look for an endless loop. If the code is only slow, raise timeoutMillis.',
  },
  'background-work': {
    meaning:
      'Work went on long after the last call, so `atEnd` could not run, or passed only later.',
    advice: 'Let background work end, and wait for it in atEnd.',
  },
  'scenario-incomplete': {
    meaning: 'A `scenario` has more schedules than the limits allow, or schedules without end.',
    advice:
      'Keep a scenario to a few calls. For a larger test, use the option calls, which samples.',
  },
  'few-runs': {
    meaning: 'A time limit ended the search of an async test before it had made 50 runs.',
    advice: 'Make each run faster, raise millisMax, or set runs in its place.',
  },
  'history-too-large': {
    meaning: 'A run has too many possible orders for `object` to check.',
    advice: 'Use fewer clients or calls.',
  },
  'known-failures': {
    meaning: 'Runs failed, and every failure matches `knownFailures`.',
    advice: 'Fix the known failure, or leave out the calls that cause it.',
  },
  'serial-undecided': {
    meaning:
      "`'serial'` has nothing to compare with: the same calls give different results one at a time, or the outcome depends on when a slow call took effect, as when a key expires during it.",
    advice: 'State the requirement yourself: in atEnd, or with a class as the object.',
  },
  'not-simulated': {
    meaning:
      'The code used a feature of Node or of a database that is [not simulated](simulation.md#not-simulated).',
    advice: 'Switch that feature off in the test, or wrap an in-memory replacement for it.',
  },
  'unknown-address': {
    meaning: 'The code connected to an address that is neither a host nor a named database.',
    advice: 'Add every server that the code uses to the test, with env.host or env.database.',
  },
  'shared-memory': {
    meaning:
      'Hosts that are functions share memory. One resumed another through a shared lock, queue or promise, or wrote to a connection of the other. Or a variable of a module has survived the crash of a host, or was changed under replicas, or could not be read.',
    advice: "Create all state inside each host's function.",
  },
  'indivisible-step': {
    meaning:
      'A race is possible inside something that Lockstep runs as one step: [synchronous file calls](simulation.md#files), a procedure or request that commits before its end while another connection is open, or two MongoDB upserts with one filter that no unique index covers.',
    advice: 'Divide that step, or protect it, as the message says.',
  },
  'real-clock': {
    meaning: 'The database used its [real clock](simulation.md#one-clock), or a real timeout.',
    advice:
      "Use the virtual time, as with now(). If the code never compares the two clocks, set clock: 'real'.",
  },
  'other-data': {
    meaning:
      'A connection or command could have reached [data or clients outside the test](simulation.md#the-tests-own-database), and was stopped.',
    advice: "Let the code use only the test's own databases, after env.database.",
  },
  'database-setup': {
    meaning: "Lockstep lacks its own driver, or cannot save and restore the rows for `'serial'`.",
    advice: 'Install the driver, keep the data small, and connect as the owner of the tables.',
  },
  'server-failed': {
    meaning: 'A database or a real client did not answer, or a request of Lockstep to it failed.',
    advice: 'Check that the server runs, that reset is valid, and that only this test uses it.',
  },
  'spec-error': {
    meaning:
      "`Next` cannot be evaluated, as with `\\E n \\in Nat`, or with `x' \\in Nat` beside a hidden variable.",
    advice: 'Let the specification choose from finite sets, or observe the variable.',
  },
  'random-spec': {
    meaning: 'A specification with `RandomElement` rejects the run.',
    advice: 'In the specification, choose with \\E instead of RandomElement.',
  },
  'observe-mismatch': {
    meaning:
      'A value of `observe` has only the wrong type, such as an array for a set, or `undefined` may hide a change: it lasts to the end of a run, or the run passes with another value in its place.',
    advice: 'Let observe return values of the same types as the variables of the specification.',
  },
} as const satisfies Reasons;

const vacuousInTests = {
  'no-overlap': {
    meaning: 'No two calls overlapped, and no fault occurred.',
    advice: 'Calls can overlap only while they wait. Wrap a dependency, or add a client.',
  },
  'nothing-wrapped': {
    meaning:
      'The calls wait neither for each other nor for anything that Lockstep schedules, so they never interleave.',
    advice: 'Pass each dependency that is slow in production through env.wrap.',
  },
  'no-success': {
    meaning: 'Every call failed.',
    advice: 'Check the arguments of the calls, and the data that create prepares.',
  },
  'never-checked': {
    meaning:
      'No run evaluated a requirement: for instance no observed variable changed, or `object` is the only requirement and could not have rejected any result.',
    advice: 'Add calls that finish, change the state, and return it as plain data.',
  },
  'never-reached': {
    meaning:
      'No run called a method, had a declared fault or reached a state of `sometimes`, or `driveBySpec` never played an action.',
    advice:
      'Extend the search until a run reaches what is named above, or remove that from the test.',
  },
} as const satisfies Reasons;

/** Those of traces also occur in a test with `spec`. */
const unknownInCommands = {
  'search-limit': {
    meaning:
      '`check`, `refine`, `drive` or `driveBySpec` reached a limit on states, depth, time, memory or runs.',
    advice: 'Raise the limit, or make the model smaller.',
  },
  interrupted: {
    meaning:
      'The search was stopped by a signal, or a shard of `fuzz --merge` is missing or unfinished.',
    advice: 'Run the search again, and let it finish.',
  },
  'undecided-spec': {
    meaning:
      'More time would not give a verdict: a [PlusCal translation is stale](../coming-from-tlc.md), a module has a [Java override](../coming-from-tlc.md#java-overrides), or a [temporal property cannot be checked soundly](../differences-from-tlc.md#different-behaviour).',
    advice: 'Change the specification or its configuration, as the message says.',
  },
  'no-result': {
    meaning:
      'The work ended without a result: the command or its input is invalid, or a process failed, such as a TLC without memory.',
    advice: 'Fix the error that the message names.',
  },
  'inconsistent-check': {
    meaning: 'The code repeated a failing run, but a check of the model changed its answer.',
    advice: "Make the model's checks depend only on their arguments.",
  },
  'undecided-history': {
    meaning:
      'A client history could not be decided: its check reached a limit, it lacks the times or final reads that would decide, or two readings of it give different verdicts.',
    advice:
      'Check a shorter history, raise the limit, record what is missing, or give the option that the report names.',
  },
  'history-gaps': {
    meaning: 'Operations are missing from the files, which can hide a violation or cause one.',
    advice: 'Pass all files of the history, complete.',
  },
  'soak-unfinished': {
    meaning: 'A soak ran out of events, or could not decide most of its histories.',
    advice: 'Lower the load, or raise --scale.',
  },
  'broken-mutant': {
    meaning: 'A mutant could not be built or run.',
    advice: 'Update the patch of that mutant, so that it fits the current code or specification.',
  },
  'trace-limit': {
    meaning: 'Too many states match a trace or an observed run, or its time ran out.',
    advice: 'Record more variables or actions, so that fewer states match.',
  },
  'unlogged-steps': {
    meaning:
      'The trace was rejected with up to three unlogged steps in a row, but more such steps might explain it. Or an observed change needs one action several times.',
    advice: 'Set unloggedMax to the most steps in a row that the system takes without logging.',
  },
  'doubtful-trace': {
    meaning:
      'The logs have [gaps](../trace-formats.md#gaps), lines that could not be read, or [two readings](../trace-formats.md#guesses) with different verdicts.',
    advice: 'Complete the logs, or state how to read them.',
  },
  'older-revision': {
    meaning: 'The specification rejects a trace, but it has changed since the trace was recorded.',
    advice: 'Record the trace again, with the current revision.',
  },
  'undecided-race': {
    meaning:
      '[`race`](../race.md) skipped a route, could not decide a pair, ran out of time, or your command failed.',
    advice:
      'Read the cause in the summary. If your command failed, check whether its tests also fail without Lockstep.',
  },
  'undecided-drive': {
    meaning:
      'In `test-drive`, a node ended or stopped answering, or the history or the steps could not be decided.',
    advice: "Find the cause in the message and in the nodes' logs, and repeat the test drive.",
  },
  'call-failed': {
    meaning: 'The operation of `call` failed, or may or may not take effect.',
    advice: 'Check the state of the cluster before you repeat the operation.',
  },
} as const satisfies Reasons;

const vacuousInCommands = {
  'holds-vacuously': {
    meaning:
      'The specification has no initial state, no fair behaviour, no configuration or nothing to check, a mistake keeps an action from happening, or with `--coverage`, an invariant holds vacuously.',
    advice:
      'Follow the remarks, and check the initial predicate, the constraints and the fairness.',
  },
  'too-little-evidence': {
    meaning:
      'The runs missed a [minimum of the model](../model.md#evidence), or never put a fault, a bound or a property to the test.',
    advice:
      'Extend the workload or the search, until the runs reach what is missing. Remove a fault that cannot occur.',
  },
  'weak-checks': {
    meaning: 'A mutant survived, the mutation score is too low, or the model has no mutants.',
    advice:
      'Add the requirement or workload that detects each surviving mutant, or add a first mutant. If the patched code never ran, move the patch.',
  },
  'weak-history': {
    meaning:
      'The check of a history could not have failed, or `test-drive` never injected one of its faults with effect.',
    advice: 'Under each fault, record some acknowledged updates, and reads that depend on them.',
  },
  'empty-trace': {
    meaning: 'No event of the trace names an action or a value.',
    advice: 'Log actions or variables, or map the lines of the log to them.',
  },
  'events-skipped': {
    meaning:
      'A [saved event list](../commands.md#replaying-a-saved-event-list) no longer fits the model.',
    advice: 'Extend the workload, or write the run as a scenario.',
  },
  'nothing-raced': {
    meaning: '[`race`](../race.md) found no pair of requests to race.',
    advice: 'The summary says why. Correct that, and run the command again.',
  },
} as const satisfies Reasons;

export const reasonTables = {
  unknownInTests,
  vacuousInTests,
  unknownInCommands,
  vacuousInCommands,
};

export type UnknownCode = keyof typeof unknownInTests | keyof typeof unknownInCommands;
export type VacuousCode = keyof typeof vacuousInTests | keyof typeof vacuousInCommands;
export type ReasonCode = UnknownCode | VacuousCode;

const reasons: Readonly<Record<ReasonCode, Reason>> = {
  ...unknownInTests,
  ...vacuousInTests,
  ...unknownInCommands,
  ...vacuousInCommands,
};

/** The code that each of the two verdicts would have. */
export interface Codes {
  readonly unknown: UnknownCode;
  readonly vacuous: VacuousCode;
}

/** Undefined for any other verdict. */
export function codeFor(verdict: string, codes: Codes): ReasonCode | undefined {
  return verdict === 'unknown' || verdict === 'vacuous' ? codes[verdict] : undefined;
}

/** The exit codes that tell why a search is `unknown`. Any other means that it had no result. */
export const undecidedExitCodes = { unknown: 2, interrupted: 130 } as const;

/** The line of a report. */
export function reasonLine(code: ReasonCode): string {
  return `Reason: ${code}. ${reasons[code].advice}`;
}
