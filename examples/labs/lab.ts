/** Builds the models of a lab's stages. */
import {
  type CodeModelDefinition,
  defineModel,
  type Envelope,
  type Fault,
  input,
  type Lesson,
  type Model,
  orStutter,
  type Protocol,
  type SpecAction,
  type World,
  withRewrittenEffects,
} from 'lockstep/model';
import { type Message, Node, type Operation } from './node.ts';

type Scope = CodeModelDefinition['replay'];

export const crashes: readonly Fault[] = ['crash', 'crash in the middle of a step'];

export function protocolOf(
  roles: Readonly<Record<string, typeof Node>>,
  clients: readonly string[] = [],
): Protocol {
  const nodes = Object.keys(roles);
  const programs = Object.values(roles).map(Node.programOf);
  return { name: 'lab', nodes, clients, program: (node) => programs[nodes.indexOf(node)]! };
}

function show(value: unknown): string {
  if (Array.isArray(value) || value instanceof Set) return `[${[...value].map(show).join(' ')}]`;
  if (typeof value !== 'object' || value === null) return value === '' ? "''" : String(value);
  return `{${fieldsOf(value instanceof Map ? Object.fromEntries(value) : value).join(' ')}}`;
}

const fieldsOf = (fields: object): readonly string[] =>
  Object.entries(fields).map(([name, value]) => `${name}=${show(value)}`);

/** The picture shows whichever fields the learner's nodes and messages have. */
const lesson: Lesson = {
  picture({ nodes }) {
    const rows = [...nodes].map(([label, { state }]) => {
      const { name: _, operation: __, ...own } = Object(state);
      return { label, cells: fieldsOf(own).map((text) => ({ text })) };
    });
    return [{ kind: 'nodes', title: 'Each node shows its fields.', rows }];
  },
  operationText: ({ type, value }: Operation) =>
    type === 'addAndGet' ? 'add 1' : `${type} ${value ?? ''}`.trim(),
  messageText: ({ type, source: _, dest: __, ...fields }: Envelope) =>
    [type, ...fieldsOf(fields)].join(' '),
};

/** Each stage keeps the faults and the scope of those before it. */
export function codeStages(
  base: CodeModelDefinition,
  additions: readonly Partial<Scope>[],
): readonly Model[] {
  let replay: Scope = { histories: 30, eventsMax: 30, ...base.replay };
  return additions.map(({ faults = [], ...rest }, index) => {
    replay = { ...replay, ...rest, faults: [...replay.faults, ...faults] };
    const operations = replay.protocol.clients.length === 0 ? 0 : 10;
    return defineModel({
      ...base,
      name: `${base.name}-${index + 1}`,
      replay,
      evidence: { operations, effectiveFaults: {} },
      lesson,
    });
  });
}

interface ActionStage<N extends Node> {
  readonly module: string;
  readonly node: string;
  readonly Role: typeof Node & (new () => N);
  /** The messages that the node may receive in this state. */
  readonly messages: (node: N) => readonly object[];
  readonly variables: (node: N) => Readonly<Record<string, unknown>>;
  readonly action: (message: Message) => SpecAction;
}

/** The last stage: one node of the solution receives messages in every order. Only its fields are compared. */
export function actionStage<N extends Node>(stage: ActionStage<N>): Model {
  const { module, node, Role, messages, variables, action } = stage;
  const stateIn = ({ nodes }: World): N => nodes.get(node)?.state as N;
  const scope = {
    config: `${module}.cfg`,
    protocol: withRewrittenEffects(protocolOf({ [node]: Role }), () => []),
    workload: (world: World) => messages(stateIn(world)).map((message) => input(node, message)),
    options: {},
    faults: [],
    crashesMax: 0,
  };
  return defineModel({
    name: module,
    configs: [],
    mapping: {
      module,
      abstraction: (world) => variables(stateIn(world)),
      actions: { input: ({ event }) => orStutter(action(event.input as Message)) },
      strict: true,
    },
    replay: { ...scope, histories: 20, eventsMax: 10 },
    refine: { ...scope, worldsMax: 10_000 },
    evidence: { operations: 0, effectiveFaults: {} },
    mutants: [],
    lesson,
  });
}
