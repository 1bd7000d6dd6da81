/**
 * A strongly consistent blob store in the style of Windows Azure Storage (Calder et al., SOSP 2011,
 * sections 4 and 5).
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import type { RaftOptions } from '../raft/options.ts';
import { embeddedFixed, embeddedOptions } from '../raft/options.ts';
import { replicatedStateMachine } from '../raft/replicated-state-machine.ts';
import { custodianProgram } from './custodian.ts';
import { extentNodeProgram } from './extent-node.ts';
import { frontEndProgram } from './front-end.ts';
import { defaultLimits, type Limits } from './limits.ts';
import { managerMachine } from './manager.ts';
import { blobShapes } from './shapes.ts';

export interface BlobStoreOptions extends Partial<Limits> {
  /** The servers of the manager's Raft group. */
  readonly managers: readonly NodeId[];
  /** The extent nodes of a new store. */
  readonly extentNodes: readonly NodeId[];
  /**
   * Extent nodes that were added later, for example to replace lost ones. Only append to this list.
   * Default: none.
   */
  readonly addedNodes?: readonly NodeId[];
  readonly custodians: readonly NodeId[];
  /** The front ends. */
  readonly clients: readonly NodeId[];
  readonly raft?: Omit<RaftOptions, 'servers' | 'clients'>;
  /**
   * Replicates the manager; default: Raft. Models put one durable server in its place, to search
   * the layers above.
   */
  readonly replicate?: typeof replicatedStateMachine;
}

/** Throws RangeError if the options describe no valid cluster. */
export function blobStore(options: BlobStoreOptions): Protocol {
  const {
    managers,
    extentNodes: firstNodes,
    addedNodes = [],
    custodians,
    clients,
    raft,
    replicate = replicatedStateMachine,
    ...given
  } = options;
  const limits = { ...defaultLimits, ...given };
  checkPositive({ ...limits, 'the number of custodians': custodians.length });
  if (!Number.isFinite(limits.blockBytes)) throw new RangeError('blockBytes must be finite');
  if (limits.copies > firstNodes.length)
    throw new RangeError('there are fewer extent nodes than copies');
  const extentNodes = [...firstNodes, ...addedNodes];
  const config = { ...limits, managers, extentNodes, addedNodes };
  const group = replicate(managerMachine(config), {
    ...raft,
    servers: managers,
    clients: [...clients, ...custodians],
  });
  const programs = new Programs();
  for (const node of managers) programs.set(node, group.program(node));
  for (const node of extentNodes) programs.set(node, extentNodeProgram);
  for (const node of custodians) programs.set(node, custodianProgram(config));
  for (const node of clients) programs.set(node, frontEndProgram(config));
  const checked = validated(
    protocolOf('blob-store', programs, clients),
    blobShapes(limits.blockBytes, custodians),
  );
  return withOptions(
    checked,
    { ...options, ...limits, addedNodes, ...embeddedOptions(raft) },
    {
      fixed: [
        'managers',
        'extentNodes',
        'addedNodes',
        'copies',
        'blockBytes',
        'extentBlocks',
        ...embeddedFixed,
      ],
      changeable: [
        'clients',
        'custodians',
        'raft',
        'replicate',
        'attemptsMax',
        'storageTicks',
        'scanTicks',
        'scanExtents',
        'deadScans',
        'graceScans',
      ],
      growing: ['addedNodes'],
    },
  );
}
