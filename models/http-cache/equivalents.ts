/** Equivalent automatic mutants, by the keys that `mutants --automatic` prints, each with the reason. */

const any = 'one of the directives is enough, whichever is looked for first';
const anyOrder = 'fields of different names mean the same in any order (RFC 9110, section 5.3)';
const positions = 'only the order of the positions in the eviction queue matters';
const veryLong = 'a second more or less makes no difference after 68 years';

export const equivalents: Readonly<Record<string, string>> = {
  "policy.ts mayStore: 'public', 's-maxage' => 's-maxage', 'public'": any,
  "policy.ts mayStore: 's-maxage', 'must-revalidate' => 'must-revalidate', 's-maxage'": any,
  "policy.ts policyOf: 'no-cache', 'must-revalidate' => 'must-revalidate', 'no-cache'": any,
  'fields.ts secondsMax: 2_147_483_648 => 2147483649': veryLong,
  'fields.ts secondsMax: 2_147_483_648 => 2147483647': veryLong,
  'policy.ts lifetimeOf: lifetime > 0 => (lifetime >= 0)': 'a lifetime of 0 is 0 either way',
  'fields.ts withFields: ...fields.filter(([name]) => !names.has(name.toLowerCase())), ...newer => ...newer, ...fields.filter(([name]) => !names.has(name.toLowerCase()))':
    anyOrder,
  "policy.ts policyOf: 'proxy-revalidate', 's-maxage' => 's-maxage', 'proxy-revalidate'": any,
  "origin.ts respond: ...fields, ['Date', formatDate(state.date)] => ['Date', formatDate(state.date)], ...fields":
    anyOrder,
  "serve.ts validators: ['etag', 'If-None-Match'], ['last-modified', 'If-Modified-Since'] => ['last-modified', 'If-Modified-Since'], ['etag', 'If-None-Match']":
    anyOrder,
  'store.ts emptyStore: 0 => 1': positions,
  'store.ts withResponse: 1 => 2': positions,
  'serve.ts conditional: ...plain, ...conditions => ...conditions, ...plain': anyOrder,
  "policy.ts policyOf: 'must-revalidate', ...(isShared ? ['proxy-revalidate', 's-maxage'] : []) => ...(isShared ? ['proxy-revalidate', 's-maxage'] : []), 'must-revalidate'":
    any,
};
