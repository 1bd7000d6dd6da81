/** Actions that change a computed variable and restore it within one step. */
import { beforeAll, describe, expect, it } from 'vitest';
import { checkRecorded } from '../../../../harness/conformance/checks/replay.ts';
import { mapByName } from '../../../../harness/conformance/model/by-name.ts';
import { defineModel } from '../../../../harness/conformance/model/define-model.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import type { Program } from '../../../../impl/protocol.ts';

beforeAll(() => loadGrammar(grammarFiles));

const moduleWith = (next: string) => String.raw`---- MODULE Lamp ----
CONSTANTS reader, writer
VARIABLES lamp, seen, log
Init == lamp = FALSE /\ seen = FALSE /\ log = 0
Light == lamp' = TRUE /\ UNCHANGED <<seen, log>>
LightBy(n) == lamp' = TRUE /\ UNCHANGED <<seen, log>>
Dim == lamp' = FALSE /\ UNCHANGED <<seen, log>>
Switch(n) == lamp' = ~lamp /\ UNCHANGED <<seen, log>>
Look == lamp /\ seen' = TRUE /\ UNCHANGED <<lamp, log>>
LookAndDim == lamp /\ seen' = TRUE /\ lamp' = FALSE /\ UNCHANGED log
Next == ${next}
====`;

const reader: Program<{ seen: boolean }> = {
  start: () => ({ state: { seen: false }, effects: [] }),
  receive: () => undefined,
  input: () => ({ state: { seen: true }, effects: [] }),
};
const writer: Program<object> = {
  start: () => ({ state: {}, effects: [] }),
  receive: () => undefined,
};
const look: Event = { type: 'input', node: 'reader', input: 'look' };

describe.each([
  ['the default conventions', { variables: { lamp: (): boolean => false, log: () => 0 } }],
  ['a hidden variable', { variables: { lamp: (): boolean => false }, hidden: ['log'] }],
])('with %s, a detour', (_, options) => {
  /** The reader claims to have seen the lamp, which is off before and after its step. */
  function resultWith(next: string) {
    const text = 'INIT Init NEXT Next CONSTANTS reader = reader writer = writer';
    const resolver = memoryResolver({ 'Lamp.tla': moduleWith(next) });
    const spec = loadSpec({ resolver, specPath: 'Lamp.tla', config: { text, file: 'Lamp.cfg' } });
    const program = (node: string) => (node === 'reader' ? reader : writer);
    const protocol = { name: 'lamp', nodes: ['reader', 'writer'], clients: [], program };
    const model = defineModel({
      name: 'lamp',
      replay: { config: 'Lamp.cfg', protocol, workload: () => [look], faults: [] },
      mapping: mapByName(options),
    });
    return checkRecorded(model, spec, [look]);
  }

  it.each([
    String.raw`Light \/ Look \/ Dim`,
    String.raw`Light \/ LookAndDim`,
    String.raw`Look \/ \E n \in {writer} : Switch(n)`,
  ])("is refused if an action may be another node's: %s", (next) => {
    expect(resultWith(next).failure?.kind).toBe('step');
  });

  it.each([
    String.raw`Look \/ \E n \in {reader} : Switch(n)`,
    String.raw`LookAndDim \/ \E n \in {reader} : LightBy(n)`,
  ])("is allowed if every action is the node's own: %s", (next) => {
    expect(resultWith(next)).toEqual({});
  });
});
