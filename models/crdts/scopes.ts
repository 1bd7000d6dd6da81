/** The sizes of world in which replicas are looked at: a store of all six types, one sequence, and the five others. */
import type { NodeId, World } from 'lockstep/model';
import { crdts } from '../../impl/crdts/crdts.ts';
import type { Schema } from '../../impl/crdts/store.ts';

export interface Setting {
  readonly schema: Schema;
  readonly restoresMax: number;
  readonly replicas: readonly NodeId[];
}

/** As `Six` in specs/crdts/MCCrdtCoreCode.tla. */
const replayedSetting = {
  schema: {
    clicks: 'GCounter',
    stock: 'PnCounter',
    title: 'LwwRegister',
    shape: 'MvRegister',
    labels: 'OrSet',
    text: 'Rga',
  },
  restoresMax: 2,
  replicas: ['a', 'b', 'c'],
} as const satisfies Setting;

export const { schema } = replayedSetting;

/** As `One`: the type with the most to go wrong, with crashes and old backups. */
const refinedSetting = {
  schema: { text: 'Rga' },
  restoresMax: 1,
  replicas: ['a', 'b'],
} as const satisfies Setting;

/** As `Five`. */
const typesSetting = {
  schema: {
    clicks: 'GCounter',
    stock: 'PnCounter',
    title: 'LwwRegister',
    shape: 'MvRegister',
    labels: 'OrSet',
  },
  restoresMax: 0,
  replicas: ['a', 'b'],
} as const satisfies Setting;

const protocolOf = ({ schema, replicas }: Setting) => crdts(schema, replicas);
export const replayed = protocolOf(replayedSetting);
export const refined = protocolOf(refinedSetting);
export const refinedTypes = protocolOf(typesSetting);

/** A world has the list of names that its setting has, the very same one. */
const settings = new Map<readonly NodeId[], Setting>(
  [refinedSetting, typesSetting].map((setting) => [setting.replicas, setting]),
);

export function settingOf({ protocol }: World): Setting {
  return settings.get(protocol.nodes) ?? replayedSetting;
}

/** In one life of a replica, and in all that anybody has seen; as in MCCrdtCoreCodeRefine*.cfg. */
export const refinedBounds = { updatesMax: 1, opsMax: 2 } as const;
