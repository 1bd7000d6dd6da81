/**
 * The error for malformed input, with the alert that RFC 8446 prescribes. It is caught once, in
 * connection.ts.
 */
import type { Alert } from '../message.ts';

export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly alert: Alert;

  constructor(alert: Alert) {
    super(alert);
    this.alert = alert;
  }
}

export function refuse(alert: Alert): never {
  throw new Refusal(alert);
}
