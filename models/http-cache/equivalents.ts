/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

const any = 'one of them is enough, whichever is looked for first';
const anyOrder = 'fields of different names mean the same in any order (RFC 9110, section 5.3)';
const late =
  'any timer may fire at any time, so how long it takes is nothing that a run shows; the first world has it in its timers';
const idle =
  'ages are differences: seconds that are counted while nothing is stored or under way make none';
const veryLong = 'nobody waits for 68 years, or for a second more or less';

export const equivalents: Readonly<Record<string, string>> = {
  "policy.ts mayStore: 'public', 's-maxage' => 's-maxage', 'public'": any,
  "policy.ts mayStore: 's-maxage', 'must-revalidate' => 'must-revalidate', 's-maxage'": any,
  "policy.ts policyOf: 'no-cache', 'must-revalidate' => 'must-revalidate', 'no-cache'": any,
  'message.ts ticks: 90 => 91': late,
  'message.ts ticks: 90 => 89': late,
  'fields.ts secondsMax: 2_147_483_648 => 2147483649': veryLong,
  'fields.ts secondsMax: 2_147_483_648 => 2147483647': veryLong,
  'policy.ts lifetimeOf: lifetime > 0 => (lifetime >= 0)': 'a lifetime of 0 is 0 either way',
  'cache.ts tickCache: open.size > 0 => (open.size >= 0)': idle,
  "origin.ts respond: ...fields, ['Date', formatDate(date)] => ['Date', formatDate(date)], ...fields":
    anyOrder,
  "origin.ts representationFor: ...page.fields, ['ETag', tag] => ['ETag', tag], ...page.fields":
    anyOrder,
  'fields.ts withFields: ...fields.filter(([name]) => !names.has(name.toLowerCase())), ...newer => ...newer, ...fields.filter(([name]) => !names.has(name.toLowerCase()))':
    anyOrder,
  'serve.ts conditional: ...plain, ...conditions => ...conditions, ...plain': anyOrder,
  "policy.ts policyOf: 'must-revalidate', ...(isShared ? ['proxy-revalidate', 's-maxage'] : []) => ...(isShared ? ['proxy-revalidate', 's-maxage'] : []), 'must-revalidate'":
    any,
};
