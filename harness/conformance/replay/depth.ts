/**
 * Statistics of the checks beside the main mapping: node properties, further mappings, settings,
 * nodes that stay down, and fairness.
 */

import type { Finding } from '../mapping/finding.ts';
import type { Model } from '../model/model.ts';
import type { Depth } from '../result/depth.ts';
import { declared } from '../run/declared.ts';
import { checkDuplicate, checkRetries, hasStrictMessageChecks } from '../run/message-checks.ts';
import { changedOptions } from '../run/other-options.ts';
import type { Run } from '../run/run.ts';

/** The most values that are listed for one field of the settings. */
const valuesMax = 20;
/** The number of runs that are checked for warnings. The check runs handlers again. */
const warnedRunsMax = 40;

export class DepthMeter {
  readonly #model: Model;
  /** How often each invariant and step property has applied. */
  readonly #properties = new Map<string, number>();
  /** For a model with further mappings: the steps that each module has explained by actions. */
  readonly #modules = new Map<string, number>();
  readonly #settings: unknown[] = [];
  /** The options that some restart has changed. */
  readonly #changedOptions = new Set<string>();
  #restartHistories = 0;
  #hasKeptNodesDown = false;
  #variedHistories = 0;
  #historiesWithNodesDown = 0;
  #historiesAtRest = 0;
  #runsToWarn: number;
  /** The first warning of each class, about messages. */
  readonly #messageWarnings = new Map<string, string>();

  constructor(model: Model, { warns }: { readonly warns: boolean }) {
    const { invariants = [], stepProperties = [], mappings = [] } = model;
    this.#model = model;
    this.#runsToWarn = warns ? warnedRunsMax : 0;
    for (const { name } of [...invariants, ...stepProperties]) this.#properties.set(name, 0);
    if (mappings.length > 0)
      for (const name of declared.specification(model)) this.#modules.set(name, 0);
  }

  /** `model` is the one that the run was played with, in its variation. */
  add(run: Run, model: Model): void {
    const { invariants = [], stepProperties = [] } = model;
    for (const property of [...invariants, ...stepProperties])
      addTo(this.#properties, property.name, run.applied?.get(property) ?? 0);
    const explained = [run.explained, ...(run.further ?? []).map((checker) => checker.explained)];
    for (const [index, name] of [...this.#modules.keys()].entries())
      addTo(this.#modules, name, explained[index]?.filter(({ kind }) => kind === 'actions').length);
    if (run.isFairnessChecked === true) this.#historiesAtRest += 1;
    this.#addWarnings(run, model);
    this.#addVariation(run, model);
  }

  #addVariation(run: Run, { replay }: Model): void {
    const { variation, protocol, options } = replay;
    if (variation === undefined) return;
    this.#variedHistories += 1;
    if (variation.setting !== undefined) this.#settings.push(variation.setting);
    if (variation.down?.some((node) => run.world.nodes.get(node)?.up === false))
      this.#historiesWithNodesDown += 1;
    if (variation.down !== undefined) this.#hasKeptNodesDown = true;
    if (options.restarted === undefined) return;
    this.#restartHistories += 1;
    for (const name of changedOptions(protocol, options.restarted)) this.#changedOptions.add(name);
  }

  /** Makes the checks that the model has not opted into. Their findings are only warnings. */
  #addWarnings({ found, steps, rest }: Run, model: Model): void {
    if (found !== undefined || this.#runsToWarn-- <= 0) return;
    if (hasStrictMessageChecks(model)) return;
    for (const step of steps) keepFirst(this.#messageWarnings, checkDuplicate(model, step, true));
    keepFirst(this.#messageWarnings, rest && checkRetries(model, steps, rest));
  }

  total(): Depth {
    const { replay, fairness } = this.#model;
    const survives = this.#hasKeptNodesDown || (replay.survives ?? []).length > 0;
    return {
      ...(this.#properties.size > 0 ? { properties: Object.fromEntries(this.#properties) } : {}),
      ...(this.#modules.size > 0 ? { modules: Object.fromEntries(this.#modules) } : {}),
      ...(this.#variedHistories > 0 ? { varied: this.#variedHistories } : {}),
      ...(replay.settings === undefined ? {} : { settings: settingsOf(this.#settings) }),
      ...(this.#restartHistories > 0
        ? {
            restarts: {
              histories: this.#restartHistories,
              options: [...this.#changedOptions].sort(),
            },
          }
        : {}),
      ...(survives ? { survived: this.#historiesWithNodesDown } : {}),
      ...(fairness !== undefined ? { atRest: this.#historiesAtRest } : {}),
      ...(this.#messageWarnings.size > 0
        ? { messageWarnings: [...this.#messageWarnings.values()] }
        : {}),
    };
  }
}

function keepFirst(warnings: Map<string, string>, finding: Finding | undefined): void {
  if (finding === undefined || warnings.has(finding.class)) return;
  if (finding.kind === 'settled') warnings.set(finding.class, finding.message);
  if (finding.kind === 'property') warnings.set(finding.class, finding.summary);
}

function addTo(counts: Map<string, number>, name: string, count = 0): void {
  counts.set(name, (counts.get(name) ?? 0) + count);
}

function settingsOf(settings: readonly unknown[]): NonNullable<Depth['settings']> {
  const fields = new Map<string, Set<string>>();
  for (const setting of settings) {
    const isRecord = typeof setting === 'object' && setting !== null && !Array.isArray(setting);
    for (const [name, value] of Object.entries(isRecord ? setting : { setting }))
      fields.set(name, (fields.get(name) ?? new Set<string>()).add(JSON.stringify(value)));
  }
  const listed = (texts: ReadonlySet<string>): readonly unknown[] =>
    [...texts]
      .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
      .slice(0, valuesMax)
      .map((text) => JSON.parse(text));
  return {
    histories: settings.length,
    distinct: new Set(settings.map((setting) => JSON.stringify(setting))).size,
    values: Object.fromEntries([...fields].map(([name, texts]) => [name, listed(texts)])),
  };
}

/**
 * The lines of a terminal report. With `details`, also the counts of properties and the values of
 * settings.
 */
export function depthLines(depth: Depth = {}, details = false): readonly string[] {
  const { properties, modules, settings, restarts, survived, atRest } = depth;
  const counts = (countsByName: Readonly<Record<string, number>>) =>
    Object.entries(countsByName).map(([name, count]) => `${name}: ${count.toLocaleString('en')}`);
  const detail = (lines: readonly string[]) => (details ? lines.map((line) => `  ${line}`) : []);
  const lines: string[] = [];
  if (modules !== undefined) lines.push(`steps by module: ${counts(modules).join(', ')}`);
  if (properties !== undefined)
    lines.push(`node properties: ${Object.keys(properties).length}`, ...detail(counts(properties)));
  if (settings !== undefined) {
    const values = Object.entries(settings.values).map(
      ([name, all]) => `${name}: ${all.map((value) => JSON.stringify(value)).join(' ')}`,
    );
    const title = `settings: ${settings.distinct} distinct in ${settings.histories} histories`;
    lines.push(title, ...detail(values));
  }
  if (restarts !== undefined)
    lines.push(
      `histories that restarted with other options: ${restarts.histories}`,
      ...detail([restarts.options.join(', ')]),
    );
  if (survived !== undefined) lines.push(`histories that settled with nodes down: ${survived}`);
  if (details && atRest !== undefined) lines.push(`histories checked for fairness: ${atRest}`);
  if (depth.messageWarnings !== undefined)
    lines.push(
      ...depth.messageWarnings.map((warning) => `warning: ${warning}`),
      '  `messageChecks` in the model makes this a violation; with `strict: false`, it only waives types',
    );
  return lines;
}
