/** Generates the table of system calls in docs/system-calls.md. */
import { readFileSync } from 'node:fs';
import { support } from '../sim/programs/linux/calls/support.ts';

export const pagePath = new URL('../docs/system-calls.md', import.meta.url);

const HEAD = '| calls | support | caveat |\n| --- | --- | --- |\n';

export function pageText(): string {
  const [before, after = ''] = readFileSync(pagePath, 'utf8').split(HEAD);
  const rows = support.map(
    ({ names, level, caveat }) => `| \`${names.join('`, `')}\` | ${level} | ${caveat} |\n`,
  );
  return `${before}${HEAD}${rows.join('')}${after.replace(/^(?:\|.*\n)*/, '')}`;
}
