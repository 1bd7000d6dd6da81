/**
 * A hash of the metadata of all sources under this folder. It changes whenever a source may have
 * changed.
 */
export function fingerprint(home: string, program?: 'lockstep' | 'check' | 'judge'): string;
