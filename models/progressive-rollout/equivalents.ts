/** Automatic mutants that are not bugs, each with the reason. The keys are those of `mutants --automatic`. */

const onlyCompared = 'the number only has to increase';

export const equivalents: Readonly<Record<string, string>> = {
  'orchestrator-state.ts isConverged: missingAt(state, host) === undefined && !isBusy(state, host) => !isBusy(state, host)':
    'orders come first in each period, so a host that lacks one gets it or waits for a busy host',
  'orchestrator.ts orchestratorProgram: 0 => 1': onlyCompared,
  'board.ts raise: 1 => 2 #2': onlyCompared,
  'orchestrator.ts orchestratorProgram: 1 => 0': 'each release sets the wave',
  'client.ts clientProgram: 0 => 1': 'each call resets the count',
  'orchestrator.ts enter: 1 => 2': onlyCompared,
  'host.ts install: !isUpgrading(state) => false': 'the timer is set only during an upgrade',
  'message.ts lastRecord: 1 => 2':
    'only the last record is read, and one more still bounds the disk',
};
