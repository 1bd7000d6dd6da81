/**
 * Loads scripts when they are needed. `lockstep study` opens the site before it has written all of
 * them, so a missing one is retried.
 */
import { bytesOf } from './packed.ts';

declare global {
  /** The data scripts write their data here, packed (data-script.ts). */
  var lockstepParts: Record<string, string | undefined> | undefined;
}

const retryMilliseconds = 2_000;

export async function loadScript(file: string): Promise<void> {
  for (let attempt = 0; ; attempt++) {
    const script = document.createElement('script');
    script.src = attempt === 0 ? file : `${file}?${attempt}`;
    const isLoaded = await new Promise<boolean>((resolve) => {
      script.onload = () => resolve(true);
      script.onerror = () => resolve(false);
      document.head.append(script);
    });
    script.remove();
    document.body.classList.toggle('building', !isLoaded);
    if (isLoaded) return;
    await new Promise((resolve) => setTimeout(resolve, retryMilliseconds));
  }
}

export async function loadPart<T>(part: string, file: string): Promise<T> {
  await loadScript(file);
  return JSON.parse(
    new TextDecoder().decode(await bytesOf(globalThis.lockstepParts?.[part] ?? '')),
  );
}

export function once<T>(make: () => T): () => T {
  let made: T | undefined;
  return () => {
    made ??= make();
    return made;
  };
}
