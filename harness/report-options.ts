/** The access to a project's files that a failure report needs. */
import type { ReportOptions } from './conformance/explain/failure.ts';
import { locateConfig, textOf } from './files.ts';
import { callRecorder } from './function-calls.ts';
import { checkLoaded, type ProjectPaths, sourcesOf } from './project-paths.ts';

/**
 * Call `loadFor` first, which loads the grammar. If the model is a mutant, `patched` has the texts
 * of its changed files.
 */
export function reportOptionsOf(
  project: ProjectPaths,
  patched?: ReadonlyMap<string, string>,
): Pick<ReportOptions, 'sources' | 'callsIn' | 'check'> {
  return {
    sources: () => sourcesOf(project),
    callsIn: callRecorder(project, patched),
    check(config, statesMax) {
      const isThere = textOf(locateConfig(`${project.specs}/${config}`)) !== undefined;
      return isThere ? checkLoaded(project, config, { statesMax, explains: false }) : undefined;
    },
  };
}
