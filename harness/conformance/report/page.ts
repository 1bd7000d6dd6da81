/**
 * Results as one self-contained HTML page: the table of verdicts, then a section for each protocol.
 * Its first failure comes first, in the order of the terminal's report, and the rest is collapsed.
 * The page is built from the plain results alone, and all text from a protocol is escaped.
 */

import { type Markup, markup } from '../../lib/markup.ts';
import { sentence } from '../lib/text.ts';
import { noSpecificationRemark } from '../model/no-specification.ts';
import { notCheckedRemark } from '../result/accounts.ts';
import type { Failure } from '../result/result.ts';
import type { SoakFailure } from '../result/soak-result.ts';
import { checkingParts, type ProtocolResult, type VerifyResult } from '../result/verify-result.ts';
import { briefReport, causeOf, furtherFailure } from './brief.ts';
import { byTopic } from './by-topic.ts';
import { fails, failuresOf, findingsOf, reasonLines, secondsOf } from './findings.ts';
import { foldedText } from './folded-text.ts';
import { badge, filtered, filterScript, overview } from './overview.ts';
import { pageStyle } from './page-style.ts';
import { partTable } from './part-table.ts';
import { spaceTime } from './space-time.ts';

export interface PageAbout {
  /** When the run ended, formatted for display. */
  readonly date: string;
  /** The command that started the run. */
  readonly command: string;
  /** For each protocol that is not ok, the command that reproduces the problem. */
  readonly reproduce: ReadonlyMap<string, string>;
  /** For each protocol with a failing history, the relative URL of a page that steps through it. */
  readonly stages?: ReadonlyMap<string, string>;
  /** For each protocol, links to its study page and its sources: relative URLs by their text. */
  readonly links?: ReadonlyMap<string, Readonly<Record<string, string>>>;
}

/**
 * Formats results as a self-contained HTML page.
 *
 * @param result The overall verdict, and the results of `verify` for each protocol.
 * @param about The date and the commands that the page shows.
 * @returns The content of the HTML file.
 * @example
 * const about = { date: new Date().toISOString(), command: 'npm test', reproduce: new Map() };
 * const page = reportPage({ verdict: result.verdict, protocols: [result] }, about);
 * writeFileSync('report.html', page);
 */
export function reportPage(result: VerifyResult, about: PageAbout): string {
  const { verdict } = result;
  const protocols = byTopic(result.protocols);
  const text = markup`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>Lockstep: ${verdict}</title>
<meta name="viewport" content="width=device-width, initial-scale=1"><style>${pageStyle}</style></head>
<body><header><h1>Lockstep ${badge(verdict)}</h1>
<p>${about.date} &#183; <code>${about.command}</code> &#183; ${secondsOf(...protocols).toFixed(1)} s</p></header>
<main>${overview(protocols)}${protocols.map((each, index) => section(each, about, { diagram: `p${index}`, isAlone: protocols.length === 1 }))}</main>
${filterScript}</body></html>
`;
  return text.text;
}

/** `diagram` is the prefix for the IDs of the section's diagrams. */
function section(
  protocol: ProtocolResult,
  about: PageAbout,
  { diagram, isAlone }: { readonly diagram: string; readonly isAlone: boolean },
): Markup {
  const { name, topic, verdict } = protocol;
  const [first, ...others] = failuresOf(protocol);
  const again = about.reproduce.get(name);
  const stage = about.stages?.get(name);
  const next = markup`${again === undefined ? '' : markup`<p class="again">Reproduce with: <code>${again}</code></p>`}
${stage === undefined ? '' : markup`<p><a href="${stage}">Step through the failure, with specification and code side by side</a></p>`}`;
  const findings = findingsOf(protocol);
  const withoutRun = findings.filter((each) => fails(each) && !each.failure);
  const notChecked = verdict === 'ok' ? notCheckedRemark(protocol) : '';
  const parts = checkingParts.map((part) => {
    const result = protocol[part];
    if (result === undefined || protocol.omitted?.includes(part)) return undefined;
    const own = withoutRun.filter((each) => each.part === part);
    const view = partTable[part].view(result as never, own.length > 0 || (isAlone && !first));
    return markup`${view}${own.map(({ summary }) => markup`<p class="short">${summary}</p>`)}
${part === 'replay' && samplePart(protocol, `${diagram}-sample`)}`;
  });
  return markup`<section id="${name}" ${filtered(protocol)}><h2>${name} ${badge(verdict)} <small>${topic}</small></h2>${!protocol.omitted?.includes('check') ? '' : markup`<p>${noSpecificationRemark}</p>`}
${notChecked && markup`<p>${sentence(notChecked)}</p>`}${reasonLines(findings).map((line) => markup`<p>${line}</p>`)}<p class="links">${Object.entries(about.links?.get(name) ?? {}).map(([text, href]) => markup`<a href="${href}">${text}</a>`)}</p>
${first === undefined ? next : failurePart(first.failure, `${diagram}-0`, next)}
${first && others.map((other, i) => markup`<details><summary>${furtherFailure(other, first)}</summary>${failurePart(other.failure, `${diagram}-${i + 1}`)}</details>`)}
${parts}</section>`;
}

/** What went wrong, the run, the side at fault, `next`, and then the collapsed details. */
function failurePart(failure: Failure | SoakFailure, id: string, next?: Markup): Markup {
  const head = markup`<article class="failure"><h3>${sentence(failure.summary).slice(0, -1)}</h3>`;
  const details = (text: string, more?: Markup): Markup =>
    markup`${next}<details><summary>The whole report</summary>${foldedText(text)}${more}</details></article>`;
  if ('report' in failure)
    return markup`${head}${foldedText(briefReport(failure))}${details(failure.report)}`;
  const { guilty: blame, scene, story: report, whole, page, outline } = failure;
  const text =
    outline === undefined
      ? briefReport(failure)
      : [...causeOf(failure), ...(scene === undefined ? outline.run : [])].join('\n');
  return markup`${head}${text === '' ? '' : foldedText(text)}
${scene === undefined ? '' : markup`<div class="scroll tall">${spaceTime(scene, id)}</div>`}
${blame === undefined ? '' : markup`<p class="blame">Likely at fault: <strong>${blame.party}</strong>. ${sentence(blame.reason)}</p>`}
${details(whole ?? report, page === undefined ? undefined : markup`<iframe title="client history" srcdoc="${page}"></iframe>`)}`;
}

function samplePart({ replay: { sample } }: ProtocolResult, diagram: string): Markup | undefined {
  if (sample === undefined) return undefined;
  return markup`<details class="sample"><summary>A sample history</summary>
<div class="scroll tall">${spaceTime(sample, diagram)}</div></details>`;
}
