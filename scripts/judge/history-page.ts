/** The page of `judge --html`: the violation or the verdict, and then the plots. */

import { stripVTControlCharacters } from 'node:util';
import { plotsOf, readTimeline, withSection, wordsPage } from '../../harness/consistency/api.ts';
import { formatOf } from './history-file.ts';
import type { HistoryReport } from './history-report.ts';
import type { HistorySource } from './history-source.ts';

/** `format`: the value of --format. */
export function historyPage(
  report: HistoryReport,
  source: HistorySource,
  format: string | undefined,
): string {
  const words = (): string => stripVTControlCharacters(report.explanation().join('\n')).trim();
  const picture = report.verdict === 'violation' ? report.page?.() : undefined;
  const page = picture ?? wordsPage(`[${report.verdict}] ${report.summary}`, words());
  return withSection(page, plotsOf(readTimeline(source.files, formatOf(source, format))));
}
