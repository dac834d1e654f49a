/** The tests and the clean soak, as rows of the table. */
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

export function cleanBench(): { goals: Row[] } {
  const { out, cpuMs } = costOf([...process.execArgv, 'test/soak/main.ts', 'clean'], [0, 1]);
  const [, events = '0'] = /([\d,]+) done before part \d+, silent$/m.exec(out) ?? [];
  const row = {
    what: 'events of clean protocols without an alarm',
    measured: Number(events.replaceAll(',', '')),
    goal: { atLeast: 1e9 },
    baseline: `${figure(cpuMs / 60_000)} CPU minutes`,
    limit: out,
  };
  return { goals: [row] };
}
