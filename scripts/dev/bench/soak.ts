/**
 * `npm run bench -- soak [protocol...]`: the events that the soak simulates in a second of
 * processor time.
 */
import { soakModel } from '../../../harness/conformance/checks/soak.ts';
import { count, print } from '../../command/output.ts';
import { locateModel } from '../../models/located-model.ts';
import { median } from './timed.ts';

/** The figures include the checks of the soak. Models without a soak are skipped. */
export async function measureSoaks(protocols: readonly string[], runs: number): Promise<void> {
  const rates: number[] = [];
  for (const protocol of protocols) {
    const model = await locateModel(protocol);
    if (model.soak === undefined) continue;
    const samples = Array.from({ length: runs }, () => {
      const before = process.cpuUsage();
      const { events } = soakModel(model, { failFast: true });
      const { user, system } = process.cpuUsage(before);
      return events / ((user + system) / 1e6);
    });
    rates.push(median(samples));
    print(`${protocol}  ${count(Math.round(median(samples)))} events/s`);
  }
  if (rates.length === 0) print('No model has a soak.');
  else print(`Median ${count(Math.round(median(rates)))} events/s, of ${rates.length} protocols.`);
}
