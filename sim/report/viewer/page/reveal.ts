/** Scrolls a picture that is larger than its frame to what the current step is about. */

/**
 * Scrolls `frame` from its top just far enough to show the matching elements, or else the first of
 * them. Unlike `scrollIntoView`, it does not move the page.
 */
export function reveal(frame: HTMLElement, selector: string): void {
  const boxes = [...frame.querySelectorAll(selector)].map((one) => one.getBoundingClientRect());
  const [first, last] = [boxes[0], boxes.at(-1)];
  if (first === undefined || last === undefined) return;
  const { top, bottom } = frame.getBoundingClientRect();
  // A sticky heading covers this much of the frame.
  const covered = Number.parseFloat(getComputedStyle(frame).scrollPaddingTop) || 0;
  frame.scrollTop += Math.min(
    Math.ceil(last.bottom - bottom),
    Math.floor(first.top - top - covered),
  );
}
