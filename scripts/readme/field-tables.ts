/**
 * The manual's tables of fields, from the doc comments of the types. A comment states a default as
 * `Default: 3.`
 */
import { join } from 'node:path';
import { type JSDoc, Node, Project, type SourceFile, SyntaxKind } from 'ts-morph';
import { readText, root } from '../repository.ts';
import { markdownTable } from './tables.ts';

const model = 'harness/conformance/model';

/**
 * For each section of the page, its files with their declarations. `Moves` stands for all exported
 * constants.
 */
const sections: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'Async code and services': {
    'concurrent/options.ts':
      'Options Env WrapOptions Fault Host HostOptions HostFault DatabaseOptions',
    'concurrent/drive.ts': 'Driver DriveOptions',
  },
  Models: {
    [`${model}/model.ts`]:
      'Model Scope RefineScope RunScope SettingsDefinition FairnessRule MessageChecks ModelFiles',
    'harness/simulation/fault.ts': 'FaultScope',
    [`${model}/mapping.ts`]: 'ByName',
    [`${model}/setup.ts`]: 'NodeChecks ChecksBySetup',
    [`${model}/condition.ts`]: 'Condition ConditionVerdict',
    [`${model}/compaction.ts`]: 'CompactionRule',
    [`${model}/mutant.ts`]: 'Mutant',
    [`${model}/revision.ts`]: 'Revision',
    [`${model}/lesson.ts`]: 'Lesson',
  },
  'Events and scenarios': {
    'harness/simulation/event.ts': 'Event ClockEvent',
    [`${model}/moves.ts`]: 'Moves',
  },
  Time: {
    [`${model}/timed/clock-scope.ts`]: 'ClockScope',
    [`${model}/timed/bound-rule.ts`]: 'BoundRule WithinRule NotBeforeRule',
  },
  Soak: {
    [`${model}/soak-scope.ts`]:
      'SoakScope SoakBounds Growth SoakCheck lastingFaultKinds LastingFault TransientFaults',
    [`${model}/stress-scope.ts`]: 'Stress',
    [`${model}/growth-scope.ts`]: 'GrowthRule',
  },
  'Real systems': {
    'impl/runtime/node-options.ts': 'Configuration',
    'harness/system.ts': 'System Site',
    'harness/consistency/history.ts': 'SequentialObject',
  },
};

const exportedAs: Readonly<Record<string, string>> = { Configuration: 'NodeOptions' };

/** The fields that `Model` requires, but that `defineModel` supplies. */
const supplied = 'configs mapping refine evidence mutants replay.histories replay.eventsMax'.split(
  ' ',
);

export function fieldTables(): string {
  const project = new Project({ useInMemoryFileSystem: true });
  const blocks = Object.entries(sections).flatMap(([title, files]) => [
    `## ${title}`,
    ...Object.entries(files).flatMap(([path, names]) => {
      const file = project.createSourceFile(path, readText(join(root, path)));
      return names
        .split(' ')
        .flatMap((name) => [`### ${exportedAs[name] ?? name}`, ...described(file, name)]);
    }),
  ]);
  return blocks.filter((block) => block !== '').join('\n\n');
}

/** An interface becomes a table. A union or a list is clearer as it is written. */
function described(file: SourceFile, name: string): readonly string[] {
  if (name === 'Moves') return [constantsOf(file)];
  const type = file.getInterface(name);
  if (type === undefined) {
    const other = file.getTypeAlias(name) ?? file.getVariableStatementOrThrow(name);
    return [
      commentOf(other),
      `\`\`\`ts\n${other.getText().replace(/^export |readonly /g, '')}\n\`\`\``,
    ];
  }
  return [
    commentOf(type),
    ...type.getExtends().map((base) => `It also has the fields of \`${base.getText()}\`.`),
    markdownTable(
      ['field', 'type', 'meaning', 'default'],
      rowsOf(type.getMembers(), '', name === 'Model' ? supplied : []),
    ),
  ];
}

function commentOf(node: { getJsDocs(): readonly JSDoc[] }): string {
  return node.getJsDocs().at(-1)?.getDescription().trim() ?? '';
}

/**
 * The fields of an object type that is written in place follow their parent, as in
 * `replay.histories`.
 */
function rowsOf(
  members: readonly Node[],
  prefix: string,
  optional: readonly string[],
): readonly (readonly string[])[] {
  return members.flatMap((member) => {
    if (!Node.isPropertySignature(member) && !Node.isMethodSignature(member)) return [];
    if (member.getJsDocs().some((doc) => doc.getText().includes('@internal'))) return [];
    const name = prefix + member.getName();
    const type = Node.isPropertySignature(member) ? member.getTypeNodeOrThrow() : undefined;
    const nested = (Node.isIntersectionTypeNode(type) ? type.getTypeNodes() : [type]).find(
      Node.isTypeLiteral,
    );
    const text = Node.isMethodSignature(member)
      ? `(${member
          .getParameters()
          .map((each) => each.getText())
          .join(', ')}) => ${member.getReturnTypeNode()?.getText()}`
      : asPlainFunctions(member.getTypeNodeOrThrow());
    const shown = (
      nested === undefined ? text : text.replace(asPlainFunctions(nested), '{ ... }')
    ).replace(/readonly |^\| |\/\/ .*/g, '');
    const comment = commentOf(member);
    const [sentence = '', value = ''] =
      /(?:Default:|;\s+default:)\s+(.*?)\.(?=\s|$)/s.exec(comment) ?? [];
    return [
      [
        `\`${name}${member.hasQuestionToken() || optional.includes(name) ? '?' : ''}\``,
        `\`${shown}\``,
        comment.replace(sentence, sentence.startsWith(';') ? '.' : ''),
        value,
      ],
      ...rowsOf(nested?.getMembers() ?? [], `${name}.`, optional),
    ];
  });
}

function constantsOf(file: SourceFile): string {
  const rows = file
    .getVariableStatements()
    .filter((statement) => statement.hasExportKeyword())
    .flatMap((statement) =>
      statement.getDeclarations().map((constant) => {
        const parameters = constant.getInitializerIfKind(SyntaxKind.ArrowFunction)?.getParameters();
        const list = parameters?.map((each) => each.getText().split(':')[0]).join(', ');
        return [
          `\`${constant.getName()}${list === undefined ? '' : `(${list})`}\``,
          commentOf(statement),
        ];
      }),
    );
  return markdownTable(['move', 'meaning'], rows);
}

/** Writes each `Callback<[...], Result>` as the function type that it stands for. */
function asPlainFunctions(type: Node): string {
  let text = type.getText();
  for (const reference of [type, ...type.getDescendants()].filter(Node.isTypeReference)) {
    if (reference.getTypeName().getText() !== 'Callback') continue;
    const [parameters = '', result = ''] = reference
      .getTypeArguments()
      .map((part) => part.getText());
    const plain = `(${parameters.slice(1, -1)}) => ${result}`;
    const isInUnion = Node.isUnionTypeNode(reference.getParent());
    text = text.replace(reference.getText(), isInUnion ? `(${plain})` : plain);
  }
  return text;
}
