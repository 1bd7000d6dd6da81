/**
 * Loads the TLA+ engine on demand. The CommonJS bundle has its own version of this file: see
 * bin/build.js.
 */

export function loadTla(): Promise<typeof import('./tla.ts')> {
  return import('./tla.ts');
}
