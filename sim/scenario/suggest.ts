/** What a message about an unknown word in a scenario suggests. */
import { didYouMean } from '../support/suggest/index.ts';

export { nearest } from '../support/suggest/index.ts';

/** Keys that users may expect, as from the advisor's format, with an actual key and advice. */
const renamed: ReadonlyMap<string, readonly [key: string, advice: string]> = new Map([
  ['retry_config', ['retry', 'write retry, with the keys of consensus_operations directly in it']],
  ['consensus_operations', ['max_attempts', 'write its keys directly into retry']],
  ['distributed_context', ['cluster_config', 'write its keys at the top of the scenario']],
  ['configuration', ['options', 'write options, with the names that the protocol gives them']],
  ['tolerates', ['protocol', "it belongs in the protocol's module: export const tolerates = […]"]],
]);

/** Returns `; did you mean raft?`, or else the first few known words. `paths` are never listed. */
export function hint(
  word: string,
  known: readonly string[],
  what = 'known',
  paths: readonly string[] = [],
): string {
  const [meant, advice] = renamed.get(word) ?? [];
  if (meant !== undefined && known.includes(meant)) return `; ${advice}`;
  if (paths.includes(word)) return '; a file has no dots in its keys, so nest them';
  const near = didYouMean(word, [...known, ...paths]);
  if (near !== '') return near;
  if (known.length === 0) return '';
  const shown = known.slice(0, SHOWN).join(', ');
  return known.length <= SHOWN ? ` (${what}: ${shown})` : ` (${what}: ${shown}, …)`;
}

const SHOWN = 12;
