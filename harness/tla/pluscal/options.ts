/**
 * The translator's options, from the command line or from `PlusCal options (...)` in the module.
 */

export interface Options {
  fairness?: 'wf' | 'sf' | 'wfNext' | 'nof';
  termination: boolean;
  addsLabels: boolean;
  reportsLabels: boolean;
  labelRoot: string;
  lineWidth: number;
  writesConfig: boolean;
  hasDoneDisjunct: boolean;
  /**
   * For comparisons with `pcal.trans`: repeat its fault, that a tail call never restores the
   * caller's parameters.
   */
  keepsParameters?: boolean;
}

const switches: Readonly<Record<string, Partial<Options>>> = {
  wf: { fairness: 'wf' },
  sf: { fairness: 'sf' },
  wfNext: { fairness: 'wfNext' },
  nof: { fairness: 'nof' },
  termination: { termination: true },
  nocfg: { writesConfig: false },
  label: { addsLabels: true },
  reportLabels: { addsLabels: true, reportsLabels: true },
  noDoneDisjunct: { hasDoneDisjunct: false },
  noDoneDisj: { hasDoneDisjunct: false },
  unixEOL: {},
  debug: {},
};

/**
 * Each returns undefined for an invalid value. Versions of the language before 1.5 were translated
 * differently.
 */
const settings: Readonly<Record<string, (value: string) => Partial<Options> | undefined>> = {
  labelRoot: (value) => (/^[A-Za-z_]\w*$/.test(value) ? { labelRoot: value } : undefined),
  lineWidth: (value) => (Number(value) >= 60 ? { lineWidth: Number(value) } : undefined),
  version: (value) => (/^1\.([5-9]|1\d)$/.test(value) ? {} : undefined),
};

/** Looks an option up, in any letter case, with or without its dash. */
export function findOption(
  word: string,
): { readonly name: string; readonly takesValue: boolean } | undefined {
  const wanted = word.replace(/^-/, '').toLowerCase();
  const name = Object.keys({ ...switches, ...settings }).find(
    (each) => each.toLowerCase() === wanted,
  );
  return name === undefined ? undefined : { name, takesValue: name in settings };
}

/** Returns a message if the words are invalid. */
export function readOptions(words: readonly string[]): Options | string {
  const options: Options = {
    termination: false,
    addsLabels: false,
    reportsLabels: false,
    labelRoot: 'Lbl_',
    lineWidth: 78,
    writesConfig: true,
    hasDoneDisjunct: true,
  };
  for (let i = 0; i < words.length; i++) {
    const { name } = findOption(words[i] as string) ?? {};
    if (name === undefined) return `${words[i]} is not an option of the translator`;
    const part = switches[name] ?? settings[name]?.(words[++i] ?? '');
    if (part === undefined) return `the option ${name} does not take "${words[i] ?? ''}"`;
    if (part.fairness && options.fairness && part.fairness !== options.fairness)
      return `the options ${options.fairness} and ${name} exclude each other`;
    Object.assign(options, part);
  }
  return options;
}
