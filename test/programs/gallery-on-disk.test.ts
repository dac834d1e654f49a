/** Checks what the gallery claims about Redis servers that sync every write before they reply. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { cli } from '../cli/harness.ts';

slow('restarts of Redis servers do no harm where each write is on disk at once', async () => {
  const { code, out, err } = await cli(['scenarios/programs/lock-on-disk.yaml', '--no-trace']);
  expect(code, out + err).toBe(0);
  expect(out).toContain('✓ holds     always/at-most-one-worker-holds-the-lock');
});
