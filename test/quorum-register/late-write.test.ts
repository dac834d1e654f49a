/** A write that its client has abandoned, and that finishes after the next one. */
import { expect, test } from 'vitest';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subject } from '../../sim/run/index.ts';
import { exploreBatch } from '../../sim/search/index.ts';

test('a late write does not let a copy of the next one take effect again', () => {
  const register = subject({
    protocol: 'quorum-register',
    cluster_config: { nodes: 3 },
    workload: { clients: 3, operations: 'register' },
  });
  const { found } = exploreBatch(searchOf(register, { seed: '1' }), 1024, 1150);
  expect(found?.violation).toBeUndefined();
});
