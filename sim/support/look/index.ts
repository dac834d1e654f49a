/** The colours, the type and the header that all of Schism's pages share. */

/** The light and the dark value of each CSS variable. */
const COLOURS: Readonly<Record<string, readonly [light: string, dark: string]>> = {
  paper: ['#ffffff', '#14171c'],
  panel: ['#f6f7f9', '#1b1f26'],
  raised: ['#ffffff', '#242932'],
  ink: ['#1a1e25', '#e6e9ee'],
  quiet: ['#545c6a', '#a5aebc'],
  faint: ['#8d95a3', '#707887'],
  line: ['#d5d9e0', '#363d49'],
  accent: ['#00569a', '#7cc4ff'],
  bad: ['#b3261e', '#ff8f85'],
  good: ['#00664a', '#5fd3a8'],
  warn: ['#8a5300', '#ffbe5c'],
  cursor: ['#8a0f6c', '#ff8fdf'],
  chosen: ['#e1edfa', '#22364d'],
  'tint-bad': ['#fdf1f0', '#331d1e'],
  'tint-warn': ['#fdf6ea', '#2e2618'],
  'cut-a': ['#0072b21c', '#56b4e926'],
  'cut-b': ['#e69f002b', '#e69f0026'],
  'cut-c': ['#009e7324', '#009e732e'],
};

/** Not `light-dark()`: a canvas reads these variables, and cannot resolve that function. */
function palette(scheme: 'light' | 'dark'): string {
  const variables = Object.entries(COLOURS).map(
    ([name, [light, dark]]) => `--${name}: ${scheme === 'light' ? light : dark};`,
  );
  return `color-scheme: ${scheme}; ${variables.join(' ')}`;
}

/** It comes before a page's own style. `data-theme` on the root overrides the system's scheme. */
export const sharedStyle: string = `
:root { ${palette('light')} }
:root[data-theme='dark'] { ${palette('dark')} }
@media (prefers-color-scheme:dark) { :root:not([data-theme='light']) { ${palette('dark')} } }
:root { font-family: system-ui, 'Segoe UI', sans-serif;
  --mono: ui-monospace, 'SF Mono', 'DejaVu Sans Mono', Menlo, Consolas, monospace; }
body { margin: 0; color: var(--ink); background: var(--paper); }
a { color: var(--accent); }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 1px; }
.masthead { display: flex; gap: 0 1em; align-items: center; box-sizing: border-box;
  min-height: 44px; padding: 4px 20px; color: var(--quiet); background: var(--panel);
  border-bottom: 1px solid var(--line); }
.masthead a { text-decoration: none; }
.brand { display: inline-flex; flex: none; gap: .4em; align-items: center;
  font-size: 17px; font-weight: 700; letter-spacing: -.01em; color: var(--ink); }
.brand::before { width: 1.15em; height: 1.15em; content: ''; border-radius: 50%;
  background: linear-gradient(115deg, var(--accent) 44%, transparent 46% 54%, #e69f00 56%); }
@media (max-width: 600px) { .masthead { padding-inline: 12px; } }
`;

/**
 * The header of a page that Node writes. `kind` says what the page is, and `home` is where the
 * product's name leads. Neither is escaped.
 */
export function masthead(kind: string, home?: string): string {
  const brand =
    home === undefined
      ? '<span class="brand">Schism</span>'
      : `<a class="brand" href="${home}">Schism</a>`;
  return `<header class="masthead">${brand}<span>${kind}</span></header>`;
}
