/** Adds the style that all pages share. It comes first, so that a page's own rules override it. */
import { sharedStyle } from '../../../support/look/index.ts';

export function addSharedStyle(): void {
  const element = document.createElement('style');
  element.textContent = sharedStyle;
  document.head.prepend(element);
}
