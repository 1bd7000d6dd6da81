/**
 * Writes the study site: a front page, a page and a data script per protocol, and shared scripts
 * and a stylesheet. The files are static, work from disk or from any server, and load nothing
 * external.
 */
import type { Model } from '../harness/conformance/model.ts';
import { moduleHost } from '../harness/files.ts';
import type { Home } from '../harness/home.ts';
import { collectProtocol } from './collect/protocol-data.ts';
import { slugOf } from './collect/readme-parts.ts';
import { dataScripts, readDataScript } from './data-script.ts';
import { type Card, frontPage } from './page/front-page.ts';
import { protocolPage } from './page/protocol-page.ts';
import type { ProtocolData } from './player/data.ts';
import { diagramOf } from './player/diagram.ts';
import { createPlayer, type Play } from './player/player.ts';
import { type StepDetails, stepDetailsOf } from './player/step-details.ts';

export interface StudyModel extends Model {
  readonly home: Home;
}

/** What all pages share, by the names of the files. */
export type SharedFiles = ReadonlyMap<string, string>;

export interface SiteOptions<M extends StudyModel> {
  readonly shared: SharedFiles;
  readonly write: (file: string, text: string) => void;
  /** Reads a file of the previous site. Its failing runs are tried first for each bug. */
  readonly read: (file: string) => string | undefined;
  /** Runs the work for a model, and attributes any error to the model or to Lockstep. */
  readonly collect: <T>(model: M, work: () => Promise<T>) => Promise<T>;
  /** The command that verifies the model. */
  readonly commandFor: (model: M) => string;
  /** The command that replays an event list, without the list itself. */
  readonly replayFor: (model: M) => string;
  readonly onProtocol?: (name: string, done: number) => void;
}

export interface Site {
  readonly protocols: readonly {
    readonly name: string;
    /** The file of its page. */
    readonly page: string;
    readonly bytes: number;
  }[];
}

export async function writeSite<M extends StudyModel>(
  models: readonly M[],
  { shared, write, read, collect, commandFor, replayFor, onProtocol }: SiteOptions<M>,
): Promise<Site> {
  for (const [name, text] of shared) write(name, text);
  const cards: Card[] = [];
  const protocols: Site['protocols'][number][] = [];
  for (const [done, model] of models.entries()) {
    onProtocol?.(model.name, done);
    const name = fileName(model.name, protocols);
    const former = readDataScript(read(`${name}.js`));
    const data = await collect(model, () => collectProtocol(model, model.home, former));
    const scripts = dataScripts(data);
    const play = await firstPlay(data, model.home);
    const diagram = diagramOf(play);
    const view = {
      diagram,
      details: stepDetailsOf(data, play, 0),
      phases: data.phases,
      command: commandFor(model),
      replay: replayFor(model),
    };
    const files = new Map([...scripts.shared, [`${name}.js`, scripts.own]]);
    for (const [file, text] of files) write(file, text);
    write(`${name}.html`, protocolPage(data, [...files.keys()], view));
    protocols.push({ name, page: `${name}.html`, bytes: scripts.own.length });
    cards.push({ file: `${name}.html`, data, diagram, excerpt: excerptStep(data, play) });
  }
  write('index.html', frontPage(cards));
  return { protocols };
}

/** A safe, unique file name. Model names are untrusted, and two models may share one. */
function fileName(name: string, taken: readonly { readonly name: string }[]): string {
  const slug = slugOf(name);
  const isFree = slug !== 'index' && slug !== 'study' && taken.every((each) => each.name !== slug);
  return isFree ? slug : `${slug}-${taken.length + 1}`;
}

function firstPlay(data: ProtocolData, { root = '.', load }: Home): Promise<Play> {
  const host = moduleHost(root, load);
  const player = createPlayer(data, (specifier) => host.import(specifier));
  return player.play(data.stories[0]?.events ?? []);
}

/**
 * The best step for an excerpt: the most kinds of state changed on both sides, in the shortest
 * text.
 */
function excerptStep(data: ProtocolData, play: Play): StepDetails {
  const allDetails = play.run.steps.map((_, index) => stepDetailsOf(data, play, index));
  const worth = ({ pairs }: StepDetails): number => {
    const [pair] = pairs;
    if (pair?.spec === undefined || pair.code === undefined || pairs.length > 1) return -1000;
    const code = new Set(pair.code.lines.flatMap(({ inks = [] }) => inks));
    const both = new Set(
      pair.spec.lines.flatMap(({ inks = [] }) => inks.filter((category) => code.has(category))),
    );
    const texts = [...pair.spec.lines, ...pair.code.lines].map(({ text }) => text.trim());
    return both.size * 300 - texts.join('').length;
  };
  return allDetails.reduce((best, details) => (worth(details) > worth(best) ? details : best));
}
