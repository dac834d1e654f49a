/** The summary of a pass is short, and hides no limit of that pass. */
import { expect, test } from 'vitest';
import { coveredBy, coveredText } from '../../../sim/evidence/index.ts';

const short = { ...coveredBy({ runs: 200, us: 1e9 }), hits: { crash: 40 } };
const long = {
  ...short,
  hits: { crash: 40, partition: 30, pause: 20, lose: 10, repeat: 5 },
  untested: ['consensus/locks'],
  handlers: 9,
  unreachedHandlers: [1, 2, 3].map((line) => ({ file: `${'folder/'.repeat(8)}a.ts`, line })),
};

test('a short summary is whole', () => {
  expect(coveredText(short, '-v')).toBe(coveredText(short));
});

test('a long one keeps its limits, and says where the rest is', () => {
  expect(coveredText(long)).toContain('error handlers never ran');
  expect(coveredText(long, '-v')).toBe(
    '200 runs, 16m of virtual time; faults: 40 crashes, 30 partitions, 20 pauses, 2 more kinds; ' +
      'untested: consensus/locks; -v shows more',
  );
});

test('limits that do not fit are counted', () => {
  const open = Array.from({ length: 9 }, (_, i) => [`liveness/check-${i}`, 3]);
  const text = coveredText({ ...long, leftOpen: Object.fromEntries(open) }, '-v');
  expect(text.length).toBeLessThanOrEqual(240);
  expect(text).toMatch(/-v shows \d more limits of this pass$/);
});
