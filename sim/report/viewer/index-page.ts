/** The index of a course: its chapters, with a card for each lesson. */
import { escapeHtml } from '../../engine/index.ts';
import { masthead, sharedStyle } from '../../support/look/index.ts';
import { livePageName, type Chapter } from './chapters.ts';
import { hrefOf, type Played } from './lessons.ts';
import { protocolNames } from './live/protocols.ts';
import { doneKey, solvedKey, THEME_KEY } from './model/remembered.ts';
import { openStore } from './model/store.ts';
import { thumbnail } from './thumbnail.ts';

export interface Contents {
  readonly title: string;
  /** The paragraph below the title; empty if there is none. */
  readonly lead: string;
  readonly chapters: readonly Chapter<Played>[];
  /** The address to which the product's name leads. */
  readonly home?: string | undefined;
}

export function indexPage(contents: Contents): string {
  const { title, chapters, home } = contents;
  const all = chapters.flatMap(({ lessons }) => lessons);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>${escapeHtml(title)} · Schism</title>
<style>${sharedStyle}${STYLE}</style>
</head>
<body>
${masthead(all.length === 1 ? '1 lesson' : `${all.length} lessons`, home)}
<main>
${opening(contents)}
${chapters.map((chapter, i) => section(chapter, i, all)).join('\n')}
<footer>
<p>Made with Schism, a deterministic simulator: the same seed gives the same run everywhere. These
pages need no account and no server.</p>
</footer>
</main>
<script>${REMEMBER}</script>
</body>
</html>
`;
}

const paragraph = (text: string, kind: string): string =>
  text === '' ? '' : `<p class="${kind}" dir="auto">${escapeHtml(text)}</p>`;

/** The title, the way to the first lesson, and a link to each chapter. */
function opening({ title, lead, chapters }: Contents): string {
  const first = chapters[0]?.lessons[0];
  const links = chapters.map(
    (chapter, i) => `<li><a href="#chapter-${i + 1}" dir="auto">${escapeHtml(chapter.title)}</a>`,
  );
  return `<div class="opening">
<div>
<h1 dir="auto">${escapeHtml(title)}</h1>
${paragraph(lead, 'lead')}
${first === undefined ? '' : `<a class="begin" href="${hrefOf(first)}">Start with lesson 1 →</a>`}
</div>
${links.length < 2 ? '' : `<nav aria-label="chapters"><ol>${links.join('\n')}</ol></nav>`}
</div>`;
}

function section(chapter: Chapter<Played>, place: number, all: readonly Played[]): string {
  const cards = chapter.lessons.map((played) => card(played, all.indexOf(played) + 1));
  return `<section id="chapter-${place + 1}">
<h2 dir="auto">${escapeHtml(chapter.title)}</h2>
${paragraph(chapter.about, 'about')}
<ul>${[...cards, closingCard(chapter)].join('\n')}</ul>
</section>`;
}

/** Leads to what the student does at the end of a chapter. Empty if there is nothing to do. */
function closingCard(chapter: Chapter<Played>): string {
  const last = chapter.lessons.at(-1);
  if (chapter.live !== undefined) {
    const task = `Crash a server, cut a link, or break a rule of ${protocolNames[chapter.live]}.`;
    return actionCard(livePageName(chapter), task, '<span class="mark">live cluster</span>');
  }
  if (!last?.lesson.challenge) return '';
  return actionCard(`${hrefOf(last)}#challenge`, last.lesson.challenge.say, challengeMark(last));
}

/** The script shows it once local storage has the key. */
const tick = (key: string, text: string): string =>
  `<b hidden data-key="${escapeHtml(key)}">${text}</b>`;

const challengeMark = ({ id }: Played): string =>
  `<span class="mark">challenge</span>${tick(solvedKey(id), ' ✓ solved')}`;

const actionCard = (href: string, task: string, facts: string): string =>
  `<li><a class="action" href="${href}">
<h3>Break it yourself</h3>
${paragraph(task, 'summary')}
<p class="facts">${facts}</p>
</a></li>`;

/** A card must not reveal how its lesson ends. */
function card(played: Played, number: number): string {
  const { id, entry, lesson } = played;
  const minutes = lesson.minutes === null ? '' : ` · ${lesson.minutes} min`;
  const broken = lesson.broken === null ? '' : ' · broken on purpose';
  const challenge = lesson.challenge === null ? '' : ` ${challengeMark(played)}`;
  const { store } = openStore(played.bytes);
  store?.scan();
  return `<li><a href="${hrefOf(played)}" data-lesson="${number}">
<div class="picture">${store === null ? '' : thumbnail(store)}</div>
<h3 dir="auto"><span>${number}</span> ${escapeHtml(lesson.title)}</h3>
${paragraph(entry.lesson.summary?.trim() ?? '', 'summary')}
<p class="facts">${lesson.level}${minutes}${broken}${tick(doneKey(id), ' · ✓ done')}${challenge}</p>
</a></li>`;
}

/** Applies what the lessons' pages have put into local storage, which may be unavailable. */
const REMEMBER = `
addEventListener('pageshow', () => {
  try {
    document.documentElement.dataset.theme = localStorage.getItem('${THEME_KEY}') ?? 'auto';
    for (const tick of document.querySelectorAll('[data-key]')) {
      tick.hidden = localStorage.getItem(tick.dataset.key) === null;
    }
    const lessons = [...document.querySelectorAll('[data-lesson]')];
    const isDone = (link) => !link.querySelector('b').hidden;
    const next = lessons[lessons.findLastIndex(isDone) + 1] ?? lessons.find((one) => !isDone(one));
    const begin = document.querySelector('.begin');
    begin.href = (next ?? lessons[0]).href;
    if (next === undefined) begin.textContent = 'All done. Start again →';
    else if (lessons.some(isDone)) {
      begin.textContent = 'Go on with lesson ' + next.dataset.lesson + ' →';
    }
  } catch {}
});
`;

const STYLE = `
body { font-size: 16px; line-height: 1.5; overflow-wrap: anywhere; }
main { max-width: 78rem; margin: 0 auto; padding: 0 20px 3rem; }
.opening { display: flex; flex-wrap: wrap; gap: 1.5rem 4rem; align-items: center;
  justify-content: space-between; padding: 2.2rem 0 .4rem; }
.opening > div { flex: 1 1 24rem; max-width: 40rem; }
h1 { margin: 0 0 1rem; font-size: clamp(1.7rem, 5vw, 2.6rem); line-height: 1.15;
  letter-spacing: -.02em; }
.lead { margin: 0 0 1.4rem; font-size: 1.1rem; color: var(--quiet); }
.begin { display: inline-block; padding: .6rem 1.2rem; font-weight: 600; color: var(--paper);
  text-decoration: none; background: var(--accent); border-radius: 8px; }
nav { flex: 0 1 22rem; }
nav ol { margin: 0; padding-left: 1.6rem; color: var(--quiet); }
nav a { text-decoration: none; }
nav a:hover { text-decoration: underline; }
section { padding-top: 2.4rem; }
h2 { margin: 0; font-size: 1.4rem; }
.about { margin: .2rem 0 0; color: var(--quiet); }
ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(14rem, 100%), 1fr));
  gap: 1rem; margin: 1rem 0 0; padding: 0; list-style: none; }
ul a { display: flex; flex-direction: column; box-sizing: border-box; height: 100%;
  overflow: hidden; color: inherit; text-decoration: none; background: var(--raised);
  border: 1px solid var(--line); border-radius: 10px; }
ul a:hover { border-color: var(--accent); }
ul a:is(:hover, :focus) h3 { color: var(--accent); }
.picture { padding: .8rem; background: var(--panel); border-bottom: 1px solid var(--line); }
.picture svg { display: block; width: 100%; }
h3 { margin: .7rem .9rem .2rem; font-size: 1rem; line-height: 1.3; }
h3 span { font-weight: 400; color: var(--quiet); }
.summary { margin: 0 .9rem; font-size: .9rem; line-height: 1.4; }
.facts { margin: auto .9rem .7rem; padding-top: .5rem; font-size: .8rem; color: var(--quiet); }
.facts b { color: var(--good); }
.mark { padding: .05rem .5rem; font-weight: 600; color: var(--paper); white-space: nowrap;
  background: var(--accent); border-radius: 1rem; }
ul a.action { background: var(--chosen); border-color: var(--accent); }
footer { margin-top: 3rem; font-size: .9rem; color: var(--quiet); }
@media (max-width: 600px) { main { padding-inline: 12px; } }
`;
