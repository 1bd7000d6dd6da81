/**
 * Puts the expiry of Redis keys on the virtual clock. A key's deadline is stored as its virtual
 * time plus three centuries, so the server never removes it, and a virtual timer does. Scripts set
 * deadlines too, so the translation is in Lua.
 */
import { type Scope, scriptGuard } from './redis-scope.ts';
import { stamping, streamCommands } from './redis-streams.ts';
import type { Word } from './resp.ts';
import type { RunContext } from './server.ts';

export const offsetMillis = 1e13;

/**
 * Shadows `redis` in a script. The last argument is the virtual time. It is one line, so errors
 * keep their line numbers.
 */
const prelude = (scope: Scope, words: readonly Word[]): string =>
  `
local redis = (function(real, now)
  local units = { EX = 1000, PX = 1, EXAT = 1000, PXAT = 1 }
  local kinds = { EXPIRE = 'EX', PEXPIRE = 'PX', EXPIREAT = 'EXAT', PEXPIREAT = 'PXAT', SETEX = 'EX', PSETEX = 'PX' }
  local queries = { TTL = 'EX', PTTL = 'PX', EXPIRETIME = 'EXAT', PEXPIRETIME = 'PXAT' }
  local function start(kind) return #kind == 2 and now or 0 end
  local function isAbove(least, word) local n = tonumber(word) return n and n % 1 == 0 and n > least end
  local function deadline(kind, word)
    local time = start(kind) + word * units[kind]
    return string.format('%.0f', time > now and time + ${offsetMillis} or 1)
  end
  ${/x(add|claim|autoclaim|pending)/i.test(words.join()) ? streamCommands : 'local streams = {}'}
  local function translated(call) return function(...)
    local words = { ... }
    local name = string.upper(words[1])
    ${scriptGuard(scope)}
    if streams[name] and #words > 4 then return streams[name](call, words) end
    if name == 'TIME' then return { tostring(math.floor(now / 1000)), tostring(now % 1000 * 1000) } end
    if queries[name] and #words == 2 then
      local time, kind = call('PEXPIRETIME', words[2]), queries[name]
      if time < 0 then return time end
      return math.max(0, math.floor((time - ${offsetMillis} - start(kind)) / units[kind] + 0.5))
    elseif name == 'SETEX' or name == 'PSETEX' then
      if #words == 4 and isAbove(0, words[3]) then words = { 'SET', words[2], words[4], 'PXAT', deadline(kinds[name], words[3]) } end
    elseif kinds[name] and isAbove(-math.huge, words[3]) then
      words[1], words[3] = 'PEXPIREAT', deadline(kinds[name], words[3])
    elseif name == 'SET' or name == 'GETEX' then
      for at = name == 'SET' and 4 or 3, #words - 1 do
        local kind = string.upper(words[at])
        if units[kind] and isAbove(0, words[at + 1]) then words[at], words[at + 1] = 'PXAT', deadline(kind, words[at + 1]) end
      end
    end
    return call(unpack(words))
  end end
  return setmetatable({ call = translated(real.call), pcall = translated(real.pcall) }, { __index = real })
end)(redis, tonumber(table.remove(ARGV)));`.replace(/\s+/g, ' ');

/**
 * With their least and most words. The server must itself refuse any other number, since that
 * aborts a MULTI.
 */
const timedCommands: readonly (readonly [RegExp, number, number])[] = [
  [/^TIME$/, 1, 1],
  [/^P?(TTL|EXPIRETIME)$/, 2, 2],
  [/^P?SETEX$/, 4, 4],
  [/^(GETEX|P?EXPIRE(AT)?)$/, 3, Infinity],
  [/^(SET|XADD)$/, 5, Infinity],
  [/^X(CLAIM|AUTOCLAIM|PENDING)$/, 6, Infinity],
];

/** The command on the virtual clock, or `undefined` if it does not depend on time. */
export function timed(
  name: string,
  words: readonly Word[],
  run: RunContext & Scope,
): readonly Word[] | undefined {
  const now = run.clock.now();
  if (/^EVAL(_RO)?$/.test(name))
    return [
      name,
      String(words[1]).replace(/^(#!.*\n)?/, (first) => first + prelude(run, words)),
      ...words.slice(2),
      now,
    ];
  const isTimed = timedCommands.some(
    ([names, least, most]) => names.test(name) && words.length >= least && words.length <= most,
  );
  return isTimed
    ? ['EVAL', `${prelude(run, words)} return redis.pcall(unpack(ARGV))`, 0, ...words, now]
    : undefined;
}

const expiry = `
local real, now, result = redis, tonumber(ARGV[1]), { 0, '' }
${stamping}
for at = 2, #ARGV do
  redis.pcall('SELECT', ARGV[at])
  for _, key in ipairs(redis.call('KEYS', '*')) do
    local time = redis.call('PEXPIRETIME', key) - ${offsetMillis}
    if time > now and (result[1] == 0 or time < result[1]) then result[1], result[2] = time, key end
    if time > 0 and time <= now then table.insert(result, { ARGV[at], key }) end
    if redis.call('TYPE', key).ok == 'stream' then stampDeliveries(key) end
  end
end
return result`;

/**
 * Dates new deliveries, and answers with the next deadline or 0, its key, and then the database and
 * name of each key that is due. Keys with a real deadline stay.
 */
export function findDue(now: number, databases: Iterable<string>): readonly Word[] {
  return ['EVAL', expiry, 0, now, ...databases];
}

/** The position and the unit of a blocking command's timeout. */
export function timeoutOf(
  name: string,
  words: readonly Word[],
): readonly [at: number, millis: number] | undefined {
  if (/^B[LZ]MPOP$/.test(name)) return [1, 1000];
  if (/^B([LR]POP|RPOPLPUSH|LMOVE|ZPOPM(IN|AX))$/.test(name)) return [words.length - 1, 1000];
  if (!name.startsWith('XREAD')) return undefined;
  const first = name === 'XREAD' ? 1 : 4;
  const at = words.findIndex(
    (word, index) => index >= first && /^(block|streams)$/i.test(String(word)),
  );
  return /^block$/i.test(String(words[at])) ? [at + 1, 1] : undefined;
}
