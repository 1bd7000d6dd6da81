/**
 * The baseline that all mutants of a protocol are compared with: the unmutated model, its two
 * specifications and their caches. A mutant replaces only the programs. Mapping, workload and
 * sequential object stay the same.
 */
import type { Protocol } from '../../../../impl/protocol.ts';
import type { Spec } from '../../../tla/spec.ts';
import { refineMapping } from '../../checks/refine.ts';
import {
  bind,
  createSessionCache,
  type Session,
  type SessionCache,
} from '../../mapping/session.ts';
import type { Model, Settings } from '../../model/model.ts';
import { strict } from '../../run/stage.ts';

export interface Baseline {
  readonly model: Model;
  readonly specs: { readonly refine: Spec; readonly replay: Spec };
  readonly caches: { readonly refine: SessionCache; readonly replay: SessionCache };
  /** Sessions of the unmutated code. */
  readonly refine: Session;
  readonly replay: Session;
  /** Installs these programs in the model. Without an argument, restores the model's own. */
  install(protocols?: Protocols): void;
}

export interface Protocols {
  readonly refine: Protocol;
  readonly replay: Protocol;
  /** The protocol of a setting; undefined if the setting keeps that of the replay scope. */
  readonly inSetting?: (setting: unknown) => Protocol | undefined;
  /** The cluster of the soak, if the model has one. */
  readonly inSoak?: ((setting: unknown) => Protocol) | undefined;
}

export function baselineOf(unmutated: Model, specs: Baseline['specs']): Baseline {
  let installed: Protocols | undefined;
  // A model may look up a protocol's options by its identity, so a drawn protocol takes the
  // mutant's fields in place.
  const originals = new Map<Protocol, Protocol>();
  const adopt = (own: Protocol, other: Protocol | undefined): Protocol => {
    if (other === undefined) return own;
    if (!originals.has(own)) originals.set(own, { ...own });
    return Object.assign(own, other);
  };
  const model = withDrawnProtocolsOf(unmutated, () => installed, adopt);
  const caches = {
    refine: createSessionCache(),
    replay: createSessionCache(),
  };
  // Mappings and workloads may compare their protocol by identity, so only its `program` is
  // replaced.
  const own = [model.refine.protocol, model.replay.protocol].map((protocol) => protocol.program);
  const install = (protocols?: Protocols): void => {
    installed = protocols;
    for (const [protocol, original] of originals) Object.assign(protocol, original);
    originals.clear();
    for (const [index, scope] of (['refine', 'replay'] as const).entries()) {
      const program = own[index] as Protocol['program'];
      const other = protocols?.[scope];
      model[scope].protocol.program = other === undefined ? program : (node) => other.program(node);
    }
  };
  return {
    model,
    install,
    specs,
    caches,
    refine: bind(specs.refine, refineMapping(model), model.refine, caches.refine),
    replay: bind(specs.replay, model.mapping, strict(model.replay), caches.replay),
  };
}

/** A copy of the model whose settings and soak run the programs of a mutant, while there is one. */
function withDrawnProtocolsOf(
  model: Model,
  mutant: () => Protocols | undefined,
  adopt: (own: Protocol, other: Protocol | undefined) => Protocol,
): Model {
  const { soak, replay } = model;
  const { settings } = replay;
  const scope: Settings['scope'] = (setting) => {
    const own = settings?.scope(setting) ?? {};
    const other = mutant()?.inSetting?.(setting);
    const protocol = own.protocol === undefined ? other : adopt(own.protocol, other);
    return protocol === undefined ? own : { ...own, protocol };
  };
  return {
    ...model,
    ...(settings && { replay: { ...replay, settings: { ...settings, scope } } }),
    ...(soak && {
      soak: {
        ...soak,
        cluster: (setting) => adopt(soak.cluster(setting), mutant()?.inSoak?.(setting)),
      },
    }),
  };
}

/** A copy of the model for a mutant that has different nodes in the fixed scopes. */
export function withProtocols(model: Model, protocols: Protocols): Model {
  return {
    ...model,
    replay: { ...model.replay, protocol: protocols.replay },
    refine: { ...model.refine, protocol: protocols.refine },
  };
}
