/** Which keys belong to the control that has the focus, and not to the page. */

const TEXT = 'input:not([type=range], [type=radio], [type=checkbox]), textarea';
const OF_A_LIST = ['ArrowUp', 'ArrowDown', 'Enter', 'Tab', 'Escape'];

/**
 * A list keeps the focus after a choice. It gets only the keys that move in it, because the browser
 * would take any other key for a new choice. This prevents that.
 */
export function isForField(event: KeyboardEvent): boolean {
  const { target, key } = event;
  if (!(target instanceof HTMLElement)) return false;
  if (!target.matches('select')) return target.matches(TEXT);
  if (OF_A_LIST.includes(key) || /^F\d/.test(key)) return true;
  event.preventDefault();
  return false;
}
