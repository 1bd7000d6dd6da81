/** "What is checked", the part of a protocol's reference that is generated from its model. */
import fc from 'fast-check';
import type { Model, ModelConfig } from '../../harness/conformance/model/model.ts';
import { hasSpecification } from '../../harness/conformance/model/no-specification.ts';
import { orThrown } from '../../harness/conformance/run/step-checker.ts';
import { inVariation } from '../../harness/conformance/run/variation.ts';
import { type Markup, markup } from '../../harness/lib/markup.ts';
import { plural, sentence, slugsOf } from '../player/words.ts';
import { indented } from './indented.ts';

export function checksView(model: Model, word: string): Markup {
  const command = markup`<code>npx lockstep verify ${word}</code>`;
  return indented`
    <p>${command} runs these checks. The larger configurations need <code>--thorough</code>.</p>
    ${tableView(['check', 'what it covers'], methodsOf(model))}\n
    ${namesView('Requirements on the code', requirementsOf(model))}
    ${namesView('Requirements under load', model.soak?.checks ?? [])}
    ${namesView('Scenarios', model.scenarios ?? [])}\n
    ${bugsView(model)}
    ${configsView(model)}`;
}

/** A heading and a list of the distinct names, or undefined if there are no names. */
function namesView(title: string, named: readonly { readonly name: string }[]): Markup | undefined {
  if (named.length === 0) return undefined;
  const names = [...new Set(named.map(({ name }) => name))];
  return markup`<h3>${title}</h3><ul>${names.map((name) => markup`<li>${sentence(name)}</li>`)}</ul>`;
}

function configsView({ configs }: Model): Markup | undefined {
  if (configs.length === 0) return undefined;
  return indented`
    <h3>Configurations</h3>
    <p>Choose one to run the model checker here.</p>
    ${tableView(['configuration', 'expected result'], configs.map(configRow))}`;
}

function bugsView({ mutants }: Model): Markup | false {
  const slugs = slugsOf(mutants.map(({ name }) => name));
  const rows = mutants.map(
    ({ name, source }, i): Row => [
      markup`<a href="#bug=${slugs[i]}">${sentence(name)}</a>`,
      source,
    ],
  );
  return (
    rows.length > 0 &&
    markup`<h3 id="s-planted-bugs">Planted bugs</h3>${tableView(['bug', 'source'], rows)}`
  );
}

/**
 * Some models have a kind of requirement only in their drawn settings. `verify` reports a setting
 * that throws.
 */
function requirementsOf(model: Model): readonly { readonly name: string }[] {
  const { settings } = model.replay;
  let drawn = model;
  orThrown(() => {
    const [setting] = settings ? fc.sample(settings.draw(fc), { seed: 1, numRuns: 1 }) : [];
    drawn = inVariation(model, { setting });
    return undefined;
  });
  return (['invariants', 'stepProperties', 'timed'] as const).flatMap((kind) => [
    ...((model[kind]?.length ? model : drawn)[kind] ?? []),
  ]);
}

type Row = readonly [Markup | string, Markup | string | false | undefined];

function methodsOf(model: Model): readonly Row[] {
  const { configs, replay, refineAlso = [], mappings = [], object, condition, mutants } = model;
  const modules = new Set([model, ...mappings].map(({ mapping }) => mapping.module));
  const isSpecified = hasSpecification(replay);
  const compared = isSpecified
    ? `Each step is compared with ${[...modules].join(', ')}`
    : 'There is no specification';
  const clients = [object && 'linearizability', condition?.name].filter(Boolean).join('; ');
  return [
    [
      'Model checking',
      configs.length > 0 && `The specification, in ${plural(configs.length, 'configuration')}.`,
    ],
    [
      'Random runs',
      `${plural(replay.histories, 'run')} of the code${replay.settings ? ', and further ones with drawn options' : ''}. ${compared}.`,
    ],
    ['Faults in those runs', `${sentence(replay.faults.join(', ') || 'none')}.`],
    ['What clients see', clients && `${sentence(clients)}.`],
    [
      'Refinement',
      hasSpecification(model.refine) &&
        `Every run of the code in ${plural(1 + refineAlso.length, 'small scope')}.`,
    ],
    ['Soak', model.soak && 'Long runs on a clock, under load and faults.'],
    [
      'Mutants',
      mutants.length > 0 &&
        markup`<a href="#s-planted-bugs">${plural(mutants.length, 'planted bug')}</a> that the checks must catch.`,
    ],
  ];
}

function configRow({ file, expect }: ModelConfig): Row {
  return [
    markup`<a href="#check=${encodeURIComponent(file)}">${file}</a>`,
    'violation' in expect
      ? markup`violates <code>${expect.violation}</code>`
      : `holds${expect.distinct ? ` in all ${plural(expect.distinct, 'state')}` : ''}`,
  ];
}

/** Leaves out the rows without a second cell. */
function tableView(heads: readonly string[], rows: readonly Row[]): Markup {
  const headViews = heads.map((head) => markup`<th>${head}</th>`);
  const rowViews = rows.map(
    ([name, text]) => text && markup`<tr><td>${name}</td><td>${text}</td></tr>`,
  );
  return indented`
    <div class="table" tabindex="0">
      <table><thead><tr>${headViews}</tr></thead><tbody>${rowViews}</tbody></table>
    </div>`;
}
