/**
 * The part of V8's heap that can hold lasting data: the old generation. V8 reports only a limit
 * that includes the young generation. That has 48 MB on Node 20 and 192 MB on Node 24, however
 * small a flag makes the old generation.
 */
import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { resourceLimits } from 'node:worker_threads';

const megabyte = 2 ** 20;

/**
 * In bytes. Without any flag it is V8's limit, of which the young generation is then only a few
 * percent.
 */
export const heapLimit: number = limitOf([process.env.NODE_OPTIONS, ...process.execArgv].join(' '));

function limitOf(flags: string): number {
  const given = (name: string): number | undefined => {
    const found = [
      ...flags.replaceAll('_', '-').matchAll(new RegExp(`--${name}[= ]([\\d.]+)`, 'g')),
    ];
    return Number(found.at(-1)?.[1]) || undefined;
  };
  // The young generation is three semi-spaces.
  const young = 3 * (given('max-semi-space-size') ?? 0) * megabyte;
  const available = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  const percentage = given('max-old-space-size-percentage');
  // A thread does not see the flags, and is given the limit of the main thread.
  const megabytes = resourceLimits?.maxOldGenerationSizeMb ?? given('max-old-space-size');
  const old = percentage ? (available * percentage) / 100 : (megabytes ?? Infinity) * megabyte;
  return Math.min(old, getHeapStatistics().heap_size_limit - young);
}

/** The message for a full heap, with the setting that doubles it. */
export function heapIsFull(): string {
  const megabytes = Math.round(heapLimit / megabyte);
  return `the heap of ${megabytes} MB is full (NODE_OPTIONS=--max-old-space-size=${2 * megabytes} doubles it)`;
}
