/**
 * The browser's storage, which all tabs share. A full storage refuses a write, and so do some
 * private windows. The page then keeps the text, tries again at each later write, and asks before
 * it closes.
 */

const unstored = new Map<string, string | null>();

/** False if the browser has refused a write. */
export const isAllStored = (): boolean => unstored.size === 0;

/** All pages from disk may share one storage, so it can contain anything. */
export function readStored(key: string): string | undefined {
  if (unstored.has(key)) return unstored.get(key) ?? undefined;
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** `null` removes the key. */
export function store(key: string, text: string | null): void {
  unstored.set(key, text);
  // This write comes first, because it may make room for the earlier ones.
  for (const each of new Set([key, ...unstored.keys()])) write(each);
  globalThis.onbeforeunload = isAllStored() ? null : (event) => event.preventDefault();
}

function write(key: string): void {
  const text = unstored.get(key) ?? null;
  try {
    if (text === null) localStorage.removeItem(key);
    else localStorage.setItem(key, text);
    unstored.delete(key);
  } catch {
    // The text stays in `unstored`.
  }
}

/** Calls `follow` whenever another tab may have changed the storage. */
export function onOtherTabs(follow: () => void): void {
  // A tab in the back-forward cache gets no storage events.
  for (const type of ['storage', 'pageshow']) addEventListener(type, follow);
}
