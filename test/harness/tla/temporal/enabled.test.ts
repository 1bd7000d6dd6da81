/**
 * Fairness and ENABLED of an instance whose variables are expressions, constants or other names
 * here, as TLC judges them.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isWhole } from '../../../effort.ts';
import { run } from '../run.ts';
import { actions, claims, instances, moduleOf } from './gauges.ts';

const config = 'SPECIFICATION Spec PROPERTY Prop CHECK_DEADLOCK FALSE';

/** TLC's exit codes for Weak, Strong and Can, by instance and action. */
type Answers = Readonly<Record<string, Readonly<Record<string, readonly number[]>>>>;
const answers: Answers = JSON.parse(
  readFileSync(new URL('recorded/enabled.json', import.meta.url), 'utf8'),
);

const asked = Object.keys(instances).filter((_, at) => isWhole || at % 3 === 0);

describe.each(asked)('a module instantiated with %s', (instance) => {
  it.each(Object.keys(actions))('%s', (action) => {
    const exits = claims.map((claim) => run(moduleOf(instance, action, claim), config).exitCode);
    expect(exits).toEqual(answers[instance]?.[action]);
  });
});
