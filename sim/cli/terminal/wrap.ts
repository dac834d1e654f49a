/** Word wrapping for help and lists, which are folded in a pipe too. */
import { parse } from 'node:path';
import { widthOf, wrapped } from '../../support/io/index.ts';
import type { Session } from './session.ts';

const WIDEST = 100;

/** Returns a function that wraps `text` after the prefix `lead`, with a hanging indent. */
export function wrapper(session: Session): (lead: string, text: string) => string {
  return (lead, text) => wrapped(lead, text, Math.min(widthOf(session), WIDEST));
}

/** The first lines of a run or a search: what is tested, and its name unless it is the file's. */
export function headText(what: string, file: string, name: string, session: Session): string {
  const printable = (text: string): string => text.replaceAll(/[^\P{Cc}\n]/gu, ' ');
  const folded = (text: string): string =>
    wrapped('', printable(text.trimEnd()), widthOf(session)).trimEnd();
  const second = name === parse(file).name ? '' : `${session.paint.dim(folded(name))}\n`;
  return `${session.paint.bold(folded(what))}\n${second}\n`;
}
