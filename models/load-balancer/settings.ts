/**
 * The settings that random histories draw. Limits that are constants of the specifications come in
 * a few combinations.
 */
import { defineSettings } from 'lockstep/model';
import { scope } from './scopes.ts';

export const settings = defineSettings({
  keptOptions: ['queueMax'],
  draw: (fc) =>
    fc.record({
      pool: fc.constantFrom(
        { l: 1, b: 2, triesMax: 1, ejectedMax: 1 },
        { l: 1, b: 4, triesMax: 3, ejectedMax: 2 },
        { l: 2, b: 3, triesMax: 2, ejectedMax: 1 },
        { l: 3, b: 2, triesMax: 3, ejectedMax: 2 },
      ),
      health: fc.constantFrom(
        { missesMax: 1, errorsMax: 1, ejectionsMax: 2, coldMax: 2, choices: 2, heavy: ['b2'] },
        { missesMax: 2, errorsMax: 1, ejectionsMax: 1, coldMax: 0, choices: 3, heavy: [] },
        { missesMax: 1, errorsMax: 3, ejectionsMax: 3, coldMax: 1, choices: 1, heavy: [] },
      ),
      queueMax: fc.constantFrom(1, 2, 3),
      checkTicks: fc.constantFrom(31, 44),
      tellTicks: fc.constantFrom(9, 17),
      ticks: fc.constantFrom(
        { work: 3, attempt: 12, client: 40, ejection: 19 },
        { work: 7, attempt: 10, client: 23, ejection: 26 },
      ),
    }),
  scope({ pool: { l, b, ...pool }, health: { heavy, ...health }, ...rest }) {
    const weights = new Map(heavy.map((backend) => [backend, 3]));
    const { protocol, setting } = scope(
      { clients: ['alice', 'alice1', 'carol'], l, b },
      { once: 12, again: 6 },
      { ...pool, ...health, ...rest, weights },
    );
    return {
      protocol,
      survives: [['b2']],
      constants: {
        Balancer: new Set(setting.balancers),
        Backend: new Set(setting.backends),
        MaxTries: pool.triesMax,
        MaxEjected: pool.ejectedMax,
        Heavy: new Set(heavy),
        MissesMax: health.missesMax,
        ErrorsMax: health.errorsMax,
        EjectionsMax: health.ejectionsMax,
        ColdMax: health.coldMax,
        Choices: health.choices,
      },
    };
  },
  histories: 64,
});
