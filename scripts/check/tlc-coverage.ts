/** TLC's `-coverage`: collects its rows during a check, and writes them as TLC does. */

import { type CoverageRow, tlcLocation } from '../../harness/tla/api.ts';
import { plain, print } from '../command/output.ts';
import type { CheckOptions } from './check-options.ts';
import { identifier, type MessageName, printMessage, timestamp } from './tool-format.ts';

const messages = {
  variable: 'variableCoverage',
  initial: 'initialCoverage',
  action: 'actionCoverage',
  property: 'propertyCoverage',
  constraint: 'constraintCoverage',
} as const;

export class TlcCoverage {
  readonly remarks: string[] = [];
  private rows: readonly CoverageRow[] = [];

  /** Undefined without `-coverage`, and for a simulation, which does not count new states. */
  static of({ tlc, simulate }: CheckOptions): TlcCoverage | undefined {
    return tlc?.coverage === true && simulate !== true ? new TlcCoverage() : undefined;
  }

  readonly onCoverage = (rows: readonly CoverageRow[] | undefined): void => {
    if (rows !== undefined) this.rows = rows;
    else this.remarks.push('-coverage prints nothing, because the checkpoint lacks its counts');
  };

  /** `isForTool`: in the `-tool` format. */
  print(isForTool = false): void {
    if (this.rows.length === 0) return;
    const write = (message: MessageName, text: string): void =>
      isForTool ? printMessage(message, text) : print(plain(text));
    write('coverageStart', `The coverage statistics at ${timestamp()}`);
    for (const { kind, name, span, part, counts, expressions } of this.rows) {
      const inner = part ? ` (${part.line} ${part.column} ${part.endLine} ${part.endColumn})` : '';
      const heading = `<${isForTool ? identifier(name) : name} ${tlcLocation(span)}${inner}>`;
      write(messages[kind], counts.length === 0 ? heading : `${heading}: ${counts.join(':')}`);
      for (const { span, count, depth } of expressions)
        write('expressionCoverage', `  ${'|'.repeat(depth)}${tlcLocation(span)}: ${count}`);
    }
    write('coverageEnd', 'End of statistics.');
  }
}
