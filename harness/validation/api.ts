/** What the command line uses of validation. The package does not export this entry. */

export { type LogMapping, noMapping, parseMapping, withEvents } from './logs/log-mapping.ts';
export { type LogRecord, recordsOf } from './logs/log-records.ts';
export { type Log, openLogs } from './logs/read-logs.ts';
export type { Scratch } from './logs/spool.ts';
export type { OpenedTrace } from './logs/stored-trace.ts';
export { beginsTraceFile, openTraceFile } from './logs/trace-file.ts';
export { type Emitted, emitTrace } from './trace/emit.ts';
export { TraceError, type TraceHeader } from './trace/header.ts';
export { recordEvents, recordHistory } from './trace/record.ts';
export { doubted, withRemark } from './trace/rivals.ts';
export type { ValidateResult } from './trace/validate-result.ts';
export { validate } from './trace/validate.ts';
