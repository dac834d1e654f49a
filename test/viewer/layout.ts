/** Measures the boxes on the stage: is any text too small, cut off, or on top of another? */
import type { Page } from 'playwright-core';

/** It runs in the page, whose types the tests do not have. */
const MEASURE = `(() => {
  const problems = [];
  const stage = document.querySelector('.stage');
  const isIn = (a, b) =>
    a.left >= b.left - 1 && a.right <= b.right + 1 &&
    a.top >= b.top - 3 && a.bottom <= b.bottom + 3;
  const overlap = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
  const screen = new DOMRect(0, 0, innerWidth, innerHeight);
  const texts = [];
  const walker = document.createTreeWalker(stage, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    const [parent, text] = [node.parentElement, node.data.trim()];
    if (text === '' || parent.closest('.sr, select')) continue;
    if (!parent.checkVisibility({ visibilityProperty: true })) continue;
    if (parseFloat(getComputedStyle(parent).fontSize) < 16) problems.push('small: ' + text);
    const frames = ['button, td, th, p, li', '.ring, .logs, .side, .lesson']
      .map((kind) => parent.closest(kind)?.getBoundingClientRect() ?? screen);
    const range = document.createRange();
    range.selectNode(node);
    for (const box of range.getClientRects()) {
      const isWhole = [screen, ...frames].every((frame) => isIn(box, frame));
      if (!isWhole) problems.push('cut off: ' + text);
      const under = texts.find((other) => other.node !== node && overlap(other.box, box));
      if (under) problems.push('overlap: ' + text + ' / ' + under.text);
      texts.push({ node, text, box });
    }
  }
  if (texts.length < 10) problems.push('the stage is empty');
  const { scrollWidth, scrollHeight } = document.documentElement;
  if (scrollWidth > innerWidth || scrollHeight > innerHeight) problems.push('the page scrolls');
  return [...new Set(problems)];
})()`;

export const projectors = [
  { width: 1366, height: 768 },
  { width: 1920, height: 1080 },
] as const;

export const layoutProblems = (page: Page): Promise<string[]> => page.evaluate(MEASURE);

/** How many words and numbers are on the stage, beside the caption, its rule and the logs. */
export const wordsBeside = (page: Page): Promise<number> =>
  page.evaluate(`{
    const words = (selector) => [...document.querySelectorAll(selector)]
      .flatMap((element) => element.innerText.split(/\\s+/))
      .filter((word) => /\\w/.test(word)).length;
    words('.stage') - words('#lesson-text, .rule-line, .caption, .logs, option:not(:checked)');
  }`);

/** Waits until the stage shows what was last asked for. */
export async function settled(page: Page): Promise<void> {
  await page.evaluate(`new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error('the stage does not settle')), 100_000);
    const look = () =>
      document.querySelector('[data-settled=true]') ? resolve() : setTimeout(look, 10);
    setTimeout(look);
  })`);
}

/** Moves the timeline of a live cluster, also past its end, so that no test waits for time. */
export async function goTo(page: Page, ms: number): Promise<void> {
  await page.evaluate(`{
    const slider = document.querySelector('[aria-label=time]');
    slider.max = Math.max(slider.max, ${ms});
    slider.value = ${ms};
    slider.dispatchEvent(new Event('input', { bubbles: true }));
  }`);
  await settled(page);
}
