/**
 * Backward and forward compatibility of message schemas, and the expand-and-contract steps that
 * rename a field.
 */
import type { Field, FieldType, MessageSchema } from './codec.ts';

/** The reasons for which a reader may reject a writer's messages, one for each field. */
export function incompatibilities(reader: MessageSchema, writer: MessageSchema): readonly string[] {
  const written = new Map([...writer.values()].map((field) => [field.number, field]));
  return [...reader].flatMap(([name, field]) => {
    const why = incompatibility(field, written.get(field.number));
    return why === undefined ? [] : [`${name} ${why}`];
  });
}

function incompatibility(read: Field, written: Field | undefined): string | undefined {
  if (written === undefined) return read.presence === 'needed' ? 'is never written' : undefined;
  if (read.presence === 'needed' && written.presence === 'optional') return 'may be missing';
  return covers(read.type, written.type) ? undefined : 'may have a value that is not expected';
}

function covers(read: FieldType, written: FieldType): boolean {
  if (typeof written === 'string') return read === written;
  if (typeof read === 'string') return read === 'text';
  return written.every((text) => read.includes(text));
}

/** Both must be empty if old and new programs are to work side by side. */
export function brokenBy(before: MessageSchema, after: MessageSchema) {
  return {
    /** Breaks of backward compatibility: new programs must read old messages. */
    newReaders: incompatibilities(after, before),
    /**
     * Breaks of forward compatibility: old programs must read new messages, also after a rollback.
     */
    oldReaders: incompatibilities(before, after),
  };
}

export interface Renaming {
  /** Where the program looks for the value. */
  readonly reads: string;
  /** Where it writes the value. */
  readonly writes: readonly string[];
}

/**
 * The four versions of a program that rename a field. Adjacent versions may run together. Between
 * the second and the third, every stored message must be rewritten.
 */
export function renaming(from: string, to: string): readonly Renaming[] {
  return [
    { reads: from, writes: [from] },
    { reads: from, writes: [from, to] },
    { reads: to, writes: [from, to] },
    { reads: to, writes: [to] },
  ];
}
