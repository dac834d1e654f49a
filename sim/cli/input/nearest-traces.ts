/** Names the saved traces that a user may mean by a seed, a page, a scenario, or nothing. */
import { statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { filesOf, isFile, isFolder, quoted, withFileBytes } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import { readEnds, seedText } from '../../trace/index.ts';

const MOST_NAMED = 5;

/** Only this many files are opened. */
const MOST_READ = 50;

/** Lines that begin with `command`. The best matches of `words` come first, then failures. */
export function nearestTraces(words: readonly string[], command: string): string {
  const folders = ['out', ...words.map((word) => (isFolder(word) ? word : dirname(word)))];
  const paths = folders.flatMap((folder) => filesOf(folder).map((name) => join(folder, name)));
  const ranked = [...new Set(paths)]
    .filter((path) => path.endsWith('.msgpack') && isFile(path))
    .map((path) => ({
      path,
      score: words.reduce((sum, word) => sum + likeness(word, path), 0),
      changed: statSync(path).mtimeMs,
    }))
    .toSorted((a, b) => b.score - a.score || b.changed - a.changed);
  const lines = ranked
    .filter(({ score }) => score === ranked[0]?.score)
    .slice(0, MOST_READ)
    .flatMap(({ path }) => {
      const trace = withFileBytes(path, readEnds);
      return trace ? [{ path, trace, violated: trace.footer?.violation?.invariant }] : [];
    })
    .toSorted((a, b) => Number(!a.violated) - Number(!b.violated))
    .slice(0, MOST_NAMED)
    .flatMap(({ path, trace, violated = 'no violation' }) => [
      `  ${violated} · ${seedText(trace)}`,
      `    ${command} ${quoted(path)}`,
    ]);
  if (lines.length === 0)
    return '\nThere is no trace in out/. To save one, use the "Reproduce" line of the failure.';
  const heading = `The ${ranked[0]?.score === 0 ? 'latest' : 'nearest'} traces:`;
  const other = 'To save another, use the "Reproduce" line of its failure.';
  return ['', heading, ...lines.map((line) => printable(line)), other].join('\n');
}

function likeness(word: string, path: string): number {
  const stem = join(word).replace(/\.(?:msgpack|html|md|ya?ml|log\.txt)$/, '');
  if (path === `${stem}.msgpack` || join(word, basename(path)) === path) return 2;
  const parts = (name: string): string => `-${basename(name).replaceAll('.', '-')}-`;
  return Number(parts(path).includes(parts(stem)));
}
