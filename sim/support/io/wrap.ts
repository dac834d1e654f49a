/** Folds long lines at a space, under their own column. */
import { stripVTControlCharacters } from 'node:util';
import { maskSecrets } from './secrets.ts';
import type { Style } from './style.ts';

/** A file or a pipe gets whole lines, which suit `grep` and any window. */
export function widthOf({ io }: Pick<Style, 'io'>): number {
  return io.out.isTty ? io.out.columns : Infinity;
}

/** `text` after `lead`, with a hanging indent. A word that is too long stays whole. */
export function wrapped(lead: string, text: string, width: number): string {
  const lengthOf = (part: string): number => stripVTControlCharacters(part).length;
  const indent = lengthOf(lead);
  const rows = text.split('\n').flatMap((paragraph) => {
    if (indent + lengthOf(paragraph) <= width) return [paragraph];
    const own: string[] = [];
    // A secret with a space in it could not be masked once it is folded.
    for (const word of maskSecrets(paragraph).split(' ')) {
      const last = own.at(-1);
      const isFull = last !== undefined && indent + lengthOf(`${last} ${word}`) > width;
      if (last === undefined || (isFull && word !== '' && last.trim() !== '')) own.push(word);
      else own[own.length - 1] = `${last} ${word}`;
    }
    return own.map((row) => row.trimEnd());
  });
  return rows.map((row, i) => `${i === 0 ? lead : ' '.repeat(indent)}${row}\n`).join('');
}

/** A sentence of a report, indented. */
export function noteText(text: string, style: Pick<Style, 'io'>): string {
  return wrapped('  ', text, widthOf(style));
}
