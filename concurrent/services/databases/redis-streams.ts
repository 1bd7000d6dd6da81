/**
 * Puts the ids and idle times of Redis streams on the virtual clock, in Lua. The server accepts
 * only delivery times in the past, so a pending entry stores its virtual time less five decades. An
 * entry with a real time has just been delivered.
 */

const offsetMillis = 1.5e12;
/** Stored times lie between these two, and real ones above. */
const storedMin = 1e11;
const storedMax = 1.5e12;

/**
 * Functions over `real` and `now`. To claim an entry that has been deleted would drop it, so those
 * keep their times.
 */
const helpers = `
  local function whole(number) return string.format('%.0f', number) end
  local function field(list, name) for at = 1, #list, 2 do if list[at] == name then return list[at + 1] end end return {} end
  local function eachPending(key, visit)
    for _, group in ipairs(field(real.pcall('XINFO', 'STREAM', key, 'FULL', 'COUNT', 0), 'groups')) do
      for _, entry in ipairs(field(group, 'pending')) do
        local time = visit(field(group, 'name'), entry[1], entry[3] > ${storedMax} and now or entry[3] + ${offsetMillis})
        if time and time - ${offsetMillis} ~= entry[3] and #real.call('XRANGE', key, entry[1], entry[1]) > 0 then
          real.call('XCLAIM', key, field(group, 'name'), entry[2], 0, entry[1], 'TIME', whole(time - ${offsetMillis}), 'JUSTID')
        end
      end
    end
  end`;

/** `stampDeliveries(key)` stores the virtual time in new deliveries. */
export const stamping = `${helpers}
  local function stampDeliveries(key) eachPending(key, function(_, _, time) return time end) end`;

/**
 * `streams[name](call, words)` runs a command. For one that asks for a minimum idle time, the
 * entries which have it are made older than all others for the moment, and the command asks for
 * that age.
 */
export const streamCommands = `${helpers}
  local function withIdleTimes(words, at)
    local least, times, ancient = at and tonumber(words[at]), {}, ${offsetMillis} + 1
    eachPending(words[2], function(group, id, time)
      if group ~= words[3] then return end
      times[id] = time
      return least and now - time >= least and ancient or time
    end)
    if least and least > 0 then words[at] = whole(real.call('TIME')[1] * 1000 - ${storedMin}) end
    local result = real.pcall(unpack(words))
    eachPending(words[2], function(_, id, time) return time == ancient and times[id] or time end)
    return result, times
  end
  local streams = {}
  function streams.XCLAIM(call, words)
    local result = withIdleTimes(words, 5)
    return result.err and call(unpack(words)) or result
  end
  streams.XAUTOCLAIM = streams.XCLAIM
  function streams.XPENDING(call, words)
    local result, times = withIdleTimes(words, string.upper(words[4]) == 'IDLE' and 5)
    for _, entry in ipairs(result) do entry[3] = now - times[entry[1]] end
    return result.err and call(unpack(words)) or result
  end
  function streams.XADD(call, words)
    local at, widths = 3, { NOMKSTREAM = 1, MAXLEN = 2, MINID = 2, LIMIT = 2 }
    while widths[string.upper(words[at] or '')] do
      at = at + widths[string.upper(words[at])] + ((words[at + 1] == '~' or words[at + 1] == '=') and 1 or 0)
    end
    if words[at] == '*' then
      words[at] = whole(now) .. '-*'
      local id = real.pcall(unpack(words))
      if type(id) ~= 'table' then return id end
      words[at] = '*'
    end
    return call(unpack(words))
  end`;
