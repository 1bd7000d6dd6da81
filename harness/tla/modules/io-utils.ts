/**
 * The community module IOUtils: environment variables, numbers as text, text files. Starting a
 * program (IOExec and its variants) is refused, because a specification must not be able to run
 * code.
 */
import { OperatorError } from '../diagnostic.ts';
import { applyFunction } from '../values/functions.ts';
import { makeRecord, recordOf, str } from '../values/make.ts';
import { Tag, type Value } from '../values/value.ts';
import { FileError, replacing, writeText } from './file-access.ts';
import { host, type WriteMode } from './host.ts';
import { jsonLines } from './json.ts';
import {
  asText,
  binary,
  constant,
  type NativeModule,
  refused,
  ternary,
  unary,
  wrongArgument,
} from './native.ts';
import { sequenceItems } from './sequences.ts';

function environment(): Value {
  const variables = host().environment?.() ?? {};
  return makeRecord(Object.keys(variables).map(str), Object.values(variables).map(str));
}

function atoi(text: Value): number {
  if (typeof text === 'object' && text.tag === Tag.str && /^[-+]?\d+$/.test(text.text)) {
    const integer = Number(text.text);
    // Adding 0 turns -0 into 0.
    if (Number.isSafeInteger(integer)) return integer + 0;
  }
  throw wrongArgument('argument', 'atoi', 'the text of an integer', text);
}

function zeroPad(n: Value, width: Value): Value {
  if (typeof n !== 'number') throw wrongArgument('first argument', 'zeroPadN', 'an integer', n);
  if (typeof width !== 'number')
    throw wrongArgument('second argument', 'zeroPadN', 'an integer', width);
  return str(String(n).padStart(width, '0'));
}

function option(options: Value, name: string, operator: string): string {
  return asText(applyFunction(options, str(name)), operator, `option ${name}`);
}

function requireUtf8(options: Value, operator: string): void {
  const charset = option(options, 'charset', operator);
  if (!/^utf-?8$/i.test(charset))
    throw new OperatorError(`${operator} does not support the charset ${charset}: use UTF-8`);
}

/**
 * The record of a finished command. A failure of the file system is exit value 1; a missing
 * permission stays an error.
 */
function resultOf(action: () => string): Value {
  try {
    return recordOf({ exitValue: 0, stdout: str(action()), stderr: str('') });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    host().remark?.(`${error.message} (exitValue 1)`);
    return recordOf({ exitValue: 1, stdout: str(''), stderr: str(error.message) });
  }
}

function deserialize(file: Value, options: Value): Value {
  const format = option(options, 'format', 'Deserialize');
  if (format !== 'TXT')
    throw new OperatorError(`Deserialize does not support the format ${format}: use TXT`);
  requireUtf8(options, 'Deserialize');
  const path = asText(file, 'Deserialize', 'first argument');
  const { readBytes } = host();
  if (readBytes === undefined) throw new OperatorError('Deserialize: files cannot be read here');
  return resultOf(() => {
    const bytes = readBytes(path);
    if (bytes === undefined) throw new FileError(`Deserialize: there is no file ${path}`);
    try {
      return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
    } catch {
      throw new FileError(`Deserialize: ${path} is not UTF-8`);
    }
  });
}

const openOptions = /^(WRITE|CREATE|CREATE_NEW|APPEND|TRUNCATE_EXISTING|SYNC|DSYNC|SPARSE)$/;

/** From the names of Java's StandardOpenOption. */
function writeMode(options: Value): WriteMode {
  const names = sequenceItems(applyFunction(options, str('openOptions')), 'Serialize').map((name) =>
    asText(name, 'Serialize', 'open option'),
  );
  if (names.length === 0) return replacing;
  const unknown = names.find((name) => !openOptions.test(name));
  if (unknown !== undefined)
    throw new OperatorError(`Serialize does not support the open option ${unknown}`);
  const appends = names.includes('APPEND');
  const truncates = names.includes('TRUNCATE_EXISTING');
  if (appends && truncates)
    throw new OperatorError('Serialize: APPEND and TRUNCATE_EXISTING exclude each other');
  return {
    create: names.includes('CREATE_NEW')
      ? 'always'
      : names.includes('CREATE')
        ? 'ifMissing'
        : 'never',
    existing: appends ? 'append' : truncates ? 'truncate' : 'overwrite',
  };
}

export function serializeText(
  path: string,
  text: string,
  operator: string,
  mode: WriteMode,
): Value {
  return resultOf(() => {
    writeText(path, text, operator, mode);
    // Specifications can compare `stdout`, so it is the text that the CommunityModules return.
    return 'Finish writing to the file with success!';
  });
}

/**
 * TXT writes a string and returns a result record. NDJSON writes a sequence, one item a line, and
 * returns TRUE.
 */
function serialize(value: Value, file: Value, options: Value): Value {
  const format = option(options, 'format', 'Serialize');
  if (format !== 'TXT' && format !== 'NDJSON')
    throw new OperatorError(`Serialize does not support the format ${format}: use TXT or NDJSON`);
  requireUtf8(options, 'Serialize');
  const path = asText(file, 'Serialize', 'second argument');
  const mode = writeMode(options);
  if (format === 'NDJSON')
    return writeText(path, jsonLines(value, 'Serialize', 'first argument'), 'Serialize', mode);
  return serializeText(path, asText(value, 'Serialize', 'first argument'), 'Serialize', mode);
}

const startsPrograms = 'a specification may not start programs';
const isBinary = "it uses TLC's binary format; the module Json reads and writes values";

export const ioUtils: NativeModule = {
  name: 'IOUtils',
  extends: [],
  operators: {
    IOEnv: constant(environment),
    atoi: unary(atoi),
    zeroPadN: binary(zeroPad),
    Serialize: ternary(serialize),
    Deserialize: binary(deserialize),
    IOSerialize: refused('IOSerialize', [0, 0, 0], isBinary),
    IODeserialize: refused('IODeserialize', [0, 0], isBinary),
    IOExec: refused('IOExec', [0], startsPrograms),
    IOEnvExec: refused('IOEnvExec', [0, 0], startsPrograms),
    IOExecTemplate: refused('IOExecTemplate', [0, 0], startsPrograms),
    IOEnvExecTemplate: refused('IOEnvExecTemplate', [0, 0, 0], startsPrograms),
  },
};
