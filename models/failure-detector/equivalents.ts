/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */
export const equivalents: Readonly<Record<string, string>> = {
  'detector-program.ts announceLeave: ...members.keys(), ...setting.seeds => ...setting.seeds, ...members.keys()':
    'each goodbye goes to another node, so no receiver can see their order',
  'membership.ts rankOf: indexOf => lastIndexOf': 'each status is in the list once',
  "membership.ts statuses: 'alive' => nothing":
    'a status that is not in the list ranks below all others, as this one does',
  'membership.ts isNewer: claim.incarnation > old.incarnation => claim.incarnation >= old.incarnation':
    'the line before has answered for those that are equal',
  "probe.ts reconnect: ...unknown, ...othersWhere(state, ({ status }) => status === 'dead') => ...othersWhere(state, ({ status }) => status === 'dead'), ...unknown":
    'they are sorted before they are used',
  'gossip.ts gossip: self, ...about => ...about, self': 'it is a set',
  'probe.ts beat: probeNext, reconnect => reconnect, probeNext':
    'the messages go to different nodes, and neither step reads what the other one changes',
  'detector-program.ts answer: (next) => acknowledge(next, message.source, { ...message, node: self, asker: message.sourc...be110d86 => (next) => ping(next, message.node, { asker: message.source, number: message.number }), (ne...5a48681a':
    'the two messages go to different nodes, and any claim may travel with either',
  "heartbeat-detector.ts sendHeartbeats: ...heartbeats, setTimer('heartbeat', setting.intervalTicks) => setTimer('heartbeat', setting.intervalTicks), ...heartbeats":
    'a timer cannot fire before its step has ended',
  'phi-accrual.ts silenceAt: 2 => 3':
    'it changes only the bounds from which the binary search starts',
  'phi-accrual.ts silenceAt: 2 * reached => 2 + reached':
    'it changes only the bounds from which the binary search starts',
  'phi-accrual.ts silenceAt: floor => ceil':
    'either middle lies strictly between the bounds of the binary search',
};
