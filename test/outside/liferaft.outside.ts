/** `simulate` has the power of the default search: it finds a real bug of a published package. */
import { expect, test } from 'vitest';
import { always } from '../../scenarios/programs/liferaft/rules.ts';
import { simulate } from '../../sim/frontends/simulate/index.ts';
import { isSoak } from '../helpers/amount.ts';

const run = '../../scenarios/programs/liferaft/server.ts';

// Without the soak, gallery.outside.ts finds the same bug with `schism search`.
test.runIf(isSoak).for([1, 1001, 2001, 3001, 4001])(
  'two leaders within 1,000 runs of seed %i',
  async (seed) => {
    const search = simulate({
      programs: { raft: { run, count: 3, env: { SERVERS: 'raft-1,raft-2,raft-3' } } },
      always,
      duration: '2s',
      runs: 1000,
      time: '30m',
      seed,
    });
    const message = await search.then(
      () => 'passed',
      (error: Error) => error.message,
    );
    expect(message).toMatch(/^✗ always\/[^]*Found in run \d{1,3}\./);
  },
);
