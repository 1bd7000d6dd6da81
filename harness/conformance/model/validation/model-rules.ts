/** The fields at the top of a model, and those of its smaller sections. */
import { faultKinds } from '../../../simulation/fault.ts';
import type { CompactionRule } from '../compaction.ts';
import type { Chart, Lesson } from '../lesson.ts';
import type {
  Expectation,
  FairnessRule,
  FurtherMapping,
  MessageChecks,
  Model,
  ModelConfig,
  ModelFiles,
} from '../model.ts';
import type { CodePatch, Mutant } from '../mutant.ts';
import type { Recorded } from '../recorded.ts';
import type { Revision } from '../revision.ts';
import { condition, mapping, nodeChecks, object, scenario } from './requirement-rules.ts';
import {
  anyObject,
  callback,
  either,
  flag,
  listOf,
  number,
  oneOf,
  recordOf,
  required,
  section,
  type Table,
  text,
  texts,
  textsByName,
} from './rule.ts';
import { refine, replay, run } from './scope-rules.ts';
import { soak } from './soak-rules.ts';

const name = required(text);

// The counts may be missing until `check --update` writes them.
const expectation = section<Expectation>({
  verdict: oneOf(['ok']),
  distinct: number,
  generated: number,
  depth: number,
  violation: text,
  states: number,
});

const config = {
  ...section<ModelConfig>({
    file: name,
    expect: required({ ...expectation, wanted: 'an object, unless the model has `recorded`' }),
    thoroughOnly: flag,
    uncounted: flag,
  }),
  wanted: '{ file, expect }; a name alone needs `recorded`',
};

const mutant = section<Mutant>({
  name,
  source: text,
  harm: text,
  code: listOf(
    section<CodePatch>({
      file: name,
      function: name,
      find: required(text),
      replace: required(text),
    }),
  ),
  shownBy: either(text, number),
  demonstration: text,
  spec: section<Required<Mutant>['spec']>({ config: name, killedBy: name }),
});

const revision = section<Revision>({
  change: required(text),
  specification: oneOf(['changed', 'replaced']),
  timers: textsByName,
  variables: textsByName,
  setting: callback,
});

const chart = section<Chart>({
  name,
  column: text,
  unit: text,
  parameters: required(anyObject),
  compute: required(callback),
  picture: callback,
});

export const modelFields: Table<Model> = {
  name,
  files: section<ModelFiles>({ specs: text, sources: texts, libraries: texts }),
  topic: text,
  book: texts,
  sources: texts,
  revisions: listOf(revision),
  recorded: section<Recorded>({ states: anyObject, costs: anyObject, mutants: anyObject }),
  configs: required(listOf(config)),
  mapping: required(mapping),
  mappings: listOf(section<FurtherMapping>({ mapping: required(mapping), config: name })),
  ...nodeChecks,
  checks: callback,
  compaction: section<CompactionRule>({
    normalise: required(callback),
    normaliseEffect: callback,
    why: required(text),
  }),
  fairness: section<FairnessRule>({ waived: textsByName, retransmits: flag }),
  requiredSteps: oneOf(['all', 'fair']),
  messageChecks: section<MessageChecks>({
    strict: flag,
    waivedDuplicates: textsByName,
    waivedRetries: textsByName,
  }),
  replay: required(replay),
  refine: required(refine),
  refineAlso: listOf(refine),
  soak,
  run,
  object,
  condition,
  sometimes: recordOf(callback),
  evidence: required(
    section<Model['evidence']>({
      operations: required(number),
      effectiveFaults: required(recordOf(number, oneOf(faultKinds))),
      untaken: textsByName,
      readOnly: flag,
      fairness: flag,
      branches: number,
    }),
  ),
  scenarios: listOf(scenario),
  mutants: required(listOf(mutant)),
  mutationScore: oneOf(['required', 'reported']),
  equivalents: textsByName,
  lesson: section<Lesson>({
    picture: callback,
    charts: listOf(chart),
    costs: recordOf(callback),
    upperNodes: texts,
    messageText: callback,
    operationText: callback,
    outputText: callback,
    contradicts: callback,
  }),
};
