/**
 * Finds the configuration of a module. Without `--config`: the .cfg of its name, else its CONFIG
 * section, else its only Toolbox model. A remark names any other candidate.
 */
import { basename, dirname } from 'node:path';
import { configBeside } from '../../harness/files.ts';
import { readSpecText, shortPath } from '../repository.ts';
import { configSections, readConfig } from './config-section.ts';
import type { EngineInput } from './engine.ts';
import { launchFileBehind, launchFilesOf, readLaunch } from './launch-file.ts';
import { namedConfig } from './target.ts';
import { checksDeadlock, toolboxModel } from './toolbox-model.ts';

export interface ConfigSource {
  /** Absent if the module has no configuration. */
  readonly input?: EngineInput;
  readonly remarks: readonly string[];
  /** What to add if the search finds a deadlock. */
  readonly onDeadlock?: readonly string[];
}

/** Throws CommandError. */
export function findConfig(spec: string, named: string | undefined): ConfigSource {
  if (named !== undefined) return sourceAt(spec, namedConfig(spec, named));
  const name = basename(spec, '.tla');
  const sections = [...configSections(readSpecText(spec)).keys()];
  const beside = configBeside(spec);
  if (beside !== undefined) {
    const unused = `the section CONFIG ${name} is not used: select it with --config ${shortPath(spec)}`;
    return sourceAt(spec, beside, sections.includes(name) ? [unused] : []);
  }
  if (sections.includes(name)) return sourceAt(spec, spec);
  const remarks = sections.map(
    (other) => `the section CONFIG ${other} is not used: its name is not ${name}`,
  );
  const [model, ...others] = launchFilesOf(spec);
  if (model === undefined) return { remarks };
  if (others.length === 0) return sourceAt(spec, model, remarks);
  const models = [model, ...others].map(shortPath).join(', ');
  return {
    remarks: [...remarks, `there are several Toolbox models; select one with --config: ${models}`],
  };
}

function sourceAt(specPath: string, path: string, remarks: readonly string[] = []): ConfigSource {
  const file = shortPath(path);
  if (path.endsWith('.launch')) {
    // Messages give lines of the generated text, not of the XML.
    const {
      config,
      module,
      remarks: more,
    } = toolboxModel(readLaunch(path), basename(specPath, '.tla'));
    return {
      input: { specPath, config: { text: config, file: `${file} as a .cfg` }, module },
      remarks: [...remarks, ...more],
    };
  }
  const text = readConfig(path);
  return {
    input: { specPath, config: { text, file }, folders: [dirname(path)] },
    remarks,
    onDeadlock: deadlockRemarks(specPath, text),
  };
}

/** The Toolbox passes `-deadlock` to TLC, so the MC.cfg that it generates does not say it. */
function deadlockRemarks(spec: string, config: string): readonly string[] {
  const model = launchFileBehind(spec);
  if (model === undefined || config.includes('CHECK_DEADLOCK') || checksDeadlock(readLaunch(model)))
    return [];
  return [
    `the Toolbox model ${shortPath(model)} does not check for deadlock; --no-deadlock does the same`,
  ];
}
