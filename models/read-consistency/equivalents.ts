/** Automatic mutants that are not bugs, with the reason. The keys are those of `mutants --automatic`. */

export const equivalents: Readonly<Record<string, string>> = {
  'reading.ts askReadIndex: 1 => 2': 'requests are compared by their ids, which may have gaps',
  'read-consistency.ts readConsistency: ...replicas, ...clients => ...clients, ...replicas':
    'no node depends on the order in which nodes are listed',
  "client.ts followerLevels: 'session', 'any' => 'any', 'session'": 'a list that is only searched',
  "client.ts followerLevels: 'bounded', 'session' => 'session', 'bounded'":
    'a list that is only searched',
};
