/** The shipped lessons, and their list by lectures. They lie one folder below the home page. */
import { lectureOf, lectures, type Lecture, type Played } from '../../sim/report/viewer/lessons.ts';
import { card, hrefOf, indexPage, lessonPages } from '../../sim/report/viewer/site.ts';
import type { SiteFile } from '../../sim/report/viewer/site.ts';

const LECTURES: Readonly<Record<Lecture, readonly [string, string]>> = {
  intro: ['Introduction', 'Start here. It assumes nothing, and any lecture can follow it.'],
  raft: ['Raft', 'A leader copies its log. Most lessons remove one rule to show why it is there.'],
  'multi-paxos': ['Paxos', 'From one value to a log, with any server free to propose.'],
  pbft: ['PBFT', 'Agreement although some servers lie.'],
  others: ['Beyond consensus', 'Transactions, clocks, broadcast and weaker guarantees.'],
};

export const lessonFiles = (all: readonly Played[]): SiteFile[] =>
  lessonPages(all, shippedIndex(all));

function shippedIndex(all: readonly Played[]): string {
  const sections = lectures.map((lecture) => {
    const [title, text] = LECTURES[lecture];
    const cards = all.flatMap((played, i) =>
      lectureOf(played.entry) === lecture ? [card(played, i + 1)] : [],
    );
    const list = `<ul>\n${cards.join('\n')}\n</ul>`;
    return cards.length === 0 ? '' : `<h2>${title}</h2>\n<p>${text}</p>\n${list}`;
  });
  const [first] = all;
  const body = `<header>
<nav><a href="../index.html">← Schism</a></nav>
<h1>Watch protocols break</h1>
<p class="lead">${all.length} short runs of distributed protocols. You guess what will happen; then
you follow every message, and see the state of every node; then you change a rule, and watch
another outcome.</p>
${first === undefined ? '' : `<a class="begin" href="${hrefOf(first)}">Start with lesson 1 →</a>`}
</header>
${sections.join('\n')}`;
  return indexPage(`Schism: ${all.length} lessons on distributed protocols`, body);
}
