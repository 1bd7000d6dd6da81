/**
 * What `verify --details` lists as not checked, and how each kind of check takes an item off the
 * list.
 */
import { describe, expect, it } from 'vitest';
import { defineSettings } from '../../../harness/conformance/model/define-model.ts';
import type { Model } from '../../../harness/conformance/model/model.ts';
import { nodeInvariant } from '../../../harness/conformance/model/node-invariant.ts';
import { stepProperty } from '../../../harness/conformance/model/step-property.ts';
import { within } from '../../../harness/conformance/model/timed/bounds.ts';
import { comparedModules } from '../../../harness/conformance/unchecked/compared-modules.ts';
import { unobservedIn } from '../../../harness/conformance/unchecked/unobserved.ts';
import { loadSpec } from '../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../harness/tla/resolver.ts';
import { type Client, type Server, server, tally } from './tally.ts';
import { clients, tallyMapping, tallyModel } from './tally-model.ts';
import { tallySpec } from './tally-spec.ts';
import { anySpec, input, modelOf, retransmitter, type Sender } from './timed/fixtures.ts';

const spec = tallySpec('replay');

function found(fields: Partial<Model> = {}, scope: Partial<Model['replay']> = {}) {
  const model = tallyModel({ model: fields });
  return unobservedIn({ ...model, replay: { ...model.replay, histories: 6, ...scope } }, spec);
}

const fieldsOf = ({ roles }: ReturnType<typeof found>) =>
  roles.flatMap(({ fields }) => fields.names);
const ofServer = (holds: (state: Server) => boolean) => ({
  invariants: [nodeInvariant<Server>('holds', (_, node) => node === server, holds)],
});

describe('the tally', () => {
  it('has a field and a timer that nothing looks at', () => {
    const result = found();
    expect(fieldsOf(result)).toEqual(['last.*.total']);
    expect(result).toMatchObject({
      messages: { names: [], of: 2 },
      timers: { names: ['retry'], of: 1 },
      fixedNodes: 3,
    });
  });

  it('does not look at a field that its mapping or an invariant only copies', () => {
    const abstraction: typeof tallyMapping.abstraction = (world) => {
      JSON.stringify(
        [...world.nodes.values()].map(({ state }) => [...((state as Server)?.last ?? [])]),
      );
      return tallyMapping.abstraction(world);
    };
    const copies = ofServer((state) => ({ ...state }).total >= 0);
    expect(fieldsOf(found({ mapping: { ...tallyMapping, abstraction }, ...copies }))).toEqual([
      'last.*.total',
    ]);
  });

  it('looks at a field that an invariant reads, and at a timer that a step property selects', () => {
    const reads = ofServer(({ last }) => [...last.values()].every(({ total }) => total > 0));
    expect(fieldsOf(found(reads))).toEqual([]);
    const retries = (timer: string) => ({
      stepProperties: [
        stepProperty<Client>(
          'busy',
          ({ event }) => event.type === 'timer' && event.timer === timer,
          ({ after }) => after.busy,
        ),
      ],
    });
    expect(found(retries('retry')).timers.names).toEqual([]);
    expect(found(retries('other')).timers.names).toEqual(['retry']);
  });

  it('has a fixed option until a setting varies it', () => {
    const limited = (limit: number) =>
      tally(clients, {
        client: (honest) => ({
          start: (...args) => ({ state: { ...honest.start(...args).state, limit }, effects: [] }),
        }),
      });
    const settings = defineSettings({
      draw: (fc) => fc.constantFrom(1, 2),
      scope: (limit) => ({ protocol: limited(limit) }),
    });
    const fixed = (scope: Partial<Model['replay']>) =>
      found({}, { protocol: limited(1), ...scope }).roles.flatMap((role) =>
        Object.entries(role.fixed),
      );
    expect(fixed({})).toEqual([['limit', 1]]);
    expect(fixed({ settings })).toEqual([]);
  });
});

it('a timed property looks at the field that it reads, and at the message that decides it', () => {
  const acknowledged = within<Sender>('acknowledged', {
    pending: ({ unacknowledged }) => unacknowledged,
    ticks: 50,
  });
  const [without, withIt] = [[], [acknowledged]].map((timed) =>
    unobservedIn(modelOf(retransmitter(), [input('a', 'send')], { histories: 3 }, timed), anySpec),
  );
  expect([without, withIt].map((each) => each && [fieldsOf(each), each.messages.names])).toEqual([
    [
      ['next', 'unacknowledged'],
      ['Ack', 'Data'],
    ],
    [['next'], ['Data']],
  ]);
});

it('an instance is compared with the code only if the configuration uses it', () => {
  const module = (name: string, body: string) =>
    `---- MODULE ${name} ----\nVARIABLE x\n${body}\n====`;
  const resolver = memoryResolver({
    'Top.tla': module(
      'Top',
      'P == INSTANCE Part\nA == INSTANCE Abstract\nInit == x = 0\nNext == P!Set\nRefines == A!Spec',
    ),
    'Part.tla': module('Part', "Set == x' = 1"),
    'Abstract.tla': module('Abstract', "Spec == x = 0 /\\ [][x' = 1]_x"),
  });
  const compared = (more: string) => {
    const config = { text: `INIT Init NEXT Next ${more}`, file: 'Top.cfg' };
    return [...comparedModules(loadSpec({ resolver, specPath: 'Top.tla', config }))].sort();
  };
  expect(compared('')).toEqual(['Part', 'Top']);
  expect(compared('PROPERTY Refines')).toEqual(['Abstract', 'Part', 'Top']);
});
