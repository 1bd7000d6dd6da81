/**
 * How the file of each output flag is recognised, so that a command replaces its earlier output and
 * nothing else. The patterns also match what every released version wrote.
 */
import { type Evidence, fileStarting, folderOf } from './evidence.ts';

export const violationPage = fileStarting(
  'a page that `judge --html` wrote',
  /^<!doctype html>\s.*<body><header><h1>[^<]*<\/h1><p id="caption"><\/p><\/header>/s,
);

export const checkPage = fileStarting(
  'a page that `check --html` wrote',
  /^<!doctype html>\s.*<meta name="generator" content="lockstep check">/s,
);

export const diagramFile = fileStarting(
  'a diagram that Lockstep drew',
  /^(<svg class="space-time" |sequenceDiagram\s+participant n_\w* as )/,
);

/** A trace of a real system has such a header too, but not these fields in this order. */
export const recordedTrace = fileStarting(
  'a trace that `replay --record` wrote',
  /^\{"trace":"lockstep","version":1,.*"module":.*"unmentioned":"unchanged",.*"initial":/,
);

/** TLC's JSON, ITF, a module, and a graph. */
export const counterexample = fileStarting('a counterexample that `check` wrote', (text) =>
  [
    /^\{\s*("vars":\s*\[[^\]]*\],\s*)?"counterexample":\s*\{/,
    /^\{\s*"#meta":\s*\{\s*"format":\s*"ITF",/,
    /^---- MODULE .* ----\s+LOCAL INSTANCE TLC\s+CounterExample ==/,
    /^digraph CounterExample \{/,
  ].some((start) => start.test(text)),
);

/** Those of --dump-graph, of which an empty one is a line break, and those of -dump. */
export const stateGraph = fileStarting('a state graph that `check` wrote', (text) =>
  [
    /^digraph states \{\s+node \[shape=box\];/,
    /^\{"state":1,"initial":true,"values":/,
    /^\s+$/,
    /^strict digraph DiskGraph \{/,
    /^State 1:\r?\n/,
  ].some((start) => start.test(text)),
);

export const behaviour = fileStarting(
  'a behaviour that `check -simulate` wrote',
  /^-+ MODULE .* -+\s+(\\\* <|STATE_1 ==)/,
);

/** The module starts with TLC's messages, and the configuration names the generated actions. */
export const traceSpecification = fileStarting(
  'a file that TLC wrote for -generateSpecTE',
  /^@!@!@STARTMSG |\bINIT\s+_SpecTEInit\b/,
);

/** The folder of one run of TLC is named after the time of its start. */
export const tlcRunName = /^\d\d(-\d\d){5}(\.\d+)?$/;

/** TLC's files have no header, so only their names can tell. */
const tlcFile: Evidence = { what: 'a file of TLC', holds: () => true };
const tlcFileName = /\.(st|fp|chkpt|tmp)$|^((nodes|ptrs)_)?\d+$/;
const tlcRun = folderOf('a run of TLC', (name) => (tlcFileName.test(name) ? tlcFile : undefined));

export const tlcStates = folderOf('a folder with only the states of TLC', (name) =>
  tlcRunName.test(name) ? tlcRun : undefined,
);

/** The file of -userFile has no header, so its text must consist of TLA+ values. */
export const printedValues: Evidence = fileStarting('the output of Print and PrintT', (text) => {
  const signs = text
    .replace(/^AssertEq failed: .*/gm, '')
    .replace(/"(?:[^"\\\n]|\\.)*(?:"|\\?$)/g, '0')
    .replace(/\b(SUBSET|UNION) | \\\w* |\|->|->|:>|@@|\.\.|-(?=\d)/g, ',')
    .replace(/([[,]\s*[A-Za-z]\w*): /g, '$1,');
  // The start of a long file may end within an operator. `Print` puts two spaces between values.
  return /^[\w\s<>[\]{}(),]*[-|:@.\\]{0,2}$/.test(signs) && !/\w \w/.test(signs);
});
