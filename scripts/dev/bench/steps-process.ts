/**
 * One side of `npm run bench -- steps`: replays each protocol that the parent names, with the code
 * of the checkout in the working folder. Like a worker of `verify`, one process serves many
 * protocols.
 */
import { pathToFileURL } from 'node:url';
import type { ReplayResult } from '../../../harness/conformance/result/result.ts';

export interface Measured {
  readonly result: ReplayResult;
  /** Processor time, with the loading of specifications. */
  readonly seconds: number;
}

const load = (path: string) => import(pathToFileURL(path).href);
const { replayModel } = await load('harness/parts.ts');
const { locateModel } = await load('scripts/models/located-model.ts');

process.on('message', async (protocol: string) => {
  const model = await locateModel(protocol);
  const before = process.cpuUsage();
  // The baseline calls the project paths `home`.
  const result = await replayModel(model, model.project ?? model.home);
  const { user, system } = process.cpuUsage(before);
  process.send?.({ result, seconds: (user + system) / 1e6 } satisfies Measured);
});
