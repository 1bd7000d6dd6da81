/** Alerts (RFC 8446, section 6) and their numbers. The alert level is ignored. */
import type { Bytes } from '../../protocol.ts';
import type { Alert } from '../message.ts';
import { readAll, struct, uint } from './format.ts';

const alerts: ReadonlyMap<Alert, number> = new Map<Alert, number>([
  ['close_notify', 0],
  ['unexpected_message', 10],
  ['bad_record_mac', 20],
  ['record_overflow', 22],
  ['handshake_failure', 40],
  ['bad_certificate', 42],
  ['unsupported_certificate', 43],
  ['certificate_revoked', 44],
  ['certificate_expired', 45],
  ['certificate_unknown', 46],
  ['illegal_parameter', 47],
  ['unknown_ca', 48],
  ['access_denied', 49],
  ['decode_error', 50],
  ['decrypt_error', 51],
  ['protocol_version', 70],
  ['insufficient_security', 71],
  ['internal_error', 80],
  ['inappropriate_fallback', 86],
  ['user_canceled', 90],
  ['missing_extension', 109],
  ['unsupported_extension', 110],
  ['unrecognized_name', 112],
  ['bad_certificate_status_response', 113],
  ['unknown_psk_identity', 115],
  ['certificate_required', 116],
  ['no_application_protocol', 120],
]);

const structure = struct({ level: uint(1), description: uint(1) });
const level = { warning: 1, fatal: 2 } as const;

export function writeAlert(alert: Alert): Bytes {
  const description = alerts.get(alert) ?? Number(alert.slice('alert '.length));
  const isEnd = alert === 'close_notify' || alert === 'user_canceled';
  return structure.write({ level: isEnd ? level.warning : level.fatal, description });
}

/** Throws Refusal. */
export function readAlert(bytes: Bytes): Alert {
  const { description } = readAll(structure, bytes);
  return [...alerts].find(([, code]) => code === description)?.[0] ?? `alert ${description}`;
}

export const isAlert = (text: string): text is Alert => alerts.has(text as Alert);
