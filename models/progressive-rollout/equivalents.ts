/** Automatic mutants that are not bugs, each with the reason. The keys are those of `mutants --automatic`. */

const onlyCompared = 'the number only has to increase';

export const equivalents: Readonly<Record<string, string>> = {
  'orchestrator.ts orchestratorProgram: 0 => 1': onlyCompared,
  'board.ts raise: 1 => 2 #2': onlyCompared,
  'orchestrator.ts orchestratorProgram: 1 => 0': 'each release sets the wave',
  'client.ts clientProgram: 0 => 1': 'each call resets the count',
  'orchestrator.ts enter: 1 => 2': onlyCompared,
  'host.ts install: !isUpgrading(state) => false': 'the timer is set only during an upgrade',
  'orchestrator.ts orchestratorProgram: 1 => 2': 'each release sets the wave',
  'orchestrator.ts orchestratorProgram.timeout: step && andThen(step, checkHealth) => andThen(step, checkHealth)':
    'andThen returns undefined for no step',
  'host.ts hostProgram.start: 0 => 1 #3': 'every window is greater than 1',
  'orchestrator.ts enter: ...probes(after, hostsOf(after)), ...baselineProbes(after) => ...baselineProbes(after), ...probes(after, hostsOf(after))':
    'the probes go to different hosts',
  'orchestrator.ts repeat: ...probes(state, hostsOf(state)), ...baselineProbes(state) => ...baselineProbes(state), ...probes(state, hostsOf(state))':
    'the probes go to different hosts',
};
