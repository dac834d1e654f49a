/** The peak memory of a search of the example class, which must not grow with its runs. */
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { BUILT, costOf } from './process.ts';
import { figure, type Row } from './table.ts';

/** V8's heap needs some hundred runs to reach its steady size. */
const RUNS = [500, 2000];

/** With `against`, the other checkout is searched with its own copy of the example. */
export function searchMemoryBench({ against }: { readonly against?: string }): { goals: Row[] } {
  const [few = NaN, many = NaN] = peaksOf(resolve('.'));
  const there = against === undefined ? [] : peaksOf(resolve(against));
  const theirs = there.length === 0 ? '' : `; ${there.map(figure).join(' and ')} MB there`;
  const row: Row = {
    what: `peak memory at ${RUNS[1]} runs, in times that at ${RUNS[0]}`,
    measured: many / few,
    goal: { atMost: 1.2 },
    baseline: `${figure(few)} and ${figure(many)} MB here${theirs}`,
  };
  return { goals: [row] };
}

function peaksOf(checkout: string): number[] {
  const folder = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  try {
    cpSync(join(checkout, 'test/examples/consensus'), folder, { recursive: true });
    mkdirSync(join(folder, 'node_modules'));
    symlinkSync(checkout, join(folder, 'node_modules/schism'));
    const scenario = { protocol: './node.ts', cluster_config: { nodes: 3 }, seed: 1 };
    writeFileSync(join(folder, 'class.yaml'), JSON.stringify(scenario));
    const command = [join(checkout, BUILT), 'search', 'class.yaml', '-j1', '--runs'];
    return RUNS.map((runs) => costOf([...command, String(runs)], [0], folder).peakMb);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
