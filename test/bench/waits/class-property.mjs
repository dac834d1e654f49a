// The guide's property, for each subject in the JSON file that the argument names.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { schedules, subject } from 'schism/property';

for (const keys of JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8'))) {
  const property = fc.asyncProperty(schedules(subject(keys)), async (run) => run.holds());
  await fc.assert(property, { seed: 1, numRuns: 200 });
}
