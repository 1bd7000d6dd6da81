/** Prepares a crash for a report. Its message may be long, and may quote a request's credential. */
import { excerpt } from '../services/world.ts';
import type { Crash } from './protocol.ts';
import { redact } from './secrets.ts';
import type { Member } from './write.ts';

const lengthMax = 300;

export function describeCrash({ message, places }: Crash, members: readonly Member[]): Crash {
  const secrets = members.flatMap(({ write }) => write.secrets);
  return { message: excerpt(redact(message, secrets).replace(/\s+/g, ' '), lengthMax), places };
}
