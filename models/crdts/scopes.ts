/**
 * The fixed scopes: a store of all six types, two with a sequence, and one with the five other
 * types.
 */

import type { NodeId, Protocol } from 'lockstep/model';
import { setupOf, withSetup } from 'lockstep/model';
import { crdts } from '../../impl/crdts/crdts.ts';
import type { Options } from '../../impl/crdts/options.ts';
import type { Schema } from '../../impl/crdts/store.ts';

export interface Setting {
  readonly schema: Schema;
  readonly restoresMax: number;
  readonly replicas: readonly NodeId[];
}

/** As `SixTypes` in specs/crdts/MCCrdtCoreCode.tla. */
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

/** As `TextSchema`: the type with the most to go wrong, with crashes and old backups. */
const refinedSetting = {
  schema: { text: 'Rga' },
  restoresMax: 1,
  replicas: ['a', 'b'],
} as const satisfies Setting;

/** As `TextSchema`, on three replicas. */
const threeSetting = {
  ...refinedSetting,
  restoresMax: 0,
  replicas: ['a', 'b', 'c'],
} as const satisfies Setting;

/** As `FiveTypes`. */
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

/** Counting unanswered messages would multiply the worlds of refine. */
const withoutPings = { unansweredMax: Number.POSITIVE_INFINITY };

export function protocolOf(setting: Setting, options: Partial<Options> = withoutPings): Protocol {
  return withSetup(crdts(setting.schema, setting.replicas, options), setting);
}

export const replayed = protocolOf(replayedSetting, {});
export const refined = protocolOf(refinedSetting);
export const refinedThree = protocolOf(threeSetting);
export const refinedTypes = protocolOf(typesSetting);

export const settingOf = setupOf<Setting>;
