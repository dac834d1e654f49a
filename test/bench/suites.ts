/** The time of the tests, as a row of the table. */
import { availableParallelism } from 'node:os';
import { costOf } from './process.ts';
import { figure, type Row } from './table.ts';

export function testsBench(): { goals: Row[] } {
  const { wallMs } = costOf(['node_modules/vitest/vitest.mjs', 'run', '--mode', 'core']);
  const row = {
    what: `npm test on ${availableParallelism()} cores: seconds`,
    measured: wallMs / 1000,
    goal: { atMost: 120 },
    baseline: `node -e 0: ${figure(costOf(['-e', '0']).wallMs)} ms`,
    limit: 'flat profile: over half is simulated events, no function of ours above 2 %',
  };
  return { goals: [row] };
}
