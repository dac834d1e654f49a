/** The catalogue page lists scenarios that exist, with their true outcomes. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { scenarioFiles } from '../../sim/load/registry/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { loadScenario, type Scenario } from '../../sim/scenario/index.ts';

const folder = fileURLToPath(new URL('../../scenarios', import.meta.url));
const files = new Map(scenarioFiles(folder).map(({ id, text }) => [id, text]));
const page = readFileSync(`${folder}/catalogue.md`, 'utf8');
const rows = [...page.matchAll(/^\| (\d+) +\|[^|]*\| `([^`]+)` +\| ([VHLD]) +\| ([^|]*)\|$/gm)].map(
  ([, number, id = '', out, cure = '']) => ({ number: Number(number), id, out, cure }),
);

function load(id: string): Scenario {
  const loaded = loadScenario(files.get(id) ?? '', { file: `${id}.yaml`, catalogue });
  if (!loaded.ok) throw new Error(`${id} cannot be loaded`);
  return loaded.scenario;
}

const curedIn = (cure: string) => /`([^`]+\/[^`]+)`/.exec(cure)?.[1];
const expectsViolation = (id: string) => JSON.stringify(load(id).expect).includes('violates');

test('the page has a line for each of the 58 lessons', () => {
  const numbers = new Set(rows.map(({ number }) => number));
  expect([...numbers]).toEqual(Array.from({ length: 58 }, (_, i) => i + 1));
  expect(rows.map(({ out }) => out)).toEqual(expect.arrayContaining(['V', 'H']));
  expect(rows.filter(({ cure }) => curedIn(cure) !== undefined)).not.toEqual([]);
});

test.each(rows)(
  '$number: $id ends as the page says, and passes with its fix',
  ({ id, out, cure }) => {
    if (out === 'V' || out === 'H') expect(expectsViolation(id)).toBe(out === 'V');
    else expect(load(id).name).not.toBe('');
    const cured = curedIn(cure);
    if (cured !== undefined) expect(expectsViolation(cured), cured).toBe(false);
  },
);
