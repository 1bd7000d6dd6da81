/** The fields of a protocol and of its programs. Both may have further fields of their own. */
import type { Program, Protocol } from '../../../../impl/protocol.ts';
import {
  anyObject,
  applyRule,
  callback,
  flag,
  openSection,
  type Rule,
  required,
  text,
  texts,
} from './rule.ts';

const program = openSection<Program<unknown>>({
  start: required(callback),
  receive: callback,
  timeout: callback,
  synced: callback,
  call: callback,
  compacted: callback,
  repairsFiles: flag,
  input: callback,
});

const fields = openSection<Protocol>({
  name: required(text),
  nodes: required(texts),
  clients: required(texts),
  program: required(callback),
  options: anyObject,
  readsClock: flag,
  storesTimes: flag,
  toleratesOldBackups: flag,
  validateOperation: callback,
  validateInput: callback,
});

/** Variants of a model share their protocols, and so do the settings that are drawn again. */
const valid = new WeakSet<Protocol>();

export const protocol: Rule = {
  ...fields,
  inspect(given: Protocol, path, found) {
    if (valid.has(given)) return;
    fields.inspect?.(given as never, path, found);
    if (found.problems.length > 0) return;
    for (const node of given.nodes) {
      applyRule(program, given.program(node), `${path}.program('${node}')`, found);
      if (found.problems.length > 0) return;
    }
    valid.add(given);
  },
};
