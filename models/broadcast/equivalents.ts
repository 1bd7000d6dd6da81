/** Equivalent automatic mutants, by the names that `mutants --automatic` prints, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  'member.ts indexOf: indexOf => lastIndexOf': 'no two nodes of a group have one name',
  'member.ts answering: ...step.effects, answer => answer, ...step.effects':
    'after a crash in between the message is on the disks of a majority, and is delivered then',
  "delivery.ts deliver: state.setting.order === 'causal' && !covers(state.delivered, past) => !covers(state.delivered, past)":
    'causal order is a FIFO order',
};
