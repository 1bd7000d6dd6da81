/**
 * Is there a TLC to compare with? Tests that need one skip, visibly, when there is none; nothing is
 * downloaded here. It is asked where CI is set: all its answers take minutes.
 */
import { findJar } from '../../scripts/tlc/jar.ts';
import { findJava } from '../../scripts/tlc/java.ts';
import { isWhole } from '../effort.ts';

export interface AvailableTlc {
  readonly java: string;
  readonly jar: string;
}

export async function availableTlc(): Promise<AvailableTlc | undefined> {
  if (!isWhole) return undefined;
  try {
    const java = findJava();
    const jar = await findJar();
    return { java, jar: jar.path };
  } catch {
    return undefined;
  }
}
