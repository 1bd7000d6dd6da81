/** Step properties that depend on the options of the scope or setting in which they are checked. */
import type { NodeStep, StepProperty, World } from 'lockstep/model';
import { cached } from './cached.ts';

/** `propertiesOf` must return the same properties in the same order for every cluster. `example` supplies their names. */
export function byCluster<Cluster extends object>(
  propertiesOf: (cluster: Cluster) => readonly StepProperty[],
  clusterOf: (world: World) => Cluster,
  example: Cluster,
): readonly StepProperty[] {
  const known = cached(propertiesOf);
  return known(example).map(({ name }, index) => {
    const own = ({ world }: NodeStep) => known(clusterOf(world))[index] as StepProperty;
    return {
      name,
      appliesTo: (step) => own(step).appliesTo(step),
      holds: (step) => own(step).holds(step),
    };
  });
}
