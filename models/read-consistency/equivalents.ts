/** Automatic mutants that are not bugs, with the reason. The keys are those of `mutants --automatic`. */

export const equivalents: Readonly<Record<string, string>> = {
  'reading.ts askReadIndex: 1 => 2': 'requests are compared by their ids, which may have gaps',
  'read-consistency.ts readConsistency: ...replicas, ...clients => ...clients, ...replicas':
    'no node depends on the order in which nodes are listed',
  "client.ts followerLevels: 'session', 'any' => 'any', 'session'": 'a list that is only searched',
  "client.ts followerLevels: 'bounded', 'session' => 'session', 'bounded'":
    'a list that is only searched',
  'client.ts clientProgram.nearest: indexOf => lastIndexOf':
    'the names of the clients are distinct',
  'client.ts clientProgram.start: 0 => 1 #2': 'no session is used at index 1, which holds no write',
  'migration.ts migrating.start: ...files, [controlFile, control()] => [controlFile, control()], ...files':
    'files are looked up by name',
  'migration.ts converted: 1 => 0 #4': 'there is at least one old record',
  'migration.ts converted: 1 => 2 #4': 'there is at least one old record',
  "migration.ts storable: typeof operation.value !== 'string' => true":
    'every text can be encoded, so the test only saves time',
  'reading.ts askBound: 0 => 1': 'a strong read ignores its token',
  "reading.ts readingHost: 'Read', 'Value' => 'Value', 'Read'": 'a list that is only searched',
  'reading.ts readingHost.start: 0 => 1':
    'requests are compared by their ids, which may start anywhere',
};
