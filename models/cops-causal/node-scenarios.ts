/** Scenarios that drive one shard or one client directly: late and repeated messages, needless work, and the options. */
import { type Effect, type Scenario, scenario } from 'lockstep/model';
import type { Client } from '../../impl/cops-causal/client.ts';
import { emptyContext } from '../../impl/cops-causal/context.ts';
import { type CopsOptions, copsCausal } from '../../impl/cops-causal/cops-causal.ts';
import type { Context, Message, Output, Version, Write } from '../../impl/cops-causal/message.ts';
import type { Shard } from '../../impl/cops-causal/shard.ts';
import { DirectNode, messagesIn } from '../lib/direct-node.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { fixed } from './settings.ts';

const paper = 'Lloyd et al. 2011, section';
const dest = 'east1';
const others = ['east2', 'west1', 'west2'];

/** `east1` stores `photo`. Its own versions are 4, 8, 12 and so on. */
const newShard = () => new DirectNode<Message, Shard>(copsCausal(fixed), dest);
const newClient = () => new DirectNode<Message, Client>(copsCausal(fixed), 'alice');

const writeOf = (key: string, version: Version, context: Partial<Context> = {}): Write => ({
  key,
  version,
  value: `v${version}`,
  context: { ...emptyContext, ...context },
});
const put = (number: number): Message => ({
  type: 'Put',
  source: 'alice',
  dest,
  number,
  key: 'photo',
  value: 'cat',
  context: emptyContext,
});
const replicate = (write: Write): Message => ({ type: 'Replicate', source: 'west1', dest, write });
const poll = (clock: Version): Message => ({ type: 'Poll', source: 'west1', dest, clock });
const progress = (stable: Version, ...sources: readonly string[]): readonly Message[] =>
  sources.map((source) => ({ type: 'Progress', source, dest, stable }));
const check = (source: string, tag: number): Message => ({
  type: 'DepCheck',
  source,
  dest,
  version: 6,
  tag,
});

function described(message: Message): string {
  if (message.type === 'Replicate') return `Replicate ${message.write.version} to ${message.dest}`;
  if (message.type === 'Progress') return `Progress ${message.stable}`;
  if (message.type === 'DepCheck') return `DepCheck ${message.version}`;
  if (message.type === 'DepSatisfied') return `DepSatisfied ${message.tag} to ${message.dest}`;
  return `${message.type} to ${message.dest}`;
}

/** The messages, in alphabetical order. */
const sends = (effects: readonly Effect[]): string =>
  messagesIn<Message>(effects).map(described).sort().join(', ') || 'nothing';
const writes = (effects: readonly Effect[]): string =>
  `${effects.filter(({ kind }) => kind === 'persist').length} written`;

/** The observations of a script, joined as `expect` joins its texts. */
const onShard =
  (script: (shard: ReturnType<typeof newShard>) => readonly unknown[]) => (): string =>
    script(newShard()).join('; ');
const onClient =
  (script: (client: ReturnType<typeof newClient>) => readonly unknown[]) => (): string =>
    script(newClient()).join('; ');

const replication: readonly Scenario[] = [
  scenario('a late copy of an earlier put is not applied again')
    .from('at-least-once delivery')
    .expect(
      onShard((shard) => [1, 2, 1].map((number) => writes(shard.deliver(put(number))))),
      '1 written; 1 written; 0 written',
    ),
  scenario('a shard retransmits only its own writes, to the other data centre, in every period')
    .from(`${paper} 4.3`)
    .expect(
      onShard((shard) => {
        shard.deliver(put(1), replicate(writeOf('photo', 6)));
        shard.restart();
        return [sends(shard.fire('resend')), sends(shard.fire('resend'))];
      }),
      'Replicate 4 to west1; Replicate 4 to west1',
    ),
  scenario('by default a shard retransmits 256 writes to a peer at a time')
    .from('the documentation of the options')
    .expect(
      onShard((shard) => {
        for (let number = 1; number <= 257; number++) shard.deliver(put(number));
        return [messagesIn(shard.fire('resend')).length];
      }),
      '256',
    ),
  scenario('a retransmitted write repeats only the checks that are still open')
    .from(`${paper} 4.3`)
    .expect(
      onShard((shard) => {
        const nearest = [7, 11].map((version) => ({ key: 'comment', version }));
        const copy = replicate(writeOf('photo', 14, { nearest }));
        const first = sends(shard.deliver(copy));
        shard.deliver({ type: 'DepSatisfied', source: 'east2', dest, version: 7, tag: 14 });
        return [first, sends(shard.deliver(copy))];
      }),
      'DepCheck 11, DepCheck 7; DepCheck 11',
    ),
  scenario('all checks that wait for a write are answered, each once')
    .from(`${paper} 4.3`)
    .expect(
      onShard((shard) => {
        shard.deliver(check('bob', 1), check('carol', 1), check('bob', 2), check('bob', 1));
        return [sends(shard.deliver(replicate(writeOf('photo', 6))))];
      }),
      'DepSatisfied 1 to bob, DepSatisfied 1 to carol, DepSatisfied 2 to bob, Replicated to west1',
    ),
];

const collection: readonly Scenario[] = [
  scenario('a shard polls all other shards, but only once it has a write')
    .from(`${paper} 5.1`)
    .expect(
      onShard((shard) => {
        const idle = sends(shard.fire('poll'));
        shard.deliver(put(1));
        return [idle, sends(shard.fire('poll'))];
      }),
      'nothing; Poll to east2, Poll to west1, Poll to west2',
    ),
  scenario('a shard reports as stable all versions below its oldest unacknowledged write')
    .from(`${paper} 5.1`)
    .expect(
      onShard((shard) => {
        shard.deliver(put(1), put(2), { type: 'Replicated', source: 'west1', dest, version: 4 });
        return [sends(shard.deliver(poll(10)))];
      }),
      'Progress 7',
    ),
  scenario('the clock and the checkpoint are written only when they advance')
    .from('a disk write for every poll')
    .expect(
      onShard((shard) =>
        [
          [poll(6)],
          [poll(6)],
          progress(0, ...others),
          progress(6, ...others),
          progress(6, ...others),
        ].map((messages) => writes(shard.deliver(...messages))),
      ),
      '1 written; 0 written; 0 written; 1 written; 0 written',
    ),
  scenario('a late report does not hold the checkpoint back')
    .from('reordered messages')
    .expect(
      onShard((shard) => {
        shard.deliver(poll(10), ...progress(10, 'west1'), ...progress(6, 'west1'));
        shard.deliver(...progress(10, 'east2', 'west2'));
        return [shard.state.store.checkpoint];
      }),
      '10',
    ),
  scenario('collection drops an overwritten write whose version is only one lower')
    .from(`${paper} 5.1`)
    .expect(() => {
      const protocol = copsCausal({ ...fixed, sites: { east: ['east1'], west: ['west1'] } });
      const shard = new DirectNode<Message, Shard>(protocol, dest);
      shard.deliver(put(1), replicate(writeOf('photo', 3)));
      shard.deliver(
        { type: 'Replicated', source: 'west1', dest, version: 2 },
        ...progress(3, 'west1'),
      );
      return `${[...(shard.state.store.versions.get('photo')?.values() ?? [])].map(({ version }) => version)}`;
    }, '3'),
];

const both = { type: 'getTransaction', keys: ['photo', 'comment'] };

function answer(
  client: ReturnType<typeof newClient>,
  round: number,
  write: Write,
  covers = 0,
): string {
  const { number } = client.state;
  const effects = client.deliver({
    type: 'GetReply',
    source: dest,
    dest: 'alice',
    number,
    round,
    write,
    covers,
  });
  const outcome = effects.find((effect) => effect.kind === 'complete')?.outcome;
  if (outcome?.type !== 'ok') return sends(effects);
  return (outcome.output as Output).items.map(({ value }) => value).join(' + ');
}

const clients: readonly Scenario[] = [
  scenario('a get-transaction takes one reply for each key and round')
    .from(`${paper} 4.4`)
    .expect(
      onClient((client) => {
        client.invoke(both);
        return [
          answer(client, 1, writeOf('photo', 4)),
          answer(client, 1, writeOf('photo', 16)),
          answer(client, 1, writeOf('comment', 9, { past: [{ key: 'photo', version: 8 }] })),
          answer(client, 1, writeOf('photo', 16)),
          answer(client, 2, writeOf('photo', 8)),
        ];
      }),
      'nothing; nothing; Get to east1; nothing; v8 + v9',
    ),
  scenario('a context drops the dependencies up to the highest checkpoint among the replies')
    .from(`${paper} 5.1`)
    .expect(
      onClient((client) => {
        client.invoke(both);
        answer(client, 1, writeOf('photo', 4));
        answer(client, 1, writeOf('comment', 9), 6);
        return client.state.context.nearest.map(({ key }) => key);
      }),
      'comment',
    ),
  scenario('a get that is given up has failed, but a put may still happen')
    .from('an operation without an answer')
    .expect(
      onClient((client) =>
        [both, { type: 'put', key: 'photo', value: 'cat' }].map((operation) => {
          client.invoke(operation);
          const effects = client.input({ type: 'give up' });
          return effects.find((effect) => effect.kind === 'complete')?.outcome.type;
        }),
      ),
      'fail; info',
    ),
];

export const nodeScenarios: readonly Scenario[] = [
  ...replication,
  ...collection,
  ...clients,
  refusedOptions<Partial<CopsOptions>>(
    (options) => copsCausal({ ...fixed, ...options }),
    [
      [{ resendMax: 0 }, 'resendMax must be a whole number'],
      [{ pollTicks: 1.5 }, 'pollTicks must be a whole number'],
    ],
    [{ resendMax: 1, pollTicks: Infinity }],
  ),
];
