/** All step properties of a cluster, and the one that spans its roles. */
import { type StepProperty, stepProperty } from 'lockstep/model';
import type { FrontEnd } from '../../impl/blob-store/front-end-state.ts';
import type { ReplicaRecord } from '../../impl/blob-store/replica.ts';
import { type Cluster, fixed, isExtentNode, isFrontEnd } from './cluster.ts';
import { custodianProperties } from './custodian-properties.ts';
import { frontEndProperties } from './front-end-properties.ts';
import { managerProperties } from './manager-properties.ts';
import { nodeProperties } from './node-properties.ts';

function durability({ copies }: Cluster): StepProperty {
  return stepProperty<FrontEnd>(
    'a block that an upload counts as written has a durable record on `copies` nodes, unless it was collected',
    ({ node, before, after }) =>
      isFrontEnd(node) &&
      (after.upload?.written.length ?? 0) > (before.upload?.written.length ?? 0),
    ({ after, world }) => {
      const { extent, checksum } = after.upload?.written.at(-1) ?? {};
      const records = [...world.nodes]
        .filter(([name]) => isExtentNode(name))
        .map(([, node]) =>
          (node.records as readonly ReplicaRecord[]).filter((record) => record.extent === extent),
        );
      const holders = records.filter((own) =>
        own.some((record) => record.type === 'block' && record.checksum === checksum),
      );
      return holders.length >= copies || records.flat().some(({ type }) => type === 'drop');
    },
  );
}

export function propertiesFor(cluster: Cluster): readonly StepProperty[] {
  return [
    durability(cluster),
    ...nodeProperties,
    ...frontEndProperties(cluster),
    ...managerProperties(cluster),
    ...custodianProperties(cluster),
  ];
}

/** For the fixed scope. The reduced scopes of refinement have other sizes, and lose replies on purpose. */
export const stepProperties: readonly StepProperty[] = propertiesFor(fixed).map((property) => ({
  ...property,
  appliesTo: (step) => !('isReduced' in step.world.protocol) && property.appliesTo(step),
}));
