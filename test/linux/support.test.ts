/** The table of system calls agrees with their handlers. */
import { expect, test } from 'vitest';
import { implemented } from '../../sim/programs/linux/calls/index.ts';
import { support } from '../../sim/programs/linux/calls/support.ts';

test('a call has one row, and a handler unless it is absent', () => {
  const all = support.flatMap(({ names }) => names);
  const present = support.flatMap(({ level, names }) => (level === 'absent' ? [] : names));
  expect([...new Set(all)]).toEqual(all);
  expect(new Set(present)).toEqual(new Set(Object.keys(implemented)));
});
