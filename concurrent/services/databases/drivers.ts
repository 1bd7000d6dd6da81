/**
 * Finds the driver for Lockstep's own connection. It is an optional peer, which the tested project
 * usually has.
 */
import { join } from 'node:path';
import { nodeModule, nodeRequire } from '../../control/real-process.ts';
import { Refusal } from './server.ts';

/** The packages that bring a driver along, where a package manager may hide it. */
const carriers: Readonly<Record<string, string>> = { mongodb: 'mongoose' };

function within(from: NodeJS.Require | undefined, name = ''): NodeJS.Require | undefined {
  try {
    return from && nodeModule.createRequire(from.resolve(name));
  } catch {
    return undefined;
  }
}

/** A `require` for the driver and its dependencies. The project's own copy comes first. */
export function driverModules(name: string, database: string): NodeJS.Require {
  for (const from of [nodeModule.createRequire(join(process.cwd(), 'package.json')), nodeRequire]) {
    const found = within(from, name) ?? within(within(from, carriers[name]), name);
    if (found !== undefined) return found;
  }
  throw new Refusal(
    `Lockstep needs the package ${name} for ${database}: npm install --save-dev ${name}`,
    'database-setup',
  );
}
