/** "Did you mean …?": the known names that an unknown one may stand for. */
import { distance } from 'fastest-levenshtein';

/** A word that fits more names than this says too little. */
const MOST_NAMES = 3;

/** Returns the name that was most likely meant, or null. */
export function nearest(word: string, known: readonly string[]): string | null {
  return meantBy(word, known)[0] ?? null;
}

/** Returns `; did you mean raft?`, or an empty string. */
export function didYouMean(word: string, known: readonly string[]): string {
  const names = meantBy(word, known);
  return names.length === 0 ? '' : `; did you mean ${names.join(' or ')}?`;
}

/** One wrong letter is likelier than a shortened name, and that is likelier than several. */
function meantBy(word: string, known: readonly string[]): string[] {
  const close = misspelt(word, known, 1);
  if (close.length > 0) return close;
  const longer = containing(word, known);
  if (longer.length > 0 && longer.length <= MOST_NAMES) return longer;
  return misspelt(word, known, Math.max(2, Math.floor(word.length / 3)));
}

/** The first of the closest names, if it is at most `mostEdits` away. */
export function misspelt(word: string, known: readonly string[], mostEdits: number): string[] {
  // Another number, such as that of a later release, is no typo.
  if (/^[\d.]+$/.test(word)) return known.includes(word) ? [word] : [];
  let best: string[] = [];
  let least = mostEdits + 1;
  for (const name of known) {
    const edits = distance(word.toLowerCase(), name.toLowerCase());
    // A word of two letters is not near to one that shares none of them.
    if (edits >= least || edits >= Math.max(word.length, name.length)) continue;
    best = [name];
    least = edits;
  }
  return best;
}

/**
 * The paths that end in `word`. Or else the shortest names that have its parts in a row, such as
 * `multi-paxos` for `paxos`.
 */
function containing(word: string, known: readonly string[]): string[] {
  const paths = known.filter((name) => name.endsWith(`.${word}`) || name.endsWith(`/${word}`));
  if (paths.length > 0) return [...new Set(paths)];
  const spaced = (name: string): string => ` ${partsOf(name).join(' ')} `;
  const wanted = spaced(word);
  const found = [...new Set(known)].filter((name) => spaced(name).includes(wanted));
  const fewest = Math.min(...found.map((name) => partsOf(name).length));
  return found.filter((name) => partsOf(name).length === fewest);
}

function partsOf(name: string): string[] {
  const separated = name.replaceAll(/([a-z])([A-Z])/g, '$1 $2');
  return separated.toLowerCase().match(/[\p{L}\d]+/gu) ?? [name];
}
