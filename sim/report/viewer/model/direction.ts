/** The writing direction of a teacher's text. */

const RIGHT_TO_LEFT = /[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}]/u;

/** That of most words. A browser goes by the first letter, which is often a node's name. */
export function directionOf(text: string): 'rtl' | 'auto' {
  const words = text.match(/[\p{L}\p{M}]{2,}/gu) ?? [];
  const reversed = words.filter((word) => RIGHT_TO_LEFT.test(word));
  return 2 * reversed.length > words.length ? 'rtl' : 'auto';
}
