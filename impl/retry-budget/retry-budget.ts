/** The protocol: clients, a chain of fronts, and the servers behind them. */

import { blockOf } from '../lib/client/request-numbers.ts';
import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { checkNonNegative, checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type FrontProgram, frontProgram } from './front.ts';
import type { Setting } from './message.ts';
import type { Policy } from './policy.ts';
import { type ServerProgram, serverProgram } from './server.ts';
import { retryBudgetShapes } from './shapes.ts';

export type RetryBudgetProgram = ClientProgram | FrontProgram | ServerProgram;

/** Throws RangeError for an invalid option. */
export function retryBudget(setting: Setting): Protocol<RetryBudgetProgram> {
  checkHedging(setting);
  const { clients, fronts, servers, workTicks, queueMax, callsMax, seed } = setting;
  checkPositive({ queueMax, callsMax });
  checkNonNegative({ workTicks });
  if (!Number.isFinite(seed)) throw new RangeError('seed must be a finite number');
  for (const { policy } of fronts) checkPolicy(policy, workTicks);
  const programs = new Programs<RetryBudgetProgram>([
    ...clients.map((client) => [client, clientProgram(setting)] as const),
    ...fronts.map(({ node, policy }, index) => {
      const next = fronts[index + 1]?.node;
      return [node, frontProgram({ ...setting, policy, next })] as const;
    }),
    ...servers.map((server) => [server, serverProgram(setting)] as const),
  ]);
  const checked = validated(
    protocolOf('retry-budget', programs, clients),
    retryBudgetShapes(servers),
  );
  return withOptions(
    { ...checked, readsClock: true, storesTimes: false },
    { ...setting, numbersAtOnce: blockOf(setting.numbersAtOnce) },
    {
      fixed: ['servers', 'numbersAtOnce'],
      changeable: ['clients', 'fronts', 'workTicks', 'queueMax', 'callsMax', 'seed', 'hedging'],
    },
  );
}

function checkPolicy(policy: Policy, workTicks: number): void {
  const { tryTicks, wayTicks, pauseTicks, pauseTicksMax, retryCost, budgetMax } = policy;
  checkNonNegative({ tryTicks, wayTicks, pauseTicks, pauseTicksMax, retryCost, budgetMax });
  if (tryTicks <= wayTicks || tryTicks < wayTicks + workTicks)
    throw new RangeError('tryTicks must exceed wayTicks, by at least workTicks');
  if (budgetMax > 0 && budgetMax < retryCost)
    throw new RangeError('budgetMax must be at least retryCost, or 0 for no retries');
}

function checkHedging({ hedging, servers }: Setting): void {
  if (hedging === undefined) return;
  checkPositive({ delayTicks: hedging.delayTicks });
  for (const group of hedging.replicaGroups) {
    const members = new Set(group.filter((server) => servers.includes(server)));
    if (members.size < Math.max(2, group.length))
      throw new RangeError(
        `the replica group [${group}] must consist of two or more distinct servers`,
      );
  }
}
