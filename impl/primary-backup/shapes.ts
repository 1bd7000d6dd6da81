/** The operations and inputs that primary-backup accepts. */
import { operationShape } from '../lib/key-value.ts';
import { list, oneOf, refined, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Assign } from './message.ts';
import { isSpread } from './placement.ts';
import type { Setting } from './setting.ts';

type Zones = ReadonlyMap<NodeId, string> | undefined;

/** Why these servers cannot be the assigned replicas, if they cannot. */
export function assignmentProblem(
  replicas: readonly NodeId[],
  { minInSync = 1 }: Setting,
  zones: Zones,
): string | undefined {
  if (new Set(replicas).size < replicas.length) return 'must not name a replica twice';
  if (replicas.length < minInSync) return `must have at least ${minInSync} replicas (minInSync)`;
  if (zones === undefined) return undefined;
  const used = replicas.map((replica) => zones.get(replica));
  const counts = [...new Set(used)].map((zone) => used.filter((other) => other === zone).length);
  return isSpread(counts) ? undefined : 'must have fewer than half of the replicas in each zone';
}

export function primaryBackupShapes(
  setting: Setting,
  clients: readonly NodeId[],
  zones: Zones,
): Shapes {
  return {
    operations: operationShape,
    inputs: [
      [clients, giveUp],
      [
        [setting.coordinator],
        variants<Assign>({
          assign: {
            replicas: refined(list(oneOf(setting.servers)), (replicas) =>
              assignmentProblem(replicas, setting, zones),
            ),
          },
        }),
      ],
    ],
  } satisfies Shapes;
}
