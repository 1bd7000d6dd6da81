/** Automatic mutants that change no behaviour, by the names that `mutants --automatic` prints. */
export const equivalents: Readonly<Record<string, string>> = {
  "client.ts cancelCall: ...step.effects, send({ type: 'Cancel', source, dest, number }) => send({ type: 'Cancel', source, dest, number }), ...step.effects":
    'if the client crashes between the two, the outcome is unknown either way',
  'front.ts timeOut: ...cancelAttempts(state, call), ...step.effects => ...step.effects, ...cancelAttempts(state, call)':
    'a crash between the two is the same as the loss of a message',
};
