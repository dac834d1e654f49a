/** The manual of faults writes them as a scenario does. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { timelineEntry } from '../../sim/scenario/schema/faults.ts';

test('every example in the tables of docs/faults.md is an entry of a timeline', () => {
  const examples = readFileSync('docs/faults.md', 'utf8').match(/(?<=^\| `)[\w-]+: [^`]+/gm) ?? [];
  const isValid = (fault: string) => timelineEntry.safeParse(parse(`{ at: 1s, ${fault} }`)).success;
  expect(examples.length).toBeGreaterThan(20);
  expect(examples.filter((fault) => !isValid(fault))).toEqual([]);
});
