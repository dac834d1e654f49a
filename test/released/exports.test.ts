/** What the released version exported is exported for ever; a program written for it still runs. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { program } from './program.ts';

const doors: Readonly<Record<string, () => Promise<object>>> = {
  engine: () => import('schism/engine'),
  history: () => import('schism/history'),
  property: () => import('schism/property'),
  scenario: () => import('schism/scenario'),
  search: () => import('schism/search'),
  shrink: () => import('schism/shrink'),
  trace: () => import('schism/trace'),
};
const released = JSON.parse(
  readFileSync(new URL('./exports.json', import.meta.url), 'utf8'),
) as Readonly<Record<string, readonly string[]>>;

test.each(Object.keys(doors))('schism/%s has every name that it had', async (door) => {
  const names = Object.keys((await doors[door]?.()) ?? {});
  expect(released[door]?.filter((name) => !names.includes(name))).toEqual([]);
});

test('a program of the released version does what it did', () => {
  expect(program()).toEqual({
    verdict: 'invalid',
    violated: 'flag/never-down',
    events: 3,
    trace: { format: 2, events: 3, problem: null },
  });
});
