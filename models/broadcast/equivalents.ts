/** Equivalent automatic mutants, by the names that `mutants --automatic` prints, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  'member.ts indexOf: indexOf => lastIndexOf': 'no two nodes of a group have one name',
  "delivery.ts deliver: state.setting.order === 'causal' && !covers(state.delivered, past) => !covers(state.delivered, past)":
    'causal order is a FIFO order',
  'member.ts emptyMember: 0 => 1 #2':
    'the counter of the random generator may start anywhere: that only selects other random peers, as another seed does',
  'peers.ts nextPeers: ...visited, ...peers => ...peers, ...visited':
    '`visited` is a set: it is volatile, and only tested for membership',
  'peers.ts nextPeers: ...waiting, ...peers => ...peers, ...waiting':
    'the same peers get the same digest in the same step, and the order of sends to different peers is free',
};
