// The property of docs/your-class.md for `class.yaml`. It prints the lines that a search prints.
import { readFileSync, writeSync } from 'node:fs';
import * as fc from 'fast-check';
import { plugin, schedules, subject } from 'schism/property';

const cluster = subject(JSON.parse(readFileSync('class.yaml', 'utf8')));
let hasFailed = false;
let shortest;
const property = fc.property(schedules(cluster), (run) => {
  if (run.holds()) return true;
  if (!hasFailed) writeSync(2, `Run violates ${run.violation.invariant}\n`);
  hasFailed = true;
  shortest = run;
  return false;
});
try {
  await fc.assert(property, { seed: Number(process.argv[2]), numRuns: 200, plugins: [plugin()] });
} catch (error) {
  if (!hasFailed) throw error;
  console.error(error.message);
  const found = {
    shrunkEvents: shortest.steps.length,
    minimal: shortest.minimized?.shrunk.isMinimal,
  };
  console.log(JSON.stringify({ found }));
}
