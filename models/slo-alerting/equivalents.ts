/** Automatic mutants that are not bugs, each with the reason. The keys are those of `mutants --automatic`. */
export const equivalents: Readonly<Record<string, string>> = {
  'burn-rate.ts tick: one, sample => sample, one': 'equality is symmetric',
  'burn-rate.ts tick: 1 => 2 #2': 'incident numbers only have to increase',
  "engineer.ts takePage: taken(state, service, incident, setting), complete({ type: 'ok', output: incident }) => complete({ type: 'ok', output: incident }), taken(state, service, incident, setting)":
    'a pager that crashes between the two effects receives the page again',
  'histogram.ts zero: 1 => 2': 'any negative index sorts first',
  'host.ts hostProgram.compacted: 1 => 2': 'only the last record is read',
  'slo-alerting.ts sloAlerting: ...hosts, ...engineers => ...engineers, ...hosts #2':
    'the order of clients does not matter',
  'burn-rate.ts isBurning: long, short => short, long': 'both windows must burn, in either order',
};
