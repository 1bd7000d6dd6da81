export const checkFlags: readonly string[];
export const commandFlags: readonly string[];
export const workerFlags: readonly string[];
