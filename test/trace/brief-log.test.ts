/** What a trace stores of a line that a real server prints. */
import { expect, test } from 'vitest';
import { briefLog } from '../../sim/trace/index.ts';

test('a trace has only what the server picks of its log', () => {
  const text = '12:00 INFO became leader';
  expect(briefLog({ event: 'printed', context: { text } })?.context).toEqual({ text });
  expect(briefLog({ event: 'printed', context: { text, brief: null } })).toBeNull();
  const picked = briefLog({ event: 'printed', context: { text, brief: 'became leader' } });
  expect(picked?.context).toEqual({ text: 'became leader' });
});
