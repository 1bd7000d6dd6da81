/** Automatic mutants that change no behaviour, by the names that `mutants --automatic` prints, each with the reason. */
const noneBeforeCursor =
  'the outbox has no event at or before the cursor (an invariant), so an earlier start finds the same events';
const belowNextRequest =
  "a migrated message is stored whatever its request number, which need only be below the gateway's next one, last + 1";
const timerIsVolatile =
  'only a crash between the two effects could show their order, and a crash loses the timer';

export const equivalents: Readonly<Record<string, string>> = {
  'shop.ts abort: !state.open.has(order) => false':
    'without a transaction, nothing is rolled back and no timer is cancelled',
  'capture.ts nextBatch: 1 => 0': noneBeforeCursor,
  'capture.ts nextBatch: done + 1 => done - 1': noneBeforeCursor,
  'capture.ts nextBatch: number >= horizon => (number > horizon)':
    'the horizon is the number of an open transaction, which no committed event has',
  'push-gateway.ts store: 1 => 2':
    "the gateway's request numbers are never sent and need only increase, as last + 2 does",
  'broker-node.ts migrated: 1 => 0': belowNextRequest,
  'broker-node.ts migrated: index + 1 => index - 1': belowNextRequest,
  'relay.ts sendFirst: message, restartTimer(state) => restartTimer(state), message':
    timerIsVolatile,
  "warehouse.ts ask: request, setTimer('ask', ticksOf(state.setting).again) => setTimer('ask', ticksOf(state.setting).again), request":
    timerIsVolatile,
};
