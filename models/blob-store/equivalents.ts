/** Automatic mutants that are not bugs, by the keys of `mutants --automatic`, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  'blob-index.ts list: after > prefix => (after >= prefix)':
    'if the two are equal, either may be taken',
  "manager.ts managerMachine.isRead: 'get', 'list' => 'list', 'get'": 'the list is only searched',
  "replica.ts compacted: ...stored, { type: 'fence', extent } => { type: 'fence', extent }, ...stored":
    'a fence and the blocks are restored independently',
  'stream-manager.ts allocate: store.get(`writer ${writer}`) ?? 0 => store.get(`writer ${writer}`)':
    'no extent has either id',
  'upload.ts beginUpload: false => true': '`isResent` is reset before each block is appended',
  'extent-node.ts collectedIn: push => unshift': 'replicas are dropped independently',
  'extent-node.ts receiveRead: 0 => 1': 'the checksum of a reply without bytes is not read',
};
