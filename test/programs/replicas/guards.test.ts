/** The guards that keep a right sync engine from being blamed, on plain journals. */
import { expect, test } from 'vitest';
import { ReplicasDriver } from '../../../sim/programs/replicas/driver.ts';
import type { Entry } from '../../../sim/programs/replicas/journal.ts';
import { symptomsOf, type View } from '../../../sim/programs/replicas/symptoms.ts';
import type { Test } from '../../../sim/programs/replicas/test.ts';

const addition = { at: 0, event: 0, host: 'a', session: 0, call: 'add', element: 'x' } as const;
const journal: Entry[] = [
  { ...addition, step: 'begins' },
  { ...addition, step: 'returns' },
];

const viewOf = (host: string, elements: View['elements']): View => ({
  host,
  session: 0,
  elements,
  blockedBy: null,
  deadPeer: null,
});

test.each([
  ['lacks it too', [], 'lost'],
  ['has it', ['x'], 'does not arrive'],
  ['is closed, and so may have it', null, 'never opens'],
])('a replica lacks its own edit, and the other %s', (_, elements, key) => {
  const symptoms = symptomsOf([viewOf('a', []), viewOf('b', elements)], journal, false);
  expect(symptoms.map((one) => one.key)).toEqual([key]);
});

test('a replica that has restarted owes only the edits that it had saved', () => {
  const views = [{ ...viewOf('a', []), session: 1 }, viewOf('b', [])];
  const saving = journal.map((entry): Entry => ({ ...entry, call: 'saved' }));
  expect(symptomsOf(views, journal, false)).toEqual([]);
  expect(symptomsOf(views, [...journal, ...saving], false)).toMatchObject([{ key: 'lost' }]);
});

test('a half-open connection explains a missing element, but no duplicate', () => {
  const cutOffWith = (elements: string[]) =>
    symptomsOf([viewOf('a', ['x']), { ...viewOf('b', elements), deadPeer: 'hub' }], journal, false);
  expect(cutOffWith([])).toMatchObject([{ peer: 'hub', effect: { key: 'does not arrive' } }]);
  expect(cutOffWith(['x', 'x'])).toMatchObject([{ key: 'duplicate' }]);
});

test('the fork of a driver has the journal so far, and adds to its own', () => {
  const [begins, returns] = journal as [Entry, Entry];
  const parent = new ReplicasDriver({ replicas: ['a', 'b'], config: {} } as unknown as Test);
  parent.journal.push(begins);
  const fork = parent.fork();
  fork.journal.push(returns);
  expect(fork.journal).toEqual([begins, returns]);
  expect(parent.journal).toEqual([begins]);
});
