/** The README's ring: where the store places one key, and how evenly it spreads many. */
import { type Cell, type Chart, nodeNames } from 'lockstep/model';
import { ringOf } from '../../impl/consistent-hashing/ring.ts';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import { ownersOf, preferenceOf } from './layout.ts';

const replicationFactor = 3;
const keys = nodeNames('k', 1_000);

const settingFor = ({ nodes = 0, virtualNodes = 0 }) => ({
  replicas: nodeNames('n', nodes),
  replicationFactor,
  virtualNodes,
});

export const ringChart: Chart = {
  name: 'ring',
  unit: 'keys that each node stores, of 1,000',
  parameters: {
    key: { label: 'Key', min: 1, max: 20, step: 1, initial: 1 },
    nodes: { label: 'Nodes', min: 4, max: 6, step: 1, initial: 5 },
    virtualNodes: { label: 'Places of each node', min: 1, max: 16, step: 1, initial: 2 },
  },
  compute(values) {
    const setting = settingFor(values);
    const owners = keys.flatMap((key) => ownersOf(setting, key));
    return Object.fromEntries(
      setting.replicas.map((node) => [node, [owners.filter((each) => each === node).length]]),
    );
  },
  picture(values) {
    const setting = settingFor(values);
    const key = `k${values.key}`;
    const cellOf = (node: string): Cell => ({
      text: node,
      group: setting.replicas.indexOf(node) + 1,
      tone: ownersOf(setting, key).includes(node) ? 'solid' : 'pending',
    });
    const places = ringOf(setting.replicas, setting.virtualNodes);
    return [
      {
        kind: 'ring',
        title: 'The hash ring',
        points: places.map(({ at, node }) => ({ ...cellOf(node), at: at / 2 ** 32 })),
        keys: [{ text: key, at: murmur3(key) / 2 ** 32 }],
      },
      {
        kind: 'queue',
        title: 'Preference list (solid: replicas)',
        rows: [{ label: key, cells: preferenceOf(setting, key).map(cellOf) }],
      },
    ];
  },
};
