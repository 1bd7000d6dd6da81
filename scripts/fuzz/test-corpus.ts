/**
 * The corpus of one process that fuzzes a test of async code. It keeps the runs that failed, and
 * those with the rarest behaviours. A behaviour is three successive rows in one column of a report,
 * without their values. It has no influence on new runs.
 */
import type { Row } from '../../concurrent/run/recording.ts';
import type { Corpus } from '../../concurrent/search/campaign.ts';
import type { Recipe } from '../../concurrent/search/recipe.ts';
import type { Trial } from '../../concurrent/search/trial.ts';
import type { StoredRuns } from './stored-runs.ts';

const failedMax = 50;
const rareMax = 200;
/** Further behaviours are ignored, which bounds the memory. */
const behavioursMax = 20_000;

/**
 * The first words, without the arguments of a call. A word with a digit is a name, such as `c1`, or
 * a value.
 */
function kindOf(row: Row): string {
  const words = row
    .text()
    .replace(/\(.*\)/, '')
    .match(/\b[a-z_]{2,}\b/gi);
  return words?.slice(0, 4).join(' ') ?? '';
}

function behavioursOf(rows: readonly Row[]): ReadonlySet<string> {
  const behaviours = new Set<string>();
  const recent = new Map<Row['column'], readonly string[]>();
  for (const [at, row] of rows.entries()) {
    if (row.group !== undefined && row.group === rows[at + 1]?.group) continue;
    const kinds = [...(recent.get(row.column) ?? []).slice(-2), kindOf(row)];
    recent.set(row.column, kinds);
    behaviours.add(kinds.join());
  }
  return behaviours;
}

class Ranking {
  runs = 0;
  /** The first run that had each behaviour, and the number of all that did. */
  readonly #behaviours = new Map<string, { readonly first: Recipe; runs: number }>();

  add(recipe: Recipe, rows: readonly Row[]): void {
    this.runs++;
    for (const behaviour of behavioursOf(rows)) {
      const known = this.#behaviours.get(behaviour);
      if (known !== undefined) known.runs++;
      else if (this.#behaviours.size < behavioursMax)
        this.#behaviours.set(behaviour, { first: recipe, runs: 1 });
    }
  }

  /** The runs that had a new behaviour, each with the share of all runs that are rarer. */
  quantiles(): readonly { readonly recipe: Recipe; readonly quantile: number }[] {
    const scores = new Map<Recipe, number>();
    for (const { first, runs } of this.#behaviours.values())
      scores.set(first, (scores.get(first) ?? 0) + 1 / runs);
    return [...scores]
      .sort(([, a], [, b]) => b - a)
      .map(([recipe], at) => ({ recipe, quantile: at / this.runs }));
  }
}

export class TestCorpus implements Corpus {
  readonly failed: readonly Recipe[];
  readonly rare: readonly Recipe[];
  readonly #searches: number;
  readonly #unrepeated: Set<Recipe>;
  /** Unguided runs vary more and find less. In one ranking they would crowd out the others. */
  readonly #guided = new Ranking();
  readonly #unguided = new Ranking();
  #failure: Recipe | undefined;
  #hasNewRuns = false;

  constructor({ searches, failed, rare }: StoredRuns) {
    this.#searches = searches;
    this.failed = failed;
    this.rare = rare;
    this.#unrepeated = new Set([...failed, ...rare]);
  }

  add(recipe: Recipe, { recording, finding }: Trial): void {
    // The first run of a search is a new one, and precedes the stored ones.
    this.#hasNewRuns = !this.#unrepeated.delete(recipe) && this.#unguided.runs > 0;
    if (finding !== undefined) this.#failure = recipe;
    const ranking = 'phases' in recipe.schedule ? this.#guided : this.#unguided;
    ranking.add(recipe, recording.rows);
  }

  /** The number of stored runs that were made again. */
  get repeated(): number {
    return this.failed.length + this.rare.length - this.#unrepeated.size;
  }

  /**
   * Only a search that has passed and got beyond the stored runs can tell which of them to drop.
   */
  stored(): StoredRuns {
    const searches = this.#searches + 1;
    const latest = this.#failure === undefined ? [] : [this.#failure];
    const failed = [...new Set([...latest, ...this.failed])].slice(
      0,
      Math.max(failedMax, this.failed.length),
    );
    const ranked = [...this.#guided.quantiles(), ...this.#unguided.quantiles()]
      .sort((a, b) => a.quantile - b.quantile)
      .map(({ recipe }) => recipe);
    const mayDrop = this.#hasNewRuns && this.#failure === undefined;
    const rare = [...new Set(mayDrop ? [...ranked, ...this.rare] : [...this.rare, ...ranked])]
      .filter((recipe) => !failed.includes(recipe))
      .slice(0, Math.max(rareMax, mayDrop ? 0 : this.rare.length));
    return { searches, failed, rare };
  }
}
