/** Automatic mutants that are not bugs, by the keys of `mutants --automatic`, each with the reason. */

const symmetric = 'equality is symmetric';

export const equivalents: Readonly<Record<string, string>> = {
  "auth-server.ts login: account?.password ?? '', password => password, account?.password ?? ''":
    symmetric,
  'authenticate.ts verifySignature: expected, signature => signature, expected': symmetric,
  'handles.ts readHandle: mintHandle(settings, use, handle), token => token, mintHandle(settings, use, handle)':
    symmetric,
  'handles.ts readHandle: 4 => 5': 'only four parts are read',
  'client.ts clientProgram.start: indexOf => lastIndexOf': 'each client is listed once',
  'composition.ts instanceFor: 0 => 1': 'the same amount is added to the cost of every instance',
};
