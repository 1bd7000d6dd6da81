/** Automatic mutants that are not bugs, by the keys of `mutants --automatic`, each with the reason. */

const positions = 'only the order of positions matters';
const once = 'the list of failures has each name once';

export const equivalents: Readonly<Record<string, string>> = {
  'resolver.ts sendQuery: digits.slice(0, 4), digits.slice(4, 8) => digits.slice(4, 8), digits.slice(0, 4)':
    'the ID and the port are equally random',
  'authority.ts publish: !isServed || child !== undefined => child !== undefined':
    'for a name outside all zones of the server, the child is the root',
  'authority.ts transfer: push => unshift': 'a batch has each name once, and is loaded into a map',
  'cache.ts emptyCache: 0 => 1': positions,
  'cache.ts store: 1 => 2': positions,
  'cache.ts evict: 0 => 1': 'the first position is 1',
  'cache.ts expiryKey: 16 => 17': 'more padding keeps the order',
  'name-servers.ts byPreference: indexOf => lastIndexOf': once,
  'name-servers.ts byPreference: indexOf => lastIndexOf #2': once,
  'secondary.ts secondaryProgram.start: false => true':
    'the first request sets it in the same step',
};
