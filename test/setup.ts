/**
 * Runs before each file of tests: a process runs many, and what values one of them has named is not
 * for the next.
 */
import fc from 'fast-check';
import { useVocabulary, Vocabulary } from '../harness/tla/values/intern.ts';

useVocabulary(new Vocabulary());

// V8's coverage would stay on, and slow down the other files of this process.
process.env.LOCKSTEP_COVERAGE = '0';

// The default seed: every run draws the same cases.
fc.configureGlobal({ seed: 1 });
