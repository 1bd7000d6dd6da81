/**
 * Node's own process and loader. No public type may depend on this file, or users would need
 * `@types/node`.
 */
import { runInThisContext } from 'node:vm';

/**
 * Jest gives each test file a copy of `process`, which receives no events and loads modules through
 * Jest.
 */
export const realProcess: NodeJS.Process = runInThisContext('process');

/** Node's own, whatever the test runner mocks. */
export const nodeModule = realProcess.getBuiltinModule('node:module');
export const nodeRequire: NodeJS.Require = nodeModule.createRequire(import.meta.url);
