/** A scenario's own schedule may fail before a strategy has begun. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { subject } from '../../sim/load/run/index.ts';
import { searchFor } from '../../sim/pipeline/index.ts';
import { Runner } from '../../sim/search/index.ts';
import { strategies } from '../../sim/search/portfolio.ts';

test('every strategy ends with the violation of the schedule (seed 1)', () => {
  const { expect: _, ...figure8 } = parse(readFileSync('scenarios/raft/figure-8.yaml', 'utf8'));
  // With leases, a run begins by setting its clocks.
  const options = { ...figure8.options, reads: 'lease' };
  const failing = subject({ ...figure8, options, after_schedule: 'continue' });
  const runner = new Runner(searchFor({ subject: failing, seed: '1' }));
  for (const strategy of strategies) {
    expect(runner.run(strategy, 1).violation?.invariant, strategy.name).toMatch(/^raft\//);
  }
});
