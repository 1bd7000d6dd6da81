/** Automatic mutants that change no behaviour, each with the reason. */
const distinct = 'the names are only counted, to find one that is used twice';
const byType = 'a start reads the records of each type separately';

export const equivalents: Readonly<Record<string, string>> = {
  'client.ts placement: indexOf => lastIndexOf': 'the names of the clients are distinct',
  'options.ts checkSettings: origin, ...servers => ...servers, origin': distinct,
  'options.ts checkSettings: ...servers, ...clients => ...clients, ...servers': distinct,
  'server.ts compact: ...byTarget.values(), ...purges => ...purges, ...byTarget.values()': byType,
  "server.ts compact: ...recordsOf(records, 'started').slice(-1), ...byTarget.values() => ...byTarget.values(), ...recordsOf(records, 'started').slice(-1)":
    byType,
};
