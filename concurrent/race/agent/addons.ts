/**
 * Keeps the work of a race from native addons, unless they are known to be harmless. Native code
 * may write a file or use the network without Node's modules, and no rollback reaches its memory.
 */
import { basename } from 'node:path';
import { packageOf } from './memory/packages.ts';
import { watchAddons, watchCalls } from './native-calls.ts';
import { pathOf } from './source-maps.ts';
import { refuseWorkOfRace } from './threads.ts';

/** The packages whose addons only compute or profile, or reach the database through the proxy. */
const harmless = [
  /^(argon2|bcrypt|keccak|secp256k1|sodium-native|@node-rs\/.*)$/,
  /^(bufferutil|utf-8-validate|re2|snappy|@mongodb-js\/zstd|@napi-rs\/snappy.*)$/,
  /^@?(cbor|msgpackr)-extract|^(@(oxc-\w+|rolldown|rollup|swc|unrs)\/|@next\/swc|lightningcss)/,
  /^@(datadog|newrelic|sentry|sentry-internal)\//,
  /^libpq$|query.engine/,
];

export function guardAddons(): void {
  watchAddons((file, module) => {
    const names = [packageOf(pathOf(file))?.replace(/.*\/node_modules\//, ''), basename(file)];
    if (harmless.some((pattern) => names.some((name) => pattern.test(name ?? '')))) return;
    const target = `the native addon ${names[0] ?? names[1]}`;
    module.exports = watchCalls(module.exports, () => refuseWorkOfRace(target));
  });
}
