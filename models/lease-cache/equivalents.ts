/** Equivalent automatic mutants, by the keys that `mutants --automatic` prints, each with the reason. */

export const equivalents: Readonly<Record<string, string>> = {
  'cache.ts expire: state.entries.get(key) === undefined => false':
    'every step that ends a lease cancels its timer; the guard only exposes one that does not',
  'cache.ts hit: used ? state : { ...state, entries: withEntry(state.entries, key, { ...entry, used: true }...e4a45bf5 => { ...state, entries: withEntry(state.entries, key, { ...entry, used: true }) }':
    'marking a marked entry gives an equal state',
  'cache.ts grant: 1 => 2': 'tokens are only compared, so gaps between them do not matter',
  'client.ts clientProgram.receive: ...followUp(state, message, setting), ...step.effects => ...step.effects, ...followUp(state, message, setting)':
    'the outcome and the message are independent, and a crash between them is a lost message',
};
