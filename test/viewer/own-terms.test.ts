/** What the report hides of a user's code until it is asked for. */
import { expect, test } from 'vitest';
import { ownState } from '../../sim/report/viewer/model/own-terms.ts';
import { panelFor } from '../../sim/report/viewer/model/panel.ts';
import { storyRows } from '../../sim/report/viewer/model/story-rows.ts';

test("a state loses the host's fields, and only those", () => {
  expect(ownState({ term: 7, $disk: [1], $inputs: null })).toEqual({ term: 7, disk: [1] });
  expect(ownState({ life: { inputs: 3 }, shown: { x: 1 } })).toEqual({ shown: { x: 1 } });
  expect(ownState({ life: 3, $price: 1 })).toEqual({ life: 3, $price: 1 });
});

test('a class leads in the view or term that it observes, and has its log', () => {
  const primary = { role: 'Primary', view: 2, $disk: null };
  expect(panelFor('node', primary).lead(primary)).toMatchObject({ epoch: 2, leads: true });
  expect(panelFor('node', primary).epochText(2)).toBe('view 2');
  const log = [{ term: 7, command: 'x' }];
  const leader = { role: 'leader', term: 7, commitIndex: 1, log, $disk: null };
  expect(panelFor('node', leader).lead(leader).epoch).toBe(7);
  expect(panelFor('node', leader).row(leader)?.cells).toMatchObject([{ at: 1, text: 'x' }]);
});

test("a burst of one program's output gets one row, but a fact keeps its own", () => {
  const texts = ['app logs: a', 'app logs: b', 'db logs: crash', 'db logs: RAX', 'db logs: RBX'];
  const lines = texts.map((text) => ({ at: 0, text, details: [] }));
  const rows = storyRows([...lines, { at: 0, text: 'db logs: end', details: [], mark: 'fact' }]);
  expect(rows.map(({ text, folded }) => [text, ...folded])).toEqual([
    ['app logs: a'],
    ['app logs: b'],
    ['db logs: crash', 'RAX', 'RBX'],
    ['db logs: end'],
  ]);
});
