/** Automatic mutants that change no behaviour in a valid setting, by the names that `mutants --automatic` prints. */

const noOrder = 'the order of the nodes has no meaning';
const goodSettings =
  'only valid settings are generated; test/protocols/rate-limiter/rate-limiter.test.ts has invalid ones';
const smallWorlds = 'the bound on reports only makes the scopes of refine finite';

export const equivalents: Readonly<Record<string, string>> = {
  'limiter.ts report: setting.reportsMax ?? number => number': smallWorlds,
  'limiter.ts report: state.open !== undefined || number > (setting.reportsMax ?? number) => state.open !== undefined':
    smallWorlds,
  'rate-limiter.ts checkSetting: setting => nothing': goodSettings,
  'rate-limiter.ts checkSetting: setting, setting.rate => setting.rate, setting': goodSettings,
  'rate-limiter.ts checkSetting: setting.rate => nothing': goodSettings,
  'rate-limiter.ts rateLimiter: ...limiters.map((limiter) => [limiter, limiterProgram(setting)] as const), ...locals.map((...b48c7a4d => ...locals.map(([limiter, by]) => [limiter, localProgram(by, setting)] as const), ...limite...5ed9adb5':
    noOrder,
  'rate-limiter.ts rateLimiter: [store, storeProgram(setting)], ...limiters.map((limiter) => [limiter, limiterProgram(sett...bcc70a18 => ...limiters.map((limiter) => [limiter, limiterProgram(setting)] as const), [store, storePr...738df9be':
    noOrder,
  'rate-limiter.ts rateLimiter: checkSetting(setting); => ;': goodSettings,
  'sliding-window.ts unused: 0 => 1': 'both counters are 0, so the window does not matter',
};
