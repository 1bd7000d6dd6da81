/** Loads the driver for Lockstep's own connection, which the tested project usually has. */
import { join } from 'node:path';
import { nodeModule, nodeRequire } from '../../control/real-process.ts';
import { Refusal } from '../../services/databases/server.ts';

export function requireDriver<Driver>(name: string): Driver {
  for (const from of [nodeModule.createRequire(join(process.cwd(), 'package.json')), nodeRequire]) {
    try {
      from.resolve(name);
    } catch {
      continue;
    }
    return from(name);
  }
  throw new Refusal(`this database needs the package ${name}: npm install --save-dev ${name}`);
}
