/** Automatic mutants that change no behaviour, each with the reason. The keys are those of `mutants --automatic`. */
export const equivalents: Readonly<Record<string, string>> = {
  'perfect-link.ts withNumber: ...early, number => number, ...early':
    'the order of the early numbers is never read',
  'perfect-link.ts call: ...step.effects, complete(outcome) => complete(outcome), ...step.effects':
    'nothing is guaranteed if the sender crashes in between',
  'stubborn-link.ts send: sendMessage(message), ...timer => ...timer, sendMessage(message)':
    'a crash in between loses the timer anyway',
};
