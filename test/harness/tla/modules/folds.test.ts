/**
 * In which order the community's folds go, with what TLC 2.19 gives where it has the community's
 * jar: there they are written in Java, and begin with the first element, which their definitions in
 * TLA+ take last.
 */
import { describe, expect, it } from 'vitest';
import { run } from '../run.ts';

const claims = {
  'FoldSet(Pair, 0, {3, 1, 2})': '<<3, <<2, <<1, 0>>>>>>',
  'ReduceSet(Pair, {3, 1, 2}, 0)': '<<3, <<2, <<1, 0>>>>>>',
  'FoldSeq(Pair, 0, (7 :> 2 @@ 5 :> 1))': '<<2, <<1, 0>>>>',
  'FoldFunction(Pair, 0, [i \\in 1 .. 3 |-> 10 * i])': '<<30, <<20, <<10, 0>>>>>>',
  'FoldFunctionOnSet(Pair, 0, [i \\in 1 .. 3 |-> 10 * i], {1, 3})': '<<30, <<10, 0>>>>',
  'FoldSeq(Pair, 0, <<4, 5, 6>>)': '<<6, <<5, <<4, 0>>>>>>',
  'FoldLeft(Pair, 0, <<4, 5, 6>>)': '<<<<<<0, 4>>, 5>>, 6>>',
  'FoldRight(Pair, <<4, 5, 6>>, 0)': '<<4, <<5, <<6, 0>>>>>>',
  'FoldBag(Pair, 0, (7 :> 2 @@ 5 :> 1))': '<<<<<<0, 5>>, 7>>, 7>>',
  'MapThenFoldSet(Pair, 0, LAMBDA x : -x, LAMBDA S : CHOOSE x \\in S : TRUE, 1 .. 3)':
    '<<-1, <<-2, <<-3, 0>>>>>>',
};

describe('a fold', () => {
  it.each(Object.entries(claims))('%s', (fold, value) => {
    const modules = 'Integers, TLC, FiniteSetsExt, SequencesExt, Functions, BagsExt, Folds';
    const body = `EXTENDS ${modules}\nPair(x, y) == <<x, y>>\nASSUME ToString(${fold}) = "${value}"`;
    const { verdict, report } = run(body, '');
    expect(verdict, report).toBe('ok');
  });
});
