/** Writes the extension for VS Code to `file`. `root` is the checkout. */
export function buildExtension(root: string, file: string): Promise<void>;
