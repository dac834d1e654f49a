/** Generates the table of docs/inconclusive.md from the reasons' codes. */
import { readFileSync } from 'node:fs';
import { DESCRIBED, MESSAGES } from '../sim/load/run/reasons.ts';

export const pagePath = new URL('../docs/inconclusive.md', import.meta.url);

const START = '<!-- prettier-ignore -->\n';

export function pageText(): string {
  const [introduction] = readFileSync(pagePath, 'utf8').split(START);
  const sentence = (text: string) => text.replace(/[;:.]?$/, '.');
  const rows = Object.entries({ ...MESSAGES, ...DESCRIBED })
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([code, [what, ...remedy]]) => [
      `\`${code}\``,
      sentence(what),
      remedy.length === 0 ? '' : sentence(remedy.join(' ')),
    ]);
  const table = [['code', 'what happened', 'remedy'], ['---', '---', '---'], ...rows];
  return `${introduction}${START}${table.map((row) => `| ${row.join(' | ')} |\n`).join('')}`;
}
