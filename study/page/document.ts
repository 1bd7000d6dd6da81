/** The frame of every page: the head, and the bar with the search. */
import { lanesStyle } from '../../harness/conformance/report/lanes.ts';
import { Markup, markup } from '../../harness/conformance/report/markup.ts';
import { theme } from '../../harness/conformance/report/theme.ts';

export interface Frame {
  readonly title: string;
  /** The page's place in the book. */
  readonly crumbs?: Markup | undefined;
  /** For the page of a protocol: its name, which is also that of its data scripts. */
  readonly protocol?: string;
}

export function documentOf({ title, crumbs, protocol }: Frame, main: Markup): string {
  return markup`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>${title}</title><meta name="viewport" content="width=device-width,initial-scale=1"><style>${theme}${new Markup(lanesStyle)}</style><link rel="stylesheet" href="study.css"><link rel="icon" href="data:,"></head>
<body${protocol && markup` data-protocol="${protocol}"`}><header class="site wide"><nav aria-label="Place in the book"><a class="brand" href="index.html">Lockstep</a>${crumbs}</nav>
<form class="search" role="search"><input type="search" id="search" placeholder="Search: DNS, backoff, 10.1" aria-label="Search the site" autocomplete="off"><ol id="found" hidden></ol></form></header>
${main}
<script src="search.js" defer></script>${protocol && markup`<script src="study.js" defer></script>`}</body></html>
`.text;
}
