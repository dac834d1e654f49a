/** For any text the loader returns a scenario or a list of problems. It never throws. */
import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarioFiles } from '../../sim/load/registry/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { formatProblems, loadScenario } from '../../sim/scenario/index.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const malformed = `${root}test/scenario/malformed`;
const texts = [
  ...scenarioFiles(`${root}scenarios`).map(({ text }) => text),
  ...readdirSync(malformed).map((file) => readFileSync(`${malformed}/${file}`, 'utf8')),
];
const words = [...new Set(texts.flatMap((text) => text.split(/\b/)))].filter((word) => word !== '');

/** Loads a text and checks that the problems are usable. */
function load(text: string): void {
  const loaded = loadScenario(text, { file: 'x.yaml', catalogue });
  if (loaded.ok) return;
  const lines = text.split(/\r\n|\r|\n/);
  expect(loaded.problems.length).toBeGreaterThan(0);
  for (const { line, column, message } of loaded.problems) {
    expect(line).toBeGreaterThanOrEqual(1);
    expect(line).toBeLessThanOrEqual(lines.length);
    expect(column).toBeGreaterThanOrEqual(1);
    expect(message).not.toBe('');
    expect(message).not.toMatch(/undefined|\[object|Invalid /);
  }
  expect(formatProblems(loaded.problems)).toContain('x.yaml:');
}

slow('arbitrary text never makes the loader throw', () => {
  const text = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 200 }),
    fc.string({ maxLength: 200 }),
  );
  fc.assert(fc.property(text, load), { seed: 20260101, numRuns: amount(200, 1000) });
});

test('random words from scenarios never make the loader throw', () => {
  const heap = fc.array(fc.constantFrom(...words, '\n', '\n  ', ': ', '- ', '{', '}', '[', ']'));
  fc.assert(
    fc.property(heap, (parts) => load(parts.join(''))),
    { seed: 20260102, numRuns: amount(200, 1000) },
  );
});

slow('a scenario with random typos never makes the loader throw', () => {
  const slip = fc.record({
    at: fc.nat(),
    length: fc.nat({ max: 12 }),
    insert: fc.oneof(fc.constantFrom(...words), fc.string({ maxLength: 3 })),
  });
  const slips = fc.tuple(fc.constantFrom(...texts), fc.array(slip, { minLength: 1, maxLength: 4 }));
  fc.assert(
    fc.property(slips, ([text, edits]) => {
      let edited = text;
      for (const { at, length, insert } of edits) {
        const from = at % (edited.length + 1);
        edited = edited.slice(0, from) + insert + edited.slice(from + length);
      }
      load(edited);
    }),
    { seed: 20260103, numRuns: amount(200, 1500) },
  );
});

slow('a value of the wrong type never makes the loader throw', () => {
  const strange = fc.constantFrom(null, true, -1, 1e300, NaN, '', 'n1', [], {}, [[]], { a: null });
  const line = fc.record({ text: fc.constantFrom(...texts), at: fc.nat(), value: strange });
  fc.assert(
    fc.property(line, ({ text, at, value }) => {
      const lines = text.split('\n');
      const index = at % lines.length;
      const key = /^(\s*(?:- )?[\w-]+:)/.exec(lines[index] ?? '')?.[1];
      if (key !== undefined) lines[index] = `${key} ${JSON.stringify(value)}`;
      load(lines.join('\n'));
    }),
    { seed: 20260104, numRuns: amount(150, 1000) },
  );
});

test('an alias may be used any number of times, but an alias bomb is rejected at once', () => {
  const head = 'name: a node that crashes often\nprotocol: raft\ncluster_config: { nodes: 3 }\n';
  const crashes = Array.from({ length: 300 }, (_, i) => `  - { at: ${i + 1}ms, crash: *n }\n`);
  const often = `${head}seed: &n n1\nfaults:\n${crashes.join('')}`;
  expect(loadScenario(often, { file: 'x.yaml', catalogue }).ok).toBe(true);
  const levels = Array.from({ length: 12 }, (_, i) => {
    const inner = Array.from({ length: 10 }, () => (i === 0 ? 'x' : `*a${i - 1}`));
    return `  a${i}: &a${i} [${inner.join(', ')}]\n`;
  });
  const loaded = loadScenario(`${head}options:\n${levels.join('')}`, { file: 'x.yaml', catalogue });
  expect(loaded.ok ? [] : loaded.problems.map(({ message }) => message)).toEqual([
    expect.stringContaining('its aliases (*name) expand to too many values'),
  ]);
});
