/** Automatic mutants that are not bugs, each with the reason. The keys are those of `mutants --automatic`. */
export const equivalents: Readonly<Record<string, string>> = {
  'burn-rate.ts tick: one, sample => sample, one': 'equality is symmetric',
  "engineer.ts takePage: taken(state, service, incident, setting), complete({ type: 'ok', output: incident }) => complete({ type: 'ok', output: incident }), taken(state, service, incident, setting)":
    'a pager that crashes between the two effects receives the page again',
  'burn-rate.ts isBurning: long, short => short, long': 'both windows must burn, in either order',
};
