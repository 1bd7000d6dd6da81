/** Invalid options are refused before anything is written, and the limits of a value are exact. */

import { expect, test } from 'vitest';
import { type WalOptions, writeAheadLog } from '../../../impl/write-ahead-log/write-ahead-log.ts';
import { write } from '../../../models/write-ahead-log/moves.ts';
import { expectRefusedOptions } from '../refused-options.ts';
import { Stage } from './stage.ts';

const options: WalOptions = { pages: ['p'], clients: ['a'], segments: 1, segmentFrames: 3 };

test('invalid options are refused', () => {
  expectRefusedOptions(
    (wrong: Partial<WalOptions>) => writeAheadLog({ ...options, ...wrong }),
    [
      [{ clients: ['a', 'b1'] }, 'the name of a session'],
      [{ clients: ['a', 'store'] }, 'the name of a session'],
      [{ pages: [] }, 'without pages'],
      [{ pages: ['p', 'q'] }, 'too few frames'],
      [{ segmentFrames: 2 }, 'too few frames'],
      [{ numbersAtOnce: 1.5 }, 'numbers'],
      // The log takes 18 bytes of a frame, the record's type and names take 23, and each of two
      // values needs 2.
      [{ blockBytes: 44 }, 'no value fits'],
    ],
    [{}, { blockBytes: 45 }],
  );
});

test.each([
  [{}, 'a null'],
  [{ p: 'x'.repeat(10) }, 'a null'],
  [{ p: 'x'.repeat(11) }, 'a fail'],
])('writing %j twice into frames of 64 bytes gives %s', (values, outcome) => {
  const stage = new Stage().play(write('a', values)).settle().play(write('a', values)).settle();
  expect(stage.outcomes()).toEqual([outcome, outcome]);
});
