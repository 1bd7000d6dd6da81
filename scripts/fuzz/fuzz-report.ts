/** The lines that say how much a search has covered. */

import { type FuzzResult, noSpecificationRemark } from '../../harness/conformance/api.ts';
import { printable } from '../../harness/printable.ts';
import { colors, count, duration, inLines, plural } from '../command/output.ts';
import { reachedLines } from '../verify/account-report.ts';

export function fuzzLines(result: FuzzResult, margin = 0): readonly string[] {
  const { runs, comparedRuns, events, seconds, states, unconfirmed } = result;
  const figures = [
    `${plural(runs, 'run')} (${count(result.checkedRuns)} with every check)`,
    ...(comparedRuns > 0 ? [`${count(comparedRuns)} others against the specification`] : []),
    plural(events, 'event'),
    plural(result.operations, 'operation'),
    duration(seconds),
    ...(seconds > 0 ? [`${count(events / seconds)} events/s`] : []),
  ];
  const remarks = [
    ...(result.specification ? [] : [noSpecificationRemark]),
    ...(result.guided ? [] : ["the guided search needs the network 'copies'"]),
    ...(unconfirmed > 0
      ? [`${plural(unconfirmed, 'suspect run')} passed when repeated with every check`]
      : []),
  ];
  return [
    ...inLines(figures, margin),
    ...(states > 0
      ? [
          `${plural(states, 'abstract state')}, ${Math.round((100 * result.lateStates) / states)}% of them found in the second half`,
        ]
      : []),
    ...reachedLines(result),
    ...remarks,
    ...result.shortfalls.map((shortfall) => colors.magenta(printable(shortfall))),
  ];
}
