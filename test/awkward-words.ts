/** Words that a printed command must pass on unchanged, whichever shell runs it. */
export const awkwardWords = [
  'my specs/Spec.tla',
  'C:\\my specs\\',
  '{"events":[{"key":"it\'s 5% of $HOME"}]}',
  'x > 0 /\\ y # "a b" | z & ^w',
  '%PATH%',
  '`n $(exit)',
  '\u201cGr\u00f6\u00dfe\u201d \u{1f512}',
  'Gr\u00f6\u00dfe',
  'two\nlines',
  'a,b',
  '@names',
  'N=007',
  '-Duser.language=en',
  '--',
  '',
  'escaped:~0041',
];
