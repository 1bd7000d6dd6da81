/** The audit of a model, with the access to its files that it needs. */
import { type ReplayOptions, replay } from './conformance/checks/replay.ts';
import type { Model } from './conformance/model/model.ts';
import { hasSpecification } from './conformance/model/no-specification.ts';
import { withImports } from './conformance/mutants/imported-file.ts';
import { createModuleGraph } from './conformance/mutants/module-graph.ts';
import { sumAccounts } from './conformance/result/accounts.ts';
import type { ReplayResult } from './conformance/result/result.ts';
import { Audit } from './conformance/unchecked/audit.ts';
import { moduleHost } from './files.ts';
import type { ProjectPaths } from './project-paths.ts';
import type { Spec } from './tla/spec.ts';

export function auditOf({ model: file, root = '.', load, reloads }: ProjectPaths): Audit {
  if (file === undefined) return new Audit({ texts: () => undefined });
  const host = moduleHost(root, load);
  const graph = createModuleGraph(host);
  const read = (path: string): string | undefined =>
    host.read(path) ?? host.read(`${path}.js`) ?? host.read(`${path}/index.js`);
  let texts: readonly string[] | undefined;
  return new Audit({
    texts: () => (texts ??= [...withImports([file], read).values()]),
    reload: reloads ? async () => (await graph.load(file)).model as Model : undefined,
  });
}

/**
 * Replay, and then the audit's check of restarts. The result names the limits that may be defaults.
 */
export async function auditedReplay(
  model: Model,
  spec: Spec,
  options: ReplayOptions & { readonly audit: Audit },
): Promise<ReplayResult> {
  const { audit } = options;
  const searched = replay(model, spec, options);
  const { seed, accounts } = searched;
  const { eventsMax, crashesMax } = model.replay;
  const failure = searched.failure ? undefined : await audit.checkRestarts();
  const ofRestarts = audit.accounts().filter(({ kind }) => kind === 'modules');
  return {
    ...searched,
    accounts: sumAccounts(accounts, ofRestarts),
    ...(failure && { verdict: 'violation', shortfalls: [], failure: { ...failure, seed } }),
    ...(!hasSpecification(model.replay) && {
      specification: false,
      limits: { eventsMax, crashesMax },
    }),
  };
}
