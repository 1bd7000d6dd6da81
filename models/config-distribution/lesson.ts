/** The picture of the fleet: the version at the control plane, in each store and at each proxy. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Config } from '../../impl/config-distribution/config.ts';
import type { ControlPlane } from '../../impl/config-distribution/control-plane.ts';
import type { ProxyState } from '../../impl/config-distribution/proxy.ts';
import type { Store } from '../../impl/config-distribution/store.ts';
import { nodesWith, rowOf, valueText } from '../lib/picture.ts';

const versionCells = (version = 0): readonly Cell[] =>
  version > 0 ? [{ text: `version ${version}`, group: version, tone: 'solid' }] : [];

const configCells = ({ version, entries }: Config): readonly Cell[] => [
  ...versionCells(version),
  ...[...entries].map(([key, value]) => ({ text: `${key}=${valueText(value)}`, group: version })),
];

function picture(world: World): readonly Widget[] {
  const rows = [
    ...nodesWith<ControlPlane>(world, 'published').map((node) =>
      rowOf(node, 'publishes', configCells(node.state.published)),
    ),
    ...nodesWith<Store>(world, 'stored').map((node) =>
      rowOf(node, 'stores', versionCells(node.state.stored?.version)),
    ),
    ...nodesWith<ProxyState>(world, 'applied').map((node) =>
      rowOf(node, 'serves', configCells(node.state.applied)),
    ),
  ];
  return [{ kind: 'queue', title: 'The configuration at each node', rows }];
}

export const lesson: Lesson = { picture };
