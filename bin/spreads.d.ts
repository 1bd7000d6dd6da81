export const leadingSpread: RegExp;
export const spreadFolders: readonly string[];
export function withPlainSpreads(text: string): string;
