/** Pages and comments describe the present. A release's number only explains what it has stored. */
import { lineOf, type Finding, type SourceFile } from './source.ts';

/** Not in quotes, where it is a value, nor in the name of a file or in an address. */
const RELEASE = /(?<![\w./'"`@=-])0\.[1-9]\d*\.0(?![\w'`-]|\.\w)/;
const STORED = /\b(?:trace|journal|link|key|file|stored|saved)s?\b/i;
/** Lines up to an empty one. Each row of a table stands alone. */
const PASSAGE = /\S.*(?:\n *[^\s|].*)*/g;

/** `prose` is the file's text, with everything that is not prose replaced by spaces. */
export function checkHistory({ path, text }: SourceFile, prose: string = text): Finding[] {
  if (!RELEASE.test(prose)) return [];
  return [...prose.matchAll(PASSAGE)]
    .filter(([passage]) => RELEASE.test(passage) && !STORED.test(passage))
    .map(({ index }) => ({
      path,
      line: lineOf(text, index),
      message: 'say what holds today, or which stored file of that release this is about',
    }));
}
