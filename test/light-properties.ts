/**
 * Hides `test.describe` and `test.suite` from @fast-check/vitest. On import it wraps every member of Vitest's `test`, once for each
 * order of modifiers (`skip`, `only`, ...). With those two that takes two seconds and 240 MB in each process. Import `describe`
 * from Vitest.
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
