/** The outputs that the README and the manual show are golden: UPDATE_GOLDEN=1 rewrites them. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { distance } from 'fastest-levenshtein';
import { expect } from 'vitest';

/** On a line of its own it stands for any lines, and within a line for any text. */
const GAP = '…';
/** How long a command took differs each time. */
const SECONDS = /\d+\.\d s\b/g;

/** The run of an executable depends on the host's build of it, and so do a story's columns. */
export const NUMBERS_AND_PADDING = / *\d+| {2,}/g;

const linesOf = (text: string): string[] => text.trimEnd().split('\n');

/** What a test runner has printed, on one line, so that no fold splits a phrase. */
export const unfolded = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** `shown`, a block of `page`, is the output `real`, or an excerpt of it if it has a gap. */
export function expectShown(page: string, shown: string, real: string): void {
  if (linesOf(shown).includes(GAP)) expectExcerpt(page, shown, real);
  else expectBlock(page, shown, `${renewed(linesOf(shown), linesOf(real)).join('\n')}\n`);
}

/** The passages of `shown` are in the output `real`, in their order, except for `varying` text. */
export function expectExcerpt(page: string, shown: string, real: string, varying = SECONDS): void {
  expectBlock(page, shown, excerptLike(shown, real, varying));
}

/** Replaces each passage of `shown` by the most similar one of `real`. */
export function excerptLike(shown: string, real: string, varying = SECONDS): string {
  let rest = linesOf(real);
  const passages = shown.split(/^…\n/m).map((passage) => {
    const lines = passage.split('\n').slice(0, -1);
    const costs = rest.map((_, start) =>
      lines.reduce((sum, line, i) => sum + difference(line, rest[start + i] ?? '', varying), 0),
    );
    const start = costs.indexOf(Math.min(...costs));
    const nearest = renewed(lines, rest.slice(start, start + lines.length), varying);
    rest = rest.slice(start + lines.length);
    return nearest.map((line) => `${line}\n`).join('');
  });
  return passages.join(`${GAP}\n`);
}

/** The real lines, each as it is shown if that is still true. */
function renewed(shown: readonly string[], real: readonly string[], varying = SECONDS): string[] {
  return real.map(
    (line, i) => (difference(shown[i] ?? line, line, varying) === 0 ? shown[i] : line) ?? line,
  );
}

function difference(shown: string, real: string, varying: RegExp): number {
  const parts = shown.replaceAll(varying, GAP).split(GAP);
  const pattern = parts.map((part) => part.replaceAll(/\W/g, String.raw`\$&`)).join('.*');
  // A test runner puts the name of an error before its first line.
  return new RegExp(`^(?:\\w*Error: )?${pattern}$`).test(real) ? 0 : distance(shown, real);
}

function expectBlock(page: string, shown: string, current: string): void {
  const file = join(import.meta.dirname, '../..', page);
  expect(shown.trim(), `${page} has no such block`).not.toBe('');
  expect(current.trim(), 'the command prints nothing').not.toBe('');
  if (process.env['UPDATE_GOLDEN'] !== '1') expect(current, page).toBe(shown);
  else
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replace(shown, () => current),
    );
}
