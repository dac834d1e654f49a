/** The list of simulated modules is up to date. UPDATE_GOLDEN=1 rewrites it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getRealm } from '../../sim/programs/node/host.ts';
import { refusals } from '../../sim/programs/node/inside/modules/refusals.ts';

const file = new URL('../../docs/simulated.md', import.meta.url);

/** Puts a text between a section's marks. */
function fill(page: string, section: string, text: string): string {
  const start = `<!-- ${section} -->`;
  const [before, rest] = page.split(start);
  if (rest === undefined) throw new Error(`the page has lost its mark ${start}`);
  return `${before}${start}\n\n${text}\n\n${rest.slice(rest.indexOf('<!-- end -->'))}`;
}

test('docs/simulated.md names every module that is simulated or refused', async () => {
  const { inside } = await getRealm();
  const refused = Object.entries(refusals);
  const names = inside.simulatedNames.filter((name) => !(name in refusals));
  const sorted = names.toSorted((a, b) => (a < b ? -1 : 1)).map((name) => `\`${name}\``);
  const rows = refused.map(([name, reason]) => `| \`${name}\` | ${reason} |`);
  const table = ['| module | why, and what to do |', '| --- | --- |', ...rows].join('\n');
  const before = readFileSync(file, 'utf8');
  const text = fill(fill(before, 'simulated', sorted.join(', ')), 'refused', table);
  if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(file, text);
  const plain = (one: string) => one.replaceAll(/[\s-]+/g, ' ');
  expect(plain(readFileSync(file, 'utf8'))).toBe(plain(text));
});
