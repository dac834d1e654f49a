/** The static site of the shipped lessons, or of a teacher's. It needs no server. */
import { escapeHtml } from '../../engine/index.ts';
import { embedded, pageOf } from './html.ts';
import type { Played } from './lessons.ts';
import type { PageSource } from './model/source.ts';
import { openStore } from './model/store.ts';
import { thumbnail } from './thumbnail.ts';

export interface SiteFile {
  /** Relative to the site's folder. */
  readonly path: string;
  readonly text: string;
}

/** The page of one lesson. `around` links to the list of lessons and to the next lesson. */
export function lessonPage(
  { entry, lesson, bytes, own }: Played,
  around: Pick<PageSource, 'index' | 'next'> = {},
): string {
  const name = `${entry.id.replaceAll('/', '-')}.msgpack`;
  const module = own?.script ? { own: own.script } : {};
  return pageOf({ traces: [embedded(name, bytes)], lesson, ...module, ...around });
}

export const siteOf = (all: readonly Played[], title: string): SiteFile[] =>
  lessonPages(all, teachersIndex(all, title));

/** The page `index`, which lists the lessons, and a page for each. */
export function lessonPages(all: readonly Played[], index: string): SiteFile[] {
  const pages = all.map((played, i) => {
    const after = all[i + 1];
    const next = after && { title: after.lesson.title, href: hrefOf(after) };
    const around = { index: 'index.html', ...(next && { next }) };
    return { path: pageName(played), text: lessonPage(played, around) };
  });
  return [{ path: 'index.html', text: index }, ...pages];
}

export function pageName({ entry }: Played): string {
  return `${entry.id.replaceAll('/', '-')}.html`;
}

export const hrefOf = (played: Played): string => encodeURIComponent(pageName(played));

/** Each subfolder is a section. */
function teachersIndex(all: readonly Played[], title: string): string {
  const folders = all.map(({ entry }) => entry.id.split('/').slice(1, -1).join(' / '));
  const sections = [...new Set(folders)].map((folder) => {
    const cards = all.flatMap((played, i) => (folders[i] === folder ? [card(played, i + 1)] : []));
    return `<h2 dir="auto">${escapeHtml(folder || 'Lessons')}</h2>\n<ul>${cards.join('\n')}</ul>`;
  });
  return indexPage(title, `<h1 dir="auto">${escapeHtml(title)}</h1>\n${sections.join('\n')}`);
}

export function indexPage(title: string, body: string): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>${escapeHtml(title)}</title>
<style>${STYLE}</style>
</head>
<body>
<main>
${body}
<footer>
<p>Made with Schism, a deterministic simulator: the same seed gives the same run everywhere. Each
page runs by itself: no account, no server.</p>
</footer>
</main>
<script>${MARK_DONE}</script>
</body>
</html>
`;
}

/** A card must not reveal how its lesson ends. */
export function card(played: Played, number: number): string {
  const { entry, lesson } = played;
  const minutes = lesson.minutes === null ? '' : ` · ${lesson.minutes} min`;
  const facts = ` · ${lesson.level}${minutes}`;
  const { store } = openStore(played.bytes);
  store?.scan();
  return `<li><a href="${hrefOf(played)}" data-lesson="${escapeHtml(entry.id)}">
${store === null ? '' : thumbnail(store)}
<h3 dir="auto"><span>${number}</span> ${escapeHtml(lesson.title)}</h3>
<p class="facts">${escapeHtml(entry.protocol)}${facts}<b hidden> · ✓ done</b></p>
</a></li>`;
}

/** Marks finished lessons, which `page/lesson-state.ts` records in local storage. */
const MARK_DONE = `
function mark() {
  for (const link of document.querySelectorAll('[data-lesson]')) {
    const isDone = localStorage.getItem('schism done ' + link.dataset.lesson) !== null;
    link.querySelector('b').hidden = !isDone;
  }
}
addEventListener('pageshow', mark);
`;

const STYLE = `
:root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif;
  --ink: light-dark(#1b1f26, #e8eaee); --paper: light-dark(#fff, #15181d);
  --panel: light-dark(#f5f6f8, #1d2128); --quiet: light-dark(#555d6b, #a6afbd);
  --accent: light-dark(#005a9c, #7cc4ff); --bad: light-dark(#b3261e, #ff8f85);
  --good: light-dark(#00664a, #5fd3a8); --line: light-dark(#c3c9d3, #434b58); }
body { margin: 0; color: var(--ink); background: var(--paper); }
main { max-width: 76rem; margin: 0 auto; padding: 3rem 1.2rem 4rem; }
h1 { font-size: 2.6rem; line-height: 1.15; margin: 0; letter-spacing: -.02em; }
h2 { margin: 3rem 0 0; } h2 + p { margin: .2rem 0 0; color: var(--quiet); }
h3 { margin: .8rem 0 .3rem; font-size: 1.1rem; } h3 span { color: var(--quiet); font-weight: 400; }
.lead { max-width: 46rem; font-size: 1.15rem; }
.begin { display: inline-block; padding: .6rem 1.2rem; border-radius: 8px; font-weight: 600;
  color: var(--paper); background: var(--accent); text-decoration: none; }
ul { list-style: none; padding: 0; display: grid; gap: 1.2rem;
  grid-template-columns: repeat(auto-fill, minmax(min(16rem, 100%), 1fr)); }
li a { display: flex; flex-direction: column; height: 100%; box-sizing: border-box;
  padding: 1rem 1.1rem; color: inherit; text-decoration: none; background: var(--panel);
  border: 1px solid var(--line); border-radius: 10px; }
li a:hover { border-color: var(--accent); }
li a:hover h3, li a:focus h3 { color: var(--accent); }
li svg { width: 100%; }
a:focus-visible { outline: 3px solid var(--accent); outline-offset: 2px; }
nav { margin: -1.5rem 0 2rem; }
nav a { color: var(--accent); font-weight: 600; text-decoration: none; }
.facts { margin: auto 0 0; color: var(--quiet); font-size: .9rem; }
.facts b { color: var(--good); }
footer { margin-top: 3rem; color: var(--quiet); }
`;
