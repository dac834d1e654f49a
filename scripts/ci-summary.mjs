// Ends a CI run: names what failed, then prints one line "N passed, M failed"; exit 1 if any did.
// Its argument is the file to which .ci/run and ci-reporter.ts have appended their results.

import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const [results = ''] = process.argv.slice(2);
const lines = readFileSync(results, 'utf8').split('\n');
/** @param {string} word the first of a line */
const all = (word) =>
  lines.filter((line) => line.startsWith(`${word} `)).map((line) => line.slice(word.length + 1));

const times = all('seconds').map((line) => ({
  part: line.replace(/^\S+ /, ''),
  seconds: Number.parseFloat(line),
}));
const long = times.filter(({ seconds }) => seconds >= 3).toSorted((a, b) => b.seconds - a.seconds);
const table = Object.fromEntries(long.map(({ part, seconds }) => [part, Math.round(seconds)]));
writeFileSync(join(dirname(results), 'seconds.json'), `${JSON.stringify(table, null, 2)}\n`);

console.log('The slowest files:');
for (const { part, seconds } of long.slice(0, 20))
  console.log(`${seconds.toFixed(0).padStart(5)} s  ${part}`);
for (const word of ['skipped', 'time', 'failed']) {
  for (const line of all(word)) console.log(`${word}: ${line}`);
}
console.log(
  ['passed', 'failed', 'skipped'].map((word) => `${all(word).length} ${word}`).join(', '),
);
process.exitCode = all('failed').length > 0 ? 1 : 0;
