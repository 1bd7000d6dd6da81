/** Assembles the text of Trace<Module>.tla. emit.ts explains the encoding. */

export interface TraceModuleParts {
  readonly module: string;
  /** The module of the configuration, which it extends. */
  readonly root: string;
  /** The file of the trace. */
  readonly from: string;
  readonly constants: readonly string[];
  readonly variables: readonly string[];
  readonly invariants: readonly string[];
  /** Whether state that a line does not mention is unchanged. */
  readonly isUnchanged: boolean;
  /** By position of the variable. */
  readonly isHidden: readonly boolean[];
  readonly init: string;
  readonly next: string;
  readonly definitions: readonly string[];
  readonly branches: readonly string[];
  /** The steps that may be unlogged, and their limit between two lines. */
  readonly hidden: readonly string[];
  readonly unloggedMax: number;
  /** The search depth by which every path has ended. */
  readonly levels: number;
  readonly initial: string;
  readonly log: readonly string[];
}

export function traceModule(parts: TraceModuleParts): string {
  return [
    `---- MODULE ${parts.module} ----`,
    `\\* The trace ${parts.from.replace(/[^\x20-\x7e]/g, '?')}, written by \`lockstep validate --emit\`.`,
    '\\* TLC finds no error if and only if a behaviour explains all of it and satisfies',
    '\\* the invariants. Breadth-first and with one worker, as TLC runs by itself.',
    `EXTENDS ${parts.root}, Integers, Sequences, TLC`,
    ...(parts.constants.length === 0 ? [] : [`CONSTANTS ${parts.constants.join(', ')}`]),
    '',
    'VARIABLES',
    '  traceLine,    \\* the next line of the trace; 0 in the states of the clock',
    '  traceStep,    \\* the next action of that line, or the time of the clock',
    '  traceHidden,  \\* the number of unlogged steps since the last line',
    '  traceStart,   \\* the state before the line, where it has several actions',
    '  traceBroken   \\* the first invariant that was false on the way',
    '',
    `TraceVars == <<${parts.variables.join(', ')}>>`,
    'TraceOwnVars == <<traceLine, traceStep, traceHidden, traceStart, traceBroken>>',
    '',
    `TraceInitial == ${parts.initial}`,
    'TraceLog == <<',
    parts.log.map((line) => `  ${line}`).join(',\n'),
    '>>',
    `TraceEnd == ${parts.levels}`,
    '',
    places,
    '',
    ...parts.definitions,
    '',
    ...formulas(parts),
    '====',
    '',
  ].join('\n');
}

/** Operators on paths, which are sequences of arguments and field names. */
const places = String.raw`RECURSIVE TraceHas(_, _)
TraceHas(traceValue, tracePath) ==
  IF tracePath = <<>> THEN TRUE
  ELSE IF Head(tracePath) \in DOMAIN traceValue
       THEN TraceHas(traceValue[Head(tracePath)], Tail(tracePath))
       ELSE FALSE

RECURSIVE TraceAt(_, _)
TraceAt(traceValue, tracePath) ==
  IF tracePath = <<>> THEN traceValue
  ELSE TraceAt(traceValue[Head(tracePath)], Tail(tracePath))

RECURSIVE TracePut(_, _, _)
TracePut(traceValue, tracePath, traceNew) ==
  IF tracePath = <<>> THEN traceNew
  ELSE [traceValue EXCEPT ![Head(tracePath)] =
          TracePut(traceValue[Head(tracePath)], Tail(tracePath), traceNew)]

TraceWanted(traceWas, traceChange) ==
  IF traceChange.kind = "is" THEN traceChange.is
  ELSE (TraceAt(traceWas, traceChange.path) \cup traceChange.plus)
         \ traceChange.minus

\* The value matches the logged changes.
TraceAgrees(traceValue, traceWas, traceChanges) ==
  \A traceIndex \in DOMAIN traceChanges :
    LET traceChange == traceChanges[traceIndex]
    IN  /\ TraceHas(traceValue, traceChange.path)
        /\ traceChange.kind = "set" => TraceHas(traceWas, traceChange.path)
        /\ TraceAt(traceValue, traceChange.path)
             = TraceWanted(traceWas, traceChange)

\* <<the value with all changes made>>, or <<>> if a path does not exist.
RECURSIVE TraceChanged(_, _)
TraceChanged(traceWas, traceChanges) ==
  IF traceChanges = <<>> THEN <<traceWas>>
  ELSE IF ~TraceHas(traceWas, Head(traceChanges).path) THEN <<>>
  ELSE TraceChanged(
         TracePut(traceWas, Head(traceChanges).path,
                  TraceWanted(traceWas, Head(traceChanges))),
         Tail(traceChanges))

TraceOf(traceChanges, traceName) ==
  SelectSeq(traceChanges, LAMBDA traceChange : traceChange.var = traceName)`;

function formulas(parts: TraceModuleParts): readonly string[] {
  const hasHidden = parts.hidden.length > 0;
  return [
    ...stateComparisons(parts),
    ...invariantCheck(parts),
    ...loggedActions(parts),
    ...initialStates(parts),
    ...loggedStep,
    ...(hasHidden ? hiddenStep(parts) : []),
    ...clockStep,
    `TraceNext == TraceTakeStep \\/ TraceTick${hasHidden ? ' \\/ TraceTakeHiddenStep' : ''}`,
    '',
    ...verdicts,
  ];
}

/** The conjunct that says that a variable has changed only as the line says. */
function onlyLoggedChanges(variable: string, position: number, isHidden: boolean): string {
  const changed = `TraceChanged(traceWas[${position + 1}], TraceOf(traceAfter, "${variable}"))`;
  return isHidden ? `  /\\ ${changed} # <<>>` : `  /\\ <<${variable}'>> = ${changed}`;
}

function stateComparisons({ variables, isUnchanged, isHidden }: TraceModuleParts): string[] {
  return [
    '\\* The states before and after a line match the logged values.',
    'TraceFitsBefore(traceBefore) ==',
    '  /\\ TRUE',
    ...variables.map(
      (name) => `  /\\ TraceAgrees(${name}, ${name}, TraceOf(traceBefore, "${name}"))`,
    ),
    'TraceFitsAfter(traceAfter, traceWas) ==',
    '  /\\ TRUE',
    ...variables.flatMap((name, i) => [
      ...(isUnchanged ? [onlyLoggedChanges(name, i, isHidden[i] === true)] : []),
      `  /\\ TraceAgrees(${name}', traceWas[${i + 1}], TraceOf(traceAfter, "${name}"))`,
    ]),
    '',
  ];
}

function invariantCheck({ invariants }: TraceModuleParts): string[] {
  return [
    'TraceIsOver == traceLine = Len(TraceLog) + 1',
    'TraceJudged ==',
    '  IF traceBroken # "" THEN traceBroken',
    ...invariants.map((name) => `  ELSE IF ~${name} THEN "${name}"`),
    '  ELSE ""',
    '',
  ];
}

function loggedActions({ next, branches }: TraceModuleParts): string[] {
  return [
    '\\* A logged action must also be a step of the next-state relation.',
    `TraceStepOrStutter == (UNCHANGED TraceVars) \\/ (${next})`,
    '',
    'TraceAction(traceAction) ==',
    '  \\/ traceAction.name = "none" /\\ UNCHANGED TraceVars',
    '  \\/ traceAction.name = "any" /\\ TraceStepOrStutter',
    ...branches.map((branch) => `  \\/ ${branch}`),
    '',
  ];
}

function initialStates({ init, variables }: TraceModuleParts): string[] {
  return [
    'TraceInit ==',
    `  \\/ /\\ (${init})`,
    '     /\\ TraceFitsBefore(TraceInitial)',
    '     /\\ traceLine = 1 /\\ traceStep = 1 /\\ traceHidden = 0',
    '     /\\ traceStart = <<>> /\\ traceBroken = ""',
    `  \\/ ${variables.map((name) => `/\\ ${name} = 0`).join('\n     ')}`,
    '     /\\ traceLine = 0 /\\ traceStep = 0 /\\ traceHidden = 0',
    '     /\\ traceStart = <<>> /\\ traceBroken = ""',
    '',
  ];
}

const loggedStep = [
  '\\* One action of the line. The state is compared after the last action.',
  'TraceTakeStep ==',
  '  /\\ traceLine \\in 1 .. Len(TraceLog)',
  '  /\\ LET traceEvent == TraceLog[traceLine]',
  '         traceWas == IF traceStep = 1 THEN TraceVars ELSE traceStart',
  '     IN  /\\ traceStep = 1 => TraceFitsBefore(traceEvent.before)',
  '         /\\ TraceAction(traceEvent.actions[traceStep])',
  '         /\\ IF traceStep < Len(traceEvent.actions)',
  "            THEN /\\ traceStep' = traceStep + 1",
  "                 /\\ traceStart' = traceWas",
  "                 /\\ traceLine' = traceLine",
  '            ELSE /\\ TraceFitsAfter(traceEvent.after, traceWas)',
  "                 /\\ traceStep' = 1",
  "                 /\\ traceStart' = <<>>",
  "                 /\\ traceLine' = traceLine + 1",
  "  /\\ traceHidden' = 0",
  "  /\\ traceBroken' = TraceJudged",
  '',
];

function hiddenStep({ hidden, unloggedMax }: TraceModuleParts): string[] {
  return [
    '\\* An unlogged step.',
    'TraceTakeHiddenStep ==',
    '  /\\ traceLine \\in 1 .. Len(TraceLog)',
    '  /\\ traceStep = 1',
    `  /\\ traceHidden < ${unloggedMax}`,
    '  /\\ \\/ FALSE',
    ...hidden.map((step) => `     \\/ ${step}`),
    "  /\\ traceHidden' = traceHidden + 1",
    "  /\\ traceBroken' = TraceJudged",
    '  /\\ UNCHANGED <<traceLine, traceStep, traceStart>>',
    '',
  ];
}

const clockStep = [
  'TraceTick ==',
  '  /\\ traceLine = 0 /\\ traceStep < TraceEnd',
  "  /\\ traceStep' = traceStep + 1",
  '  /\\ UNCHANGED <<traceLine, traceHidden, traceStart, traceBroken>>',
  '  /\\ UNCHANGED TraceVars',
  '',
];

const verdicts = [
  'ASSUME TLCSet(1, FALSE)',
  'TraceNotedInv == TraceIsOver => TLCSet(1, TRUE)',
  '\\* Every line is explained: checked after all paths have ended.',
  'TraceIsExplainedInv == traceLine = 0 /\\ traceStep = TraceEnd => TLCGet(1)',
  '\\* The invariants hold on every behaviour that explains all lines.',
  'TraceKeepsInvariantsInv == TraceIsOver => TraceJudged = ""',
];
