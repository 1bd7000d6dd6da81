/** The reason why a run did not pass. */

export interface Finding {
  readonly verdict: 'violation' | 'unknown';
  /** Shrinking keeps the kind: `hang`, `not linearizable`, `unexpected error` and so on. */
  readonly kind: string;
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
