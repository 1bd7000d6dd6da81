/**
 * Is this a model? Node reads TypeScript without looking at its types, and so a field that is missing would only be noticed
 * somewhere in the harness. Types say what the fields mean: harness/conformance/model.ts.
 */
import { storedNames } from '../../harness/conformance/define-model.ts';
import { faultKinds } from '../../harness/simulation/fault.ts';

type Shape = 'text' | 'list' | 'function' | 'number' | { readonly [field: string]: Shape };

const protocol = { name: 'text', nodes: 'list', clients: 'list', program: 'function' } as const;

const scope = {
  config: 'text',
  protocol,
  options: {},
  outside: 'function',
  faults: 'list',
  crashesMax: 'number',
} as const;

const mapping = { module: 'text', abstraction: 'function', actions: {} } as const;

/** The shape of the items of each list. */
const itemShapes = {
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
  configs: 'list',
  mapping,
  'mappings?': 'list',
  'invariants?': 'list',
  'stepProperties?': 'list',
  'lesson?': { 'picture?': 'function', 'charts?': 'list' },
  'compaction?': { normalise: 'function', why: 'text' },
  'fairness?': { 'waived?': {} },
  replay: {
    ...scope,
    histories: 'number',
    eventsMax: 'number',
    'settleEventsMax?': 'number',
    'settings?': { draw: 'function', scope: 'function', 'histories?': 'number' },
    'survives?': 'list',
  },
  refine: { ...scope, worldsMax: 'number' },
  'run?': {
    'protocol?': 'function',
    'outside?': 'function',
    'operator?': 'function',
    'doing?': 'function',
  },
  evidence: { operations: 'number', bitten: {} },
  mutants: 'list',
  'mutationScore?': 'text',
} as const;

/** What is wrong, as the end of a sentence that begins with the file; undefined if nothing is. */
export function modelProblem(model: unknown): string | undefined {
  if (model === undefined) return 'exports no `model`';
  const problem = problemOf(model, modelShape, 'model');
  if (problem !== undefined) return problem;
  const { replay, refine } = model as Readonly<Record<string, Readonly<Fields>>>;
  for (const [name, { faults }] of Object.entries({ replay, refine }) as [string, Fields][]) {
    const unknown = (faults as readonly unknown[]).find((each) => !isFault(each));
    if (unknown !== undefined) {
      const known = faultKinds.join(', ');
      return `has ${JSON.stringify(unknown)} in model.${name}.faults; the faults are ${known}`;
    }
  }
  for (const [list, shape] of Object.entries(itemShapes)) {
    for (const [index, item] of Object.entries((model as Fields)[list] ?? [])) {
      const wrong = problemOf(item, shape, `model.${list}[${index}]`);
      if (wrong !== undefined) return wrong;
    }
  }
  const isFlat = (replay?.survives as unknown[] | undefined)?.some((set) => !Array.isArray(set));
  return isFlat ? 'has a model.replay.survives that is not a list of lists of nodes' : undefined;
}

/** Messages name a field as the manual does. */
const currentNames = new Map([...storedNames].map(([current, stored]) => [stored, current]));

type Fields = Record<string, unknown>;

function isFault(value: unknown): boolean {
  return (faultKinds as readonly unknown[]).includes(value);
}

function problemOf(value: unknown, shape: Shape, path: string): string | undefined {
  if (typeof shape !== 'string') {
    if (typeof value !== 'object' || value === null) return lacks(path, value, 'an object');
    for (const [name, inner] of Object.entries(shape)) {
      const field = name.replace('?', '');
      const given = (value as Fields)[field];
      const written = currentNames.get(field) ?? field;
      if (written !== field && written in value)
        return `has ${path}.${written}, which needs defineModel({ ... }) around the model`;
      if (given === undefined && field !== name) continue;
      const problem = problemOf(given, inner, `${path}.${written}`);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }
  if (shape === 'list') return Array.isArray(value) ? undefined : lacks(path, value, 'a list');
  const type = shape === 'text' ? 'string' : shape;
  const article = shape === 'number' || shape === 'function' ? `a ${shape}` : 'a text';
  return typeof value === type ? undefined : lacks(path, value, article);
}

function lacks(path: string, value: unknown, wanted: string): string {
  return value === undefined
    ? `has no ${path}; it must be ${wanted}`
    : `has a ${path} that is not ${wanted}`;
}
