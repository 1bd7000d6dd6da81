/**
 * The manual uses the field's terms. This rule lists private words that it must not use, each with
 * its replacement. Words that also have an ordinary use (`outside`, `bit`, `kept`) are matched only
 * in their private sense.
 */
import { type Finding, filesLike, lineAt, type Tree } from './tree.ts';

const replacements: readonly (readonly [retired: RegExp, replacement: string])[] = [
  [/\bpatience\b/gi, 'timeout'],
  [/\bunder\s+way\b/gi, 'in flight'],
  [/\bdoubled\s+(?:and|messages?)\b/gi, 'duplicated'],
  [/\b(?:bitten|bites?|faults?\s+bit|bit\s+in)\b/gi, 'effective fault'],
  [/\bfloors?\b/gi, 'minimum'],
  [/\b(?:un)?realised\b/gi, 'covered'],
  [/\bexcuse[ds]?\b/gi, 'waived'],
  [/\b(?:promises|promised)\b(?!\.test)/gi, 'guarantee or property'],
  [/\b(?:story|stories)\b/gi, 'report or scenario'],
  [/\b(?:define)?vocabulary\b(?!\.ts)/gi, 'signature'],
  [/\bkept\s+results?\b/gi, 'cached result'],
  [/\bverbs?\b/gi, 'command'],
  [/\bstrangers?\b/gi, 'user'],
  [/\bcomplaints?(?:Of)?\b/gi, 'problem'],
  [/\bdraws?\s+lots\b/gi, 'uses random numbers'],
  [/\bmend(?:s|ed)?\b/gi, 'fix'],
  [/\bdoors?\b/gi, 'entry point'],
  [/\brooms\b|\bthe\s+house\b/gi, 'parts or layout'],
  [/\bwhoever\b/gi, 'the name of the actor'],
  [/`outside`/g, 'workload'],
  [/`doing`/g, 'status'],
];

/** Code blocks, and the table of the fields of `--json`. */
const exempt = /^```[\s\S]*?^```|^\| `(?:realised|excused|story)`/gm;

export function retiredWords(tree: Tree): readonly Finding[] {
  const pages = filesLike(tree, /^(?:README|ARCHITECTURE|CONTRIBUTING|docs\/.*)\.md$/);
  return pages.flatMap(([path, text]) => {
    const prose = text.replace(exempt, (part) => part.replace(/[^\n]/g, ' '));
    return replacements.flatMap(([retired, replacement]) =>
      [...prose.matchAll(retired)].map((match) => ({
        path,
        line: lineAt(prose, match.index),
        message: `"${match[0].replace(/\s+/g, ' ')}": write ${replacement}`,
      })),
    );
  });
}

const retiredName =
  /\b(?:const|let|function\*?|class|interface|type) (\w*(?:(?<![Hh]i)[Ss]tor(?:y|ies)|[Bb]itten|[Ee]xcuse|[Rr]ealised|[Gg]uilty|[Cc]omplaint|Home)\w*)/g;

/**
 * The same for declarations in the code. Fields are exempt, because those of `--json` are released.
 */
export function retiredNames(tree: Tree): readonly Finding[] {
  return filesLike(tree, /^(?:harness|concurrent|scripts|study)\/.*\.ts$/).flatMap(([path, text]) =>
    [...text.matchAll(retiredName)].map((match) => ({
      path,
      line: lineAt(text, match.index),
      message: `${match[1]}: use the manual's word`,
    })),
  );
}
