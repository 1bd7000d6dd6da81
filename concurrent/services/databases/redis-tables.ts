/**
 * Reads all keys of a Redis database as rows, for `object: 'serial'`. The ids of streams are left
 * out.
 */
import type { Tables } from '../../oracles/generated.ts';
import { offsetMillis } from './redis-time.ts';

/** Answers with a key, a field or position, a value and the key's deadline for each element. */
export const dumpScript = `
local rows = {}
redis.call('SELECT', ARGV[1])
for _, key in ipairs(redis.call('KEYS', '*')) do
  local kind = redis.call('TYPE', key).ok
  local deadline = redis.call('PEXPIRETIME', key)
  local function add(field, value) for _, word in ipairs({ key, field, value, deadline }) do table.insert(rows, word) end end
  local function addPairs(list, prefix) for at = 1, #list, 2 do add(prefix .. list[at], list[at + 1]) end end
  if kind == 'string' then add('', redis.call('GET', key))
  elseif kind == 'hash' then addPairs(redis.call('HGETALL', key), '')
  elseif kind == 'zset' then addPairs(redis.call('ZRANGE', key, 0, -1, 'WITHSCORES'), '')
  elseif kind == 'set' then for _, member in ipairs(redis.call('SMEMBERS', key)) do add('', member) end
  elseif kind == 'list' then for at, item in ipairs(redis.call('LRANGE', key, 0, -1)) do add(at, item) end
  elseif kind == 'stream' then for at, entry in ipairs(redis.call('XRANGE', key, '-', '+')) do addPairs(entry[2], at .. ':') end
  else add('', redis.sha1hex(redis.call('DUMP', key))) end
end
return rows`;

/** Keys that differ only in an id, such as `session:17`, form one table. */
export function tablesOf(words: readonly string[]): Tables {
  const tables: Record<string, unknown[]> = Object.create(null);
  for (let at = 0; at < words.length; at += 4) {
    const [key = '', field, value, deadline] = words.slice(at, at + 4);
    const expires = Number(deadline) % offsetMillis;
    const name = (field ? `${key}:${field}` : key).replace(/[^:]+/g, (part) =>
      /\d|.{20}/.test(part) ? '*' : part,
    );
    tables[name] ??= [];
    tables[name].push({ key, ...(field && { field }), value, ...(expires > 0 && { expires }) });
  }
  return tables;
}
