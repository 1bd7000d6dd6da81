/**
 * When it is loaded, @fast-check/vitest copies all that hangs on Vitest's `test`, for every order of modifiers. `test.describe` and
 * `test.suite` have modifiers of their own, and with them that takes two seconds and 240 MB in each process. So it is not shown
 * those two: take `describe` from Vitest.
 */
import { TestRunner } from 'vitest';

const { createTaskCollector } = TestRunner;

TestRunner.createTaskCollector = (...args) => {
  const collector = createTaskCollector(...args);
  // Each modifier makes a new collector, with what `fn` has.
  for (const holder of [collector, Reflect.get(collector, 'fn')]) {
    for (const name of ['describe', 'suite']) Reflect.deleteProperty(holder, name);
  }
  return collector;
};
