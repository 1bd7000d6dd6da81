/**
 * The colours and type that the report page and the study site share, in a light and a dark theme.
 */
import { Markup } from '../../lib/markup.ts';

/**
 * Each colour as `[light, dark]`. Five of them are the categories that link a specification with
 * its code.
 */
const colours: Readonly<Record<string, readonly [string, string]>> = {
  ink: ['#1b2330', '#e7e9ed'],
  soft: ['#5b6577', '#a3acba'],
  faint: ['#646d7d', '#909aa9'],
  paper: ['#fbfaf6', '#14171c'],
  card: ['#fff', '#1b1f26'],
  line: ['#e4e1d8', '#2e343e'],
  fill: ['#f2f0ea', '#242932'],
  now: ['#fff1c7', '#3a3317'],
  link: ['#1f5fc4', '#8ab4ff'],
  memory: ['#1f5fc4', '#8ab4ff'],
  disk: ['#a05200', '#efb065'],
  network: ['#08766a', '#62d2c0'],
  clock: ['#646974', '#a0a6b1'],
  faults: ['#b3261e', '#ff9085'],
  ok: ['#26764a', '#7fd3a0'],
  unknown: ['#8a6100', '#e8c260'],
  vacuous: ['#7a3fae', '#c9a0f2'],
  'memory-fill': ['#e6eefb', '#1d2c49'],
  'disk-fill': ['#faecd9', '#3a2b17'],
  'network-fill': ['#ddf2ee', '#15352f'],
  'clock-fill': ['#eeedea', '#272c34'],
  'faults-fill': ['#fce8e6', '#41211e'],
  'ok-fill': ['#def2e5', '#173326'],
  'unknown-fill': ['#faeecb', '#3a3016'],
  'vacuous-fill': ['#f0e4fa', '#33224a'],
  'tone-0': ['#24794c', '#55b684'],
  'tone-1': ['#2f72b3', '#69aae4'],
  'tone-2': ['#996100', '#dca63d'],
  'tone-3': ['#7d5cb8', '#ab90dd'],
  'tone-4': ['#1f7f88', '#7fbdc3'],
  'tone-5': ['#ad4f6c', '#de8da3'],
  'tone-6': ['#62738c', '#8d9cb3'],
  'tone-7': ['#8a6538', '#c29f76'],
};

const fonts: Readonly<Record<string, string>> = {
  mono: '"JetBrains Mono", ui-monospace, SFMono-Regular, Menlo, Consolas, "DejaVu Sans Mono", monospace',
  sans: 'Inter, system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, sans-serif',
};

/** Declares the variables for a selector: all of them, or those that `rules` use. */
export function variablesFor(selector: string, rules?: string): string {
  const declared = (all: readonly (readonly [string, string])[]): string =>
    all
      .filter(([name]) => rules?.includes(`var(--${name})`) ?? true)
      .map(([name, value]) => `--${name}:${value}`)
      .join(';');
  const inTheme = (theme: 0 | 1): string =>
    declared(Object.entries(colours).map(([name, values]) => [name, values[theme]]));
  return `${selector} { ${inTheme(0)};${declared(Object.entries(fonts))} }
@media (prefers-color-scheme: dark) { ${selector} { ${inTheme(1)} } }`;
}

export const theme = new Markup(`${variablesFor(':root')}
:root { color-scheme: light dark; }
* { box-sizing: border-box; } [hidden] { display: none !important; }
body { margin: 0; background: var(--paper); color: var(--ink); font: 15px/1.5 var(--sans); -webkit-text-size-adjust: 100%; }
a { color: var(--link); text-decoration-thickness: 1px; text-underline-offset: 3px; }
:focus-visible { outline: 2px solid var(--link); outline-offset: 2px; }
h1, h2 { letter-spacing: -0.02em; line-height: 1.15; }`);
