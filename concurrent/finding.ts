/** The reason why a run did not pass. */
import type { UnknownCode } from '../harness/reasons.ts';
import { lineOfError } from './control/source-line.ts';
import { quoted } from './data.ts';

interface Found {
  /** Shrinking keeps the kind: `hang`, `not linearizable`, `unexpected error` and so on. */
  readonly kind: string;
  /** For a thrown error: its name and source line. Shrinking keeps this too. */
  readonly origin?: string;
  /** The line of the trace that was rejected. The report ends there. */
  readonly line?: number;
  /** A function, because most findings occur during shrinking and are never shown. */
  explain(): string;
}

export interface Violation extends Found {
  readonly verdict: 'violation';
}

/** Why a run proves nothing. */
export interface Doubt extends Found {
  readonly verdict: 'unknown';
  readonly reasonCode: UnknownCode;
}

export type Finding = Violation | Doubt;

export function violation(kind: string, text: string): Violation {
  return { verdict: 'violation', kind, explain: () => text };
}

/** Results have had `kind` for longer than the finer `reasonCode`. */
export function unknown(kind: string, reasonCode: UnknownCode, text: string): Doubt {
  return { verdict: 'unknown', kind, reasonCode, explain: () => text };
}

export function uncaught(kind: string, error: unknown): Finding {
  const where = lineOfError(error);
  const text = `${kind[0]!.toUpperCase()}${kind.slice(1)}${where ? `, from ${where}` : ''}: ${quoted(error)}`;
  return { ...violation(kind, text), origin: originOf(error) };
}

export function originOf(error: unknown): string {
  return `${(error as Partial<Error> | undefined)?.name} at ${lineOfError(error)}`;
}
