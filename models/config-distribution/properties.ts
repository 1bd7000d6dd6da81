/** What the specifications do not see: the answers to calls, the recipients of messages, and the content of polls. */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Config } from '../../impl/config-distribution/config.ts';
import type { ControlPlane } from '../../impl/config-distribution/control-plane.ts';
import type { Message, Publish, Read } from '../../impl/config-distribution/message.ts';
import type { ProxyState } from '../../impl/config-distribution/proxy.ts';
import type { Store } from '../../impl/config-distribution/store.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { bytesOf, type Cluster, control } from './scopes.ts';

const { sent, received } = messageReaders<Message>();

const operationOf = <Operation>({ event }: NodeStep): Operation =>
  (event as { operation: Operation }).operation;

const destinations = (messages: readonly Message[]) => messages.map(({ dest }) => dest).sort();

function changed({ version, entries }: Config, { changes }: Publish): Config {
  const merged = [...new Map([...entries, ...changes])];
  const present = merged.filter((entry): entry is [string, string] => entry[1] !== null);
  return { version: version + 1, entries: new Map(present) };
}

export const fileBytes = ({ version, entries }: Config): number =>
  8 + bytesOf(JSON.stringify([version, [...entries]]));

/** The soak knows its cluster, and builds a world only on demand. */
type ClusterOf = (step: NodeStep) => Cluster;

function ofControlPlane(clusterOf: ClusterOf): readonly StepProperty[] {
  return [
    stepProperty<ControlPlane>(
      'a publication makes exactly its changes, and fails only if the snapshot would be too large',
      ({ event, node }) => event.type === 'call' && node === control,
      (step) => {
        const expected = changed(step.before.published, operationOf(step));
        if (fileBytes(expected) > clusterOf(step).snapshotBytes)
          return outcomeIn(step)?.type === 'fail' && sameData(step.after, step.before);
        const outcome = { type: 'ok', output: expected.version };
        return sameData([outcomeIn(step), step.after.published], [outcome, expected]);
      },
    ),
    stepProperty<ControlPlane>(
      'a new version is pushed to every proxy with deltas, and to none without',
      (step) => step.node === control && outcomeIn(step)?.type === 'ok',
      (step) => {
        const { mode, proxies } = clusterOf(step);
        return sameData(destinations(sent(step, 'Delta')), mode === 'deltas' ? proxies : []);
      },
    ),
    stepProperty<ControlPlane>(
      'a version is durable before it is pushed or acknowledged',
      (step) => step.node === control && outcomeIn(step)?.type === 'ok',
      ({ effects }) => effects[0]?.kind === 'persist',
    ),
  ];
}

export function stepPropertiesOf(clusterOf: ClusterOf): readonly StepProperty[] {
  return [
    ...ofControlPlane(clusterOf),
    stepProperty<ProxyState>(
      'a proxy takes the delta of its next version, even after a rejected one',
      (step) => received(step, 'Delta') !== undefined,
      (step) => {
        const isNext = received(step, 'Delta')?.version === step.before.seen.version + 1;
        return step.after.seen.version === step.before.seen.version + Number(isNext);
      },
    ),
    stepProperty<ProxyState>(
      'a poll is one request, which is conditional only with deltas',
      ({ event, node }) => event.type === 'timer' && node !== control,
      (step) => {
        const expected = clusterOf(step).mode === 'deltas' ? step.before.seen.version : 0;
        const conditions = sent(step, 'Get').map(({ ifNoneMatch }) => ifNoneMatch);
        return sameData(conditions, [expected]);
      },
    ),
    stepProperty<Store>(
      'a store answers once, unless it is empty or the proxy has its version',
      (step) => received(step, 'Get') !== undefined,
      (step) => {
        const silent = [undefined, received(step, 'Get')?.ifNoneMatch];
        const answers = silent.includes(step.before.stored?.version) ? 0 : 1;
        return sent(step, 'Snapshot').length === answers;
      },
    ),
    stepProperty<Store | ProxyState>(
      'a node writes to its disk only when its state changes',
      ({ event, effects }) => event.type === 'deliver' && effects[0]?.kind === 'persist',
      ({ before, after }) => !sameData(before, after),
    ),
    stepProperty<ProxyState>(
      'a read is answered at once from the applied version, if there is one',
      ({ event, node }) => event.type === 'call' && node !== control,
      (step) => {
        const { version, entries } = step.before.applied;
        if (version === 0) return outcomeIn(step)?.type === 'fail';
        const values = operationOf<Read>(step).keys.map((key) => entries.get(key) ?? null);
        return sameData(outcomeIn(step), { type: 'ok', output: { version, values } });
      },
    ),
  ];
}
