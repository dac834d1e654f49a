/** How the memory of `run --runs` grows. */
import { execSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BUILT, costOf, type Cost } from './process.ts';
import { figure, type Row } from './table.ts';

const FAILOVER = `protocol: raft
cluster_config: { nodes: 5 }
workload: { clients: 3 }
faults: [{ at: 0.4s, crash: '{leader}' }]
duration: 0.8s
`;

export function studyBench(): { goals: Row[] } {
  execSync('npm run --silent build -- --no-types');
  const folder = mkdtempSync(join(tmpdir(), 'schism-study-'));
  const file = join(folder, 'failover.yaml');
  const cost = (runs: number, ...flags: string[]): Cost =>
    costOf(
      [BUILT, file, '--runs', `${runs}`, '--seed', '1', '-j1', '--no-trace', ...flags],
      [0, 3],
    );
  try {
    writeFileSync(file, FAILOVER);
    const outputs = ['--csv', join(folder, 'runs.csv'), '--report', join(folder, 'study.html')];
    const fewMb = cost(1000, ...outputs).peakMb;
    const memory: Row = {
      what: 'peak memory of 10,000 runs, as a multiple',
      measured: cost(10_000, ...outputs).peakMb / fewMb,
      goal: { atMost: 2 },
      baseline: `1,000 runs: ${figure(fewMb)} MB`,
    };
    return { goals: [memory] };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
