/** Checks the shape of a model, because Node runs TypeScript without checking types. */
import { noConfig } from '../../harness/conformance/model/no-specification.ts';
import { faultKinds } from '../../harness/simulation/fault.ts';

type Shape = 'text' | 'list' | 'function' | 'number' | { readonly [field: string]: Shape };

const protocol = { name: 'text', nodes: 'list', clients: 'list', program: 'function' } as const;

const scope = {
  config: 'text',
  protocol,
  options: {},
  workload: 'function',
  faults: 'list',
  crashesMax: 'number',
} as const;

const mapping = { module: 'text', abstraction: 'function', actions: {} } as const;

/** The shape of the items of each list. */
const itemShapes = {
  revisions: { change: 'text', 'timers?': {}, 'variables?': {}, 'setting?': 'function' },
  configs: { file: 'text', expect: {} },
  mappings: { mapping, config: 'text' },
  invariants: { name: 'text', violation: 'function' },
  stepProperties: { name: 'text', appliesTo: 'function', holds: 'function' },
} as const;

/** A name with a question mark may be absent. */
const modelShape = {
  name: 'text',
  'topic?': 'text',
  'book?': 'list',
  'sources?': 'list',
  'revisions?': 'list',
  configs: 'list',
  mapping,
  'mappings?': 'list',
  'invariants?': 'list',
  'stepProperties?': 'list',
  'checks?': 'function',
  'recorded?': { 'states?': {}, 'costs?': {}, 'mutants?': {} },
  'lesson?': { 'picture?': 'function', 'charts?': 'list' },
  'compaction?': { normalise: 'function', why: 'text' },
  'messageChecks?': { 'waivedDuplicates?': {}, 'waivedRetries?': {} },
  'fairness?': { 'waived?': {} },
  replay: {
    ...scope,
    histories: 'number',
    eventsMax: 'number',
    'settleEventsMax?': 'number',
    'settings?': {
      draw: 'function',
      scope: 'function',
      'histories?': 'number',
      'keptOptions?': 'list',
    },
    'survives?': 'list',
    'downMax?': 'number',
    'isRecovering?': 'function',
  },
  refine: { ...scope, worldsMax: 'number' },
  'run?': {
    'protocol?': 'function',
    'workload?': 'function',
    'examples?': 'list',
    'operator?': 'function',
    'status?': 'function',
  },
  evidence: { operations: 'number', effectiveFaults: {} },
  mutants: 'list',
  'mutationScore?': 'text',
} as const;

/** Everything that is wrong, each as the end of a sentence that begins with the file. */
export function modelProblems(model: unknown): readonly string[] {
  if (model === undefined) return ['exports no `model`'];
  const fields = fieldsOf(model);
  const replay = fieldsOf(fields.replay);
  // Without a specification, the scope of refine is a copy of that of replay.
  const { refine: _, ...withoutRefine } = modelShape;
  const isBare = replay.config === noConfig;
  const unknownFaults = (isBare ? ['replay'] : ['replay', 'refine']).flatMap((name) =>
    itemsOf(fieldsOf(fields[name]).faults)
      .filter((each) => !isFault(each))
      .map(
        (unknown) =>
          `has ${JSON.stringify(unknown)} in model.${name}.faults; the faults are ${faultKinds.join(', ')}`,
      ),
  );
  const ofItems = Object.entries(itemShapes).flatMap(([list, shape]) =>
    itemsOf(fields[list]).flatMap((item, at) => problemsOf(item, shape, `model.${list}[${at}]`)),
  );
  const isFlat = itemsOf(replay.survives).some((set) => !Array.isArray(set));
  return [
    ...problemsOf(model, isBare ? withoutRefine : modelShape, 'model'),
    ...unknownFaults,
    ...ofItems,
    ...(isFlat ? ['has a model.replay.survives that is not a list of lists of nodes'] : []),
  ];
}

const fieldsOf = (value: unknown): Fields => Object(value);
const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

type Fields = Record<string, unknown>;

function isFault(value: unknown): boolean {
  return (faultKinds as readonly unknown[]).includes(value);
}

function problemsOf(value: unknown, shape: Shape, path: string): readonly string[] {
  if (typeof shape !== 'string') {
    if (typeof value !== 'object' || value === null) return [lacks(path, value, 'an object')];
    return Object.entries(shape).flatMap(([name, inner]) => {
      const field = name.replace('?', '');
      const given = (value as Fields)[field];
      if (given === undefined && field !== name) return [];
      return problemsOf(given, inner, `${path}.${field}`);
    });
  }
  if (shape === 'list') return Array.isArray(value) ? [] : [lacks(path, value, 'a list')];
  const type = shape === 'text' ? 'string' : shape;
  const article = shape === 'number' || shape === 'function' ? `a ${shape}` : 'a text';
  return typeof value === type ? [] : [lacks(path, value, article)];
}

function lacks(path: string, value: unknown, wanted: string): string {
  return value === undefined
    ? `has no ${path}; it must be ${wanted}`
    : `has a ${path} that is not ${wanted}`;
}
