/** The reason why a run did not pass. */
import { lineOfError } from './control/source-line.ts';
import { quoted } from './data.ts';

export interface Finding {
  readonly verdict: 'violation' | 'unknown';
  /** Shrinking keeps the kind: `hang`, `not linearizable`, `unexpected error` and so on. */
  readonly kind: string;
  /** For a thrown error: its name and source line. Shrinking keeps this too. */
  readonly origin?: string;
  /** The line of the trace that was rejected. The report ends there. */
  readonly line?: number;
  /** A function, because most findings occur during shrinking and are never shown. */
  explain(): string;
}

export function violation(kind: string, text: string): Finding {
  return { verdict: 'violation', kind, explain: () => text };
}

export function unknown(kind: string, text: string): Finding {
  return { verdict: 'unknown', kind, explain: () => text };
}

export function uncaught(kind: string, error: unknown): Finding {
  const where = lineOfError(error);
  const text = `${kind[0]!.toUpperCase()}${kind.slice(1)}${where ? `, from ${where}` : ''}: ${quoted(error)}`;
  return { ...violation(kind, text), origin: originOf(error) };
}

export function originOf(error: unknown): string {
  return `${(error as Partial<Error> | undefined)?.name} at ${lineOfError(error)}`;
}
