/** The terminal leads to the lessons, and prints their captions. */
import { expect, test } from 'vitest';
import { cli } from './harness.ts';

test('`list lessons` names each lesson as `view --lessons` takes it', async () => {
  const { code, out } = await cli(['list', 'lessons']);
  expect(code).toBe(0);
  expect(out).toMatch(/^lessons\/figure-8 +Figure 8: an old entry on a majority$/m);
});

test('a lesson that is run prints its captions, but none that explains the picture', async () => {
  const { out } = await cli(['scenarios/lessons/figure-8.yaml', '--no-trace']);
  expect(out).toContain('1. This run follows Figure 8 of the Raft paper.');
  expect(out).toMatch(/With the rule restored:\n +\d+\. Back to the replies/);
  expect(out).toContain('Answer    When index 3 is on three servers');
  expect(out).not.toContain('The lamp is grey');
});
