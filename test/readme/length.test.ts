/** The manual stays short. To make room on a page, delete a repeat; never squeeze a sentence. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** The most words of each hand-written page, with its code, as `wc -w` counts them. */
const BUDGETS = {
  'README.md': 300,
  'ci.md': 1200,
  'class-reference.md': 1600,
  'classroom.md': 1500,
  'commands.md': 1200,
  'failures.md': 1700,
  'faults.md': 2050,
  'figures.md': 1500,
  'gallery.md': 1100,
  'histories.md': 1300,
  'install.md': 600,
  'liveness.md': 1600,
  'machine.md': 2100,
  'maelstrom.md': 500,
  'own-protocol.md': 2650,
  'programs.md': 1950,
  'properties.md': 1150,
  'protocols.md': 1150,
  'saved-failures.md': 1450,
  'scenarios.md': 1400,
  'schedules.md': 1650,
  'search.md': 1400,
  'services.md': 1650,
  'studies.md': 1150,
  'teaching.md': 1000,
  'test-your-database.md': 1950,
  'test-your-lock.md': 1500,
  'test-your-service.md': 1300,
  'trace-format.md': 1850,
  'verdicts.md': 1350,
  'wasm.md': 700,
  'your-class.md': 1650,
  'your-paxos-or-pbft.md': 2150,
  'your-raft.md': 1000,
};

const wordsOf = (page: string) => readFileSync(`docs/${page}`, 'utf8').match(/\S+/g)?.length ?? 0;

test('the manual has at most 35 pages, each with a budget', () => {
  const pages = readdirSync('docs').filter((name) => name.endsWith('.md'));
  expect(new Set(pages)).toEqual(new Set(Object.keys(BUDGETS)));
  expect(pages.length).toBeLessThanOrEqual(35);
});

test.each(Object.entries(BUDGETS))('%s has at most %i words', (page, budget) => {
  expect(wordsOf(page)).toBeLessThanOrEqual(budget);
});
