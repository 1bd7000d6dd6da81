/** Polls the nodes' states, and delivers the inputs that the model's `operator` requests. */
import type { World } from '../../harness/simulation/api.ts';
import type { Cluster } from './cluster.ts';

const millis = 100;

/**
 * Whether every running node has reported its state. Until then, the model's functions may find a
 * state missing.
 */
export function isKnown({ nodes }: World): boolean {
  return [...nodes.values()].every(({ up, state }) => !up || state !== undefined);
}

export interface Monitor {
  stop(): void;
  /** Rejects with what the model throws. */
  readonly failure: Promise<never>;
}

/** `onLook` receives the system state at each poll. */
export function startMonitor(cluster: Cluster, onLook: (world: World) => void = () => {}): Monitor {
  const look = (): void => {
    const world = cluster.world();
    onLook(world);
    cluster.look();
    if (!isKnown(world)) return;
    for (const event of cluster.model.run?.operator?.(world) ?? [])
      if (event.type === 'input') cluster.input(event.node, event.input);
  };
  let fail: (error: unknown) => void = () => {};
  const failure = new Promise<never>((_, reject) => {
    fail = reject;
  });
  // Callers need not await the failure.
  failure.catch(() => {});
  const timer = setInterval(() => {
    try {
      look();
    } catch (error) {
      clearInterval(timer);
      fail(error);
    }
  }, millis);
  return { stop: () => clearInterval(timer), failure };
}
