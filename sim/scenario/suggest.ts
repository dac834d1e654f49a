/** "Did you mean …?": the known word that is nearest to an unknown one. */
import { distance } from 'fastest-levenshtein';

/** Returns the closest known word, if the difference is small enough to be a typo. */
export function nearest(word: string, known: readonly string[]): string | null {
  let best: string | null = null;
  let least = Math.max(2, Math.floor(word.length / 3)) + 1;
  for (const candidate of known) {
    const d = distance(word.toLowerCase(), candidate.toLowerCase());
    // A word of two letters is not "near" to one that shares none of them.
    if (d >= least || d >= Math.max(word.length, candidate.length)) continue;
    best = candidate;
    least = d;
  }
  return best ?? known.find((candidate) => candidate.endsWith(`/${word}`)) ?? null;
}

/** Keys that users may expect from the advisor's format, with the actual key and advice. */
const renamed: ReadonlyMap<string, readonly [key: string, advice: string]> = new Map([
  ['retry_config', ['retry', 'write retry, with the keys of consensus_operations directly in it']],
  ['consensus_operations', ['max_attempts', 'write its keys directly into retry']],
  ['distributed_context', ['cluster_config', 'write its keys at the top of the scenario']],
  ['configuration', ['options', 'write options, with the names that the protocol gives them']],
]);

/** Returns `; did you mean raft?`, or else the first few known words. */
export function hint(word: string, known: readonly string[], what = 'known'): string {
  const [meant, advice] = renamed.get(word) ?? [];
  if (meant !== undefined && known.includes(meant)) return `; ${advice}`;
  const near = nearest(word, known);
  if (near !== null) return `; did you mean ${near}?`;
  if (known.length === 0) return '';
  const shown = known.slice(0, SHOWN).join(', ');
  return known.length <= SHOWN ? ` (${what}: ${shown})` : ` (${what}: ${shown}, …)`;
}

const SHOWN = 12;
