/** Checks that a page shows what it talks about, in the window that a phone's browser leaves. */
import type { Page } from 'playwright-core';

export const PHONE = { width: 390, height: 664 };

/** In the page: the matching elements whose top or bottom is covered, clipped or off the screen. */
const HIDDEN = `(selector) => [...document.querySelectorAll(selector)].filter((element) => {
  const { left, right, top, bottom } = element.getBoundingClientRect();
  // The middle of a row may be the gap between two cells.
  const x = element.matches('tr') ? left + 10 : (left + right) / 2;
  const isSeen = (y) => element.contains(document.elementFromPoint(x, y));
  return left < 0 || right > innerWidth || !isSeen(top + 2) || !isSeen(bottom - 2);
}).map((element) => element.innerText.replaceAll(/\\s+/g, ' '))`;

export const hidden = (page: Page, selector: string): Promise<string[]> =>
  page.evaluate(`(${HIDDEN})(${JSON.stringify(selector)})`);

/** Every node and row counts, because a caption also speaks of nodes outside its `focus`. */
const NEEDED = `.rule-line, .node, .lamps li, .logs tbody tr, .harm, .say, .question label,
  .answer p, .attempts li, .buttons > *`;

/** It guesses wrongly, because that answer takes the most room. */
const WALK = `(async () => {
  const problems = [];
  const { answer } = JSON.parse(document.getElementById('schism-source').textContent).lesson;
  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  for (let screen = 1; ; screen++) {
    do await frame(); while (!document.querySelector('[data-settled=true]'));
    await frame();
    const found = (${HIDDEN})(${JSON.stringify(NEEDED)});
    const columns = document.querySelector('.logs thead').innerText;
    const caption = document.querySelector('#lesson-text > .say')?.innerText ?? '';
    for (const [words, at] of caption.matchAll(/(?:index|slot) ([1-9])/gi)) {
      if (!columns.includes(at)) found.push(words);
    }
    problems.push(...found.map((text) => 'screen ' + screen + ' hides ' + text));
    document.querySelectorAll('.question input')[answer === 1 ? 1 : 0]?.click();
    const next = document.querySelector('#lesson-next');
    if (next === null) return problems;
    next.click();
  }
})()`;

/** Goes through the open lesson to its end. Returns what each of its screens hides. */
export const hiddenInLesson = (page: Page): Promise<string[]> => page.evaluate(WALK);
