/**
 * The community module CSV. As in its Java implementation, fields are not quoted or unquoted, every
 * field that is read is a string, writing appends, and a missing file has no records.
 */
import { OperatorError } from '../diagnostic.ts';
import { asFunction } from '../values/functions.ts';
import { makeRecord, makeTuple, str } from '../values/make.ts';
import { show } from '../values/print.ts';
import { argumentAt, imagesOf, type Value } from '../values/value.ts';
import { readIfPresent, writeText } from './file-access.ts';
import { host, type WriteMode } from './host.ts';
import { asText, type NativeModule, ternary, unary, wrongArgument } from './native.ts';
import { sequenceItems } from './sequences.ts';

const appending: WriteMode = { create: 'ifMissing', existing: 'append' };

function linesOf(text: string): string[] {
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  return lines;
}

/**
 * Characters, escapes and plain classes, with one `+` at the end: these mean the same in Java and
 * cannot backtrack far.
 */
const portablePattern = /^(?:[^\\^$.|?*+()[\]{}]|\\[^\w]|\\[st]|\[[^\\^&[\]-]+\])+\+?$/;

/** The delimiter is a regular expression of Java. */
function splitter(delimiter: string): RegExp {
  if (!portablePattern.test(delimiter)) {
    throw new OperatorError(
      `CSVRead does not support the delimiter ${show(str(delimiter))}: it is a regular expression, and only characters, escapes such as "\\\\|", classes such as "[,;]" and a final + are supported`,
    );
  }
  return new RegExp(
    delimiter.replace(/\\./gs, (escaped) => (escaped === '\\s' ? '[ \\t\\v\\f]' : escaped)),
  );
}

/** The start of the remark on a missing file. */
export const missingCsvRemark = 'CSVRead: there is no file';

function read(columns: Value, delimiter: Value, file: Value): Value {
  const names = sequenceItems(columns, 'CSVRead', 'first argument').map((name) =>
    str(asText(name, 'CSVRead', 'column name')),
  );
  if (new Set(names).size < names.length)
    throw wrongArgument('first argument', 'CSVRead', 'a sequence of distinct names', columns);
  const pattern = splitter(asText(delimiter, 'CSVRead', 'second argument'));
  const path = asText(file, 'CSVRead', 'third argument');
  const text = readIfPresent(path, 'CSVRead');
  if (text === undefined) host().remark?.(`${missingCsvRemark} ${path}, so it returned <<>>`);
  const records = linesOf(text ?? '').map((line, i) => {
    const fields = line.split(pattern, names.length);
    if (fields.length < names.length) {
      throw new OperatorError(
        `CSVRead: line ${i + 1} of ${path} has only ${fields.length} of ${names.length} fields`,
      );
    }
    return makeRecord(names, fields.map(str));
  });
  return makeTuple(records);
}

function countRecords(file: Value): number {
  const path = asText(file, 'CSVRecords', 'argument');
  return linesOf(readIfPresent(path, 'CSVRecords') ?? '').length;
}

/**
 * Java's `String.format` for string arguments: `%s`, `%2$s`, widths such as `%-8s`, `%n` and `%%`.
 */
function format(template: string, args: readonly string[]): string {
  let next = 0;
  const specifier = /%(?:[n%]|(?:([1-9]\d*)\$)?(?:(-?)([1-9]\d{0,3}))?s|[^a-zA-Z%]*.?)/gs;
  return template.replace(specifier, (whole, index?: string, left?: string, width?: string) => {
    if (whole === '%n') return '\n';
    if (whole === '%%') return '%';
    if (!/^%([1-9]\d*\$)?(-?[1-9]\d{0,3})?s$/.test(whole))
      throw new OperatorError(`CSVWrite does not support the format ${whole}: use %s or %1$s`);
    const text = args[index === undefined ? next++ : Number(index) - 1];
    if (text === undefined) throw new OperatorError(`CSVWrite: there is no value for ${whole}`);
    return left === '-' ? text.padEnd(Number(width)) : text.padStart(Number(width ?? 0));
  });
}

function write(template: Value, values: Value, file: Value): true {
  const fields = sequenceItems(values, 'CSVWrite', 'second argument').map((value) => show(value));
  const line = format(asText(template, 'CSVWrite', 'first argument'), fields);
  return writeText(asText(file, 'CSVWrite', 'third argument'), `${line}\n`, 'CSVWrite', appending);
}

function writeRecord(record: Value, delimiter: Value, headers: Value, file: Value): true {
  const operator = 'CSVWriteRecord';
  const fields = asFunction(record);
  if (fields === undefined) throw wrongArgument('first argument', operator, 'a record', record);
  if (typeof headers !== 'boolean')
    throw wrongArgument('third argument', operator, 'TRUE or FALSE', headers);
  const values = imagesOf(fields).map((value) => show(value));
  const names = values.map((_, i) => asText(argumentAt(fields, i), operator, 'field name'));
  const separator = asText(delimiter, operator, 'second argument');
  const text = (headers ? [names, values] : [values]).map((row) => `${row.join(separator)}\n`);
  return writeText(asText(file, operator, 'fourth argument'), text.join(''), operator, appending);
}

export const csv: NativeModule = {
  name: 'CSV',
  extends: [],
  operators: {
    CSVRead: ternary(read),
    CSVRecords: unary(countRecords),
    CSVWrite: ternary(write),
    CSVWriteRecord: { arity: 4, apply: writeRecord },
  },
};
