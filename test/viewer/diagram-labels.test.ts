/** No label of the message diagram covers another, and an optional one touches no other arrow. */
import { expect, test } from 'vitest';
import { placeLabels } from '../../sim/report/viewer/model/diagram-labels.ts';
import type { Label, Segment } from '../../sim/report/viewer/model/diagram-labels.ts';

const room = { width: 300, characterWidth: 10, lineHeight: 20 };
const high = { x: 100, y: 20 };
const low = { x: 100, y: 80 };
/** It passes through `high`, and far to the right of `low`. */
const arrow: Segment = [
  { x: 60, y: 0 },
  { x: 260, y: 100 },
];

const label = (text: string, more: Partial<Label> = {}): Label => ({
  text,
  kind: 'type',
  places: [high, low],
  ...more,
});
const placed = (...labels: Label[]) => placeLabels(labels, room).map(({ text, y }) => [text, y]);

test('a label takes its first free place, and is left out if it has none', () => {
  expect(placed(label('one'), label('two'), label('six'))).toEqual([
    ['one', 20],
    ['two', 80],
  ]);
});

test('a label moves away from another arrow', () => {
  expect(placed(label('one', { avoids: [arrow] }))).toEqual([['one', 80]]);
});

test('only a label that is needed may lie across another arrow', () => {
  const crossed = { places: [high], avoids: [arrow] };
  expect(placed(label('one', crossed))).toEqual([['one', 20]]);
  expect(placed(label('one', { ...crossed, isOptional: true }))).toEqual([]);
});
