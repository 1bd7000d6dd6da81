/**
 * The forms of JavaScript and TypeScript that programmers write in a module, each with its TLA+
 * form. They only explain an error that has been found, so they never reject a module.
 */

/** `$1` in a hint stands for the first group of its pattern. */
export type Form = readonly [pattern: RegExp, hint: string];

const call = (names: string): RegExp => new RegExp(`(?<!\\.)\\.(?:${names})\\s*\\(`);

const statement = (words: string, rest = ''): RegExp =>
  new RegExp(`(?<![\\w.!\\\\])(?:${words})\\b${rest}`);

const assignment = "a new value is written as in x' = x + 1";
const entry = "one entry is changed as in f' = [f EXCEPT ![k] = v]";
const conditional = 'a choice is written IF c THEN a ELSE b, and a guard as in /\\ x > 0';
const loop =
  'there are no loops: write \\A x \\in S : P, \\E x \\in S : P, or [x \\in S |-> e] for all entries at once';
const definition = 'a definition is written Name(a, b) == e, without braces';

export const forms: Readonly<Record<'invalid' | 'mayBeValid' | 'evaluated', readonly Form[]>> = {
  /** These explain any syntax error that follows them in their line. */
  invalid: [
    [/\bUNCHANGED +\w+ *,/, 'several variables are written UNCHANGED <<a, b>>'],
    [/\/\/.*/, 'a comment begins with \\*'],
    [/\/\*.*|\*\/(?!\\)/, 'a comment is written (* like this *)'],
    [/!==?/, '"not equal" is written # or /='],
    [/(?<!=)===(?!=)/, '== defines; equality is written ='],
    [/&&/, 'and is written /\\'],
    [/\|\|/, 'or is written \\/'],
    [/(?<![\w)\]])!(?=[\w(!])/, 'negation is written ~'],
    [/(?<=\]\s*)(?:[-+*%]|(?<!:):)=/, entry],
    [
      /(?:[-+*%]|(?<!:):)=|(?<=[\w\]'])(?:\+\+|--)(?![-\w>])|(?<![-\w])(?:\+\+|--)(?=[a-z])/,
      assignment,
    ],
    [/\?\?|\?\./, 'a default is written IF k \\in DOMAIN f THEN f[k] ELSE d'],
    [/\?/, conditional],
    [/;/, 'only PlusCal has ; between statements: conditions are joined by /\\'],
    [/(?<![\w)\]}>'])'[^']*'/, 'a string is written in double quotes'],
    [/`/, 'a string is written in double quotes, and strings are joined by \\o'],
    [/\{\s*\.\.\./, 'a changed copy is written [f EXCEPT ![k] = v] or [r EXCEPT !.field = v]'],
    [/\[[^[\]]*?\.\.\./, 'a longer sequence is written Append(s, e) or s \\o t'],
    [/\{\s*\w+\s*:(?![\w\s,<>]*(?:\\in|∈|$))/, 'a record is written [a |-> 1, b |-> 2]'],
    [/(?<=[=#(,]\s*)\[\](?=\s*(?:$|[),]|\/\\|\\\/))/, 'the empty sequence is written <<>>'],
    [/(?<=(?:[=#(,]|THEN|ELSE|\\o)\s*)\[[\w\s,"']+\](?!_)/, 'a sequence is written <<a, b>>'],
    [call('add'), "an element is added as in s' = s \\cup {e}"],
    [call('delete'), "an element is removed as in s' = s \\ {e}"],
    [call('has'), 'membership is written e \\in S, or k \\in DOMAIN f'],
    [call('includes|indexOf'), 'a search in a sequence is written \\E i \\in DOMAIN s : s[i] = e'],
    [call('clear'), "a set is emptied as in s' = {}"],
    [call('get'), 'an entry is read as f[k]'],
    [call('set'), entry],
    [call('push'), "an element is appended as in s' = Append(s, e)"],
    [call('unshift|concat'), 'sequences are joined as in <<e>> \\o s'],
    [call('shift'), "the first element is Head(s), and s' = Tail(s) removes it"],
    [call('pop|at'), 'the last element is s[Len(s)], and SubSeq(s, 1, Len(s) - 1) is the rest'],
    [call('slice|splice'), 'a part of a sequence is written Tail(s) or SubSeq(s, first, last)'],
    [call('filter'), 'a filter is written {x \\in S : P}, or SelectSeq(s, LAMBDA x : P)'],
    [call('map'), 'a map is written {e : x \\in S}, or [i \\in DOMAIN s |-> e]'],
    [call('every'), '"for all" is written \\A x \\in S : P'],
    [call('some'), '"there exists" is written \\E x \\in S : P'],
    [call('find'), 'one such element is CHOOSE x \\in S : P'],
    [call('forEach'), loop],
    [call('reduce'), 'a fold is a RECURSIVE operator, or FoldSet of FiniteSetsExt'],
    [call('sort'), 'a sorted sequence is SortSeq(s, LAMBDA a, b : a < b), of the module TLC'],
    [call('keys|entries'), 'the keys of a function are DOMAIN f'],
    [call('values'), 'the values of a function are {f[k] : k \\in DOMAIN f}'],
    [/\bMath\.(?:max|min)\b/, 'the larger of two numbers is written IF a > b THEN a ELSE b'],
    [/\bMath\.(?:floor|ceil|trunc|round)\b/, 'integer division is written a \\div b'],
    [/\bMath\.abs\b/, 'the absolute value is written IF a < 0 THEN -a ELSE a'],
    [/\bMath\.random\b/, 'any choice is written \\E x \\in S : ..., and all of them are checked'],
    [/\bconsole\.\w+/, 'a value is printed by PrintT(e), of the module TLC'],
    [call('\\w+'), 'there are no methods: an operator is applied as in Name(x, y)'],
    [/\bnew Set\b/, 'a set is written {} or {a, b}'],
    [/\bnew Map\b/, 'a map is a function, written [k \\in Keys |-> 0]'],
    [/\bnew Array\b/, 'a sequence is written <<a, b>> or [i \\in 1..n |-> 0]'],
    [/\bnew [A-Z]/, 'an object is a record, written [a |-> 1, b |-> 2]'],
    [statement('if', '\\s*\\('), conditional],
    [statement('for|while', '\\s*\\('), loop],
    [statement('switch', '\\s*\\('), 'cases are written CASE p -> a [] q -> b [] OTHER -> c'],
    [
      statement('const|let|var', ' +[\\w[{]'),
      'a name is defined as in LET x == 1 IN e, and state is declared by VARIABLE x',
    ],
    [statement('function', '\\s*\\w*\\('), definition],
    [/^\s*\w+\([^()]*\)\s*\{/, definition],
    [
      /(?<=^\s*\w+\([\w, ]+): *\w+/,
      'parameters have no types: write Name(c), and \\E c \\in Client : Name(c) in Next',
    ],
    [
      statement('return', '(?= +[\\w([{"]|;)'),
      'there is no return: a definition is its expression, and a guard is written as in /\\ x > 0',
    ],
    [
      statement('throw', ' +\\w'),
      'an error is raised by Assert(condition, "text"), of the module TLC',
    ],
    [
      statement('delete', ' +\\w'),
      'a function without one key is [k \\in DOMAIN f \\ {key} |-> f[k]]',
    ],
    [statement('typeof', ' +\\w'), 'a type is a set, tested as in x \\in Nat'],
    [/(?<=[\w)\]"] +)in(?= +[\w({[])/, 'membership is written e \\in S, or k \\in DOMAIN f'],
    [
      statement('async|await', ' +\\w'),
      'an action is one atomic step, and it waits for its guard, as in /\\ x > 0',
    ],
    [/^import\b/, 'a module is included by EXTENDS Name'],
    [/^export\b/, 'a definition is written Name == e, and is exported unless it is LOCAL'],
    [
      /^(?:class|interface|type|enum) +\w/,
      'a type is a set, as in Phase == {"idle", "busy"} or Message == [id : Nat]',
    ],
  ],
  /** These explain only an error that points at them. */
  mayBeValid: [
    [/==/, '== defines; equality is written ='],
    [/\b(?:true|false)\b/, 'the Booleans are written TRUE and FALSE'],
    [
      /\b(?:null|undefined)\b/,
      'there is no null: declare CONSTANT None, with None = None in the configuration',
    ],
    [/\bthis\b/, 'there is no this: the state of node n is an entry of a variable, as in phase[n]'],
    [/\belse\b/, conditional],
    [/\*\*/, 'a power is written a ^ b'],
    [/(?<= )\/(?= )|(?<=\w)\/(?=\w)/, 'integer division is written a \\div b'],
    [/(?<=[\w ])&(?=[\w ])/, 'and is written /\\'],
    [/(?<= )\|(?= )/, 'or is written \\/'],
    [/\([\w, ]*\)\s*=>/, definition],
  ],
  /**
   * These are matched with the message of an evaluation error, followed by the line of its
   * position.
   */
  evaluated: [
    [
      /to integer 0 which is out of domain/,
      'a sequence begins at index 1, so its first element is Head(s) or s[1]',
    ],
    [
      /^Attempted to (?:select field|apply tuple to a non).*\.(?:length|size)\b/s,
      'the size is Len(s) for a sequence, and Cardinality(S) for a set',
    ],
    [
      /non-enumerable quantifier bound\n<</,
      'a sequence is not a set: write \\A i \\in DOMAIN s, and s[i] for the element',
    ],
    [
      /should be TRUE or FALSE.*\/\\ *((?:Append|Tail)\((\w+)[^()]*\))\s*$/s,
      "an operator only computes a value and changes nothing: write $2' = $1",
    ],
    [/argument of \+ should be an integer.*"/s, 'strings are joined by \\o'],
    [
      /reads (\w+)' before it has a value.*\b\1(?:'(?:\[[^\]]*\]|\.\w+)+|(?:\[[^\]]*\]|\.\w+)+')\s*=/s,
      "one entry is changed as in $1' = [$1 EXCEPT ![key] = value]",
    ],
    [
      // The error has no position.
      /reads (\w+)' before it has a value.*\n$/,
      "move the line that gives $1' its value up; if $1 is a function, one entry is changed by EXCEPT",
    ],
    [
      /reads (\w+)' before it has a value/,
      "move the line that gives $1' its value up, or read the old value, $1",
    ],
    [
      /successor state.* specified: (\w+) has no/,
      "every branch of an action needs $1' = ..., $1' = [$1 EXCEPT ![key] = value] or UNCHANGED $1",
    ],
    [
      /successor state.* specified: ((\w+)[\w, ]*) have no/,
      "every branch of an action needs a value for each, as in $2' = ..., or UNCHANGED <<$1>>",
    ],
  ],
};

/** An assignment without its prime is a guard that is always false. */
export const unprimed: Form = [
  /^(\w+) = (?:\1 *[-+] *\d|Append\(\1,)/,
  "a new value is written $1' = ..., with a prime",
];
