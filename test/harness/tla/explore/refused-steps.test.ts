/**
 * Why the specification has no step of an action here, where some of its arguments are known and
 * others are not.
 */
import { beforeAll, expect, test } from 'vitest';
import { grammarFiles } from '../../../../harness/files.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';

const text = `---- MODULE Locks ----
EXTENDS Naturals
VARIABLES owner, waits
Idle(client) == waits[client] = 0
Take(client, lock) ==
  /\\ Idle(client)
  /\\ owner[lock] = 0
  /\\ owner' = [owner EXCEPT ![lock] = client]
  /\\ UNCHANGED waits
Clients == \\E client \\in 1..2 : \\E lock \\in 1..2 : Take(client, lock)
Init == owner = [lock \\in 1..2 |-> 0] /\\ waits = <<3, 0>>
Next == Clients
====`;

beforeAll(() => loadGrammar(grammarFiles));

test('a refused step is explained for the arguments that are given', () => {
  const spec = loadSpec({
    resolver: memoryResolver({ 'Locks.tla': text }),
    specPath: 'Locks.tla',
    config: { text: 'INIT Init\nNEXT Next\n', file: 'Locks.cfg' },
  });
  const [state = []] = spec.initialStates();
  const why = (client: number) =>
    spec.explainInferred('Take', [spec.toValue(client), undefined], state, state);
  expect(why(1)).toMatchObject({ text: 'waits[client] = 0', left: { value: 3 } });
  expect(why(2)).toMatchObject({ text: expect.stringContaining("owner' = ") });
});
