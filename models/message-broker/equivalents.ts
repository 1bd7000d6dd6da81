/** Automatic mutants that change no behaviour, by the names that `mutants --automatic` prints, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  'queue-actions.ts receive: 1 => 2': 'receipts must only increase, by any step',
  'queue.ts indexed: messages: new Map() => nothing':
    'each message is then stored again, under the same number',
};
