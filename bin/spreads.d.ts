export const leadingSpread: RegExp;
export const spreadFolders: readonly string[];
export function hasSlowSpreads(v8?: string): boolean;
export function withPlainSpreads(text: string): string;
export function forThisNode(path: string, text: string): string;
