/** Scrolls a picture that is larger than its frame to what the current step is about. */

/**
 * Scrolls `frame` as little as it must to show the matching elements, or else the first of them.
 * Unlike `scrollIntoView`, it does not move the page.
 */
export function reveal(frame: HTMLElement, selector: string): void {
  const { top, bottom } = frame.getBoundingClientRect();
  for (const element of [...frame.querySelectorAll(selector)].toReversed()) {
    frame.scrollTop += Math.max(0, Math.ceil(element.getBoundingClientRect().bottom - bottom));
    frame.scrollTop -= Math.max(0, top - element.getBoundingClientRect().top);
  }
}
