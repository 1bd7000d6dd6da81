/** Automatic mutants that change no behaviour, by the names that `mutants --automatic` prints. */
export const equivalents: Readonly<Record<string, string>> = {
  "client.ts cancelCall: ...step.effects, send({ type: 'Cancel', source, dest, number }) => send({ type: 'Cancel', source, dest, number }), ...step.effects":
    'if the client crashes between the two, the outcome is unknown either way',
  'front.ts timeOut: ...cancelAttempts(state, call), ...step.effects => ...step.effects, ...cancelAttempts(state, call)':
    'a crash between the two is the same as the loss of a message',
  'front.ts planHedge: indexOf => lastIndexOf': 'the servers of a replica group are distinct',
  "front.ts fail: call.isAmbiguous || failure.type === 'unknown' => call.isAmbiguous":
    'only attempts at servers are hedged, and a server never responds with an unknown outcome',
  'front.ts fail: isAmbiguous => nothing':
    'only attempts at servers are hedged, and a server never responds with an unknown outcome',
  'front.ts cancelHedge: plannedHedge === undefined ? [] : [cancelTimer(`hedge ${key}`)] => [cancelTimer(`hedge ${key}`)]':
    'cancelling a timer that is not running has no effect',
};
