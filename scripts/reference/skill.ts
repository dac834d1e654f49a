/** The skill shows the test of a guide, so that an assistant needs no second page. */
import { readFileSync } from 'node:fs';

export const SKILL = 'skills/distributed-systems/SKILL.md';
const GUIDE = 'docs/test-your-lock.md';

const read = (path: string): string =>
  readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

/** The skill as written, with its one block of JavaScript taken from the guide. */
export function skillText(): string {
  const [example] = /```js\n\/\/ job\.test\.mjs\n[^]*?```/.exec(read(GUIDE)) ?? [];
  if (example === undefined) throw new Error(`${GUIDE} has no job.test.mjs`);
  return read(SKILL).replace(/```js\n[^]*?```/, () => example);
}
