/** The result of checking one specification as a self-contained page, for `check --html`. */

import { markup } from '../../lib/markup.ts';
import type { MessageChart } from '../result/message-chart.ts';
import { foldedText } from './folded-text.ts';
import { messageChartView } from './message-chart-view.ts';
import { pageStyle } from './page-style.ts';

export interface CounterexamplePage {
  /** The name of the root module. */
  readonly module: string;
  /** The verdict, and what is violated. */
  readonly summary: string;
  /** The report that the terminal shows. */
  readonly report: string;
  /** Absent if there is no counterexample. */
  readonly chart: MessageChart | undefined;
}

export function counterexamplePage({ module, summary, report, chart }: CounterexamplePage): string {
  return markup`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="generator" content="lockstep check"><title>Lockstep: ${module}</title>
<meta name="viewport" content="width=device-width, initial-scale=1"><style>${pageStyle}</style></head>
<body><header><h1>${module}</h1><p>${summary}</p></header>
<main>${chart && markup`<section>${messageChartView(chart, { id: 'run' })}</section>`}
<details${!chart && markup` open`}><summary>The whole report</summary>${foldedText(report)}</details></main></body></html>
`.text;
}
