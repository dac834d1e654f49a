/** `schism search` with worker threads that load the sources. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { subject } from '../../sim/load/run/index.ts';
import { search as searchRuns } from '../../sim/pipeline/index.ts';
import { BATCH } from '../../sim/search/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

const strategy = 'random-walk';

/** A seed whose first failure is in the second batch, which a worker runs. */
async function lateSeed(path: string): Promise<string> {
  const target = { subject: subject(readFileSync(path, 'utf8')), strategy };
  for (let seed = 3; seed < 100; seed++) {
    const { found } = await searchRuns({ ...target, seed: String(seed) }, { runs: 2 * BATCH });
    if (found !== null && found.run >= BATCH) return String(seed);
  }
  throw new Error('no seed fails first in the second batch');
}

test('what is found is the same for any number of jobs', async () => {
  const rare = file(
    'rare.yaml',
    `name: a search in a small world
protocol: raft
options: { max_entries: 1 }
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
mutants: [vote-not-persisted]
`,
  );
  const seed = await lateSeed(rare);
  const search = async (jobs: string) => {
    const args = ['search', rare, '--strategy', strategy, '--seed', seed, '--json', '--jobs', jobs];
    const { out } = await cli([...args, '--out', `${folder}/jobs/`]);
    return JSON.parse(out) as {
      runs: number;
      found?: { run: number };
      fastCheck: { path: string };
    };
  };
  const one = await search('1');
  expect(await search('3')).toEqual(one);
  expect(one.found?.run).toBe(one.runs - 1);
  // The failing run is in a worker's block, not in the first one.
  expect(one.found?.run).toBe(BATCH + Number(one.fastCheck.path));
});

test('a worker that dies is reported with its seed, and nothing is lost', async () => {
  // The first worker that loads it writes a marker file and exits. Later workers see the marker.
  file(
    'mortal.ts',
    `import { existsSync, writeFileSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { protocol as lock } from '${process.cwd()}/test/examples/lock.ts';
export { defaultOptions, invariants } from '${process.cwd()}/test/examples/lock.ts';
const note = ${JSON.stringify(join(folder, 'died'))};
export const protocol = {
  ...lock,
  // Nodes that do nothing keep a block of runs short.
  onTimer: Object.fromEntries(Object.keys(lock.onTimer).map((name) => [name, () => {}])),
  start(durable, options, effects) {
    if (!isMainThread && !existsSync(note)) {
      writeFileSync(note, '');
      process.exit(9);
    }
    return lock.start(durable, options, effects);
  },
};
`,
  );
  const mortal = file(
    'mortal.yaml',
    `name: a protocol that ends its process once
protocol: ./mortal.ts
cluster_config: { nodes: 3 }
seed: 5
`,
  );
  // The worker runs the second batch.
  const args = ['search', mortal, '--runs=1030', '--strategy=pct', '--json', '--out', folder];
  const result = await cli([...args, '--jobs', '2']);
  expect(existsSync(join(folder, 'died'))).toBe(true);
  expect(result.err).toMatch(/a worker died during runs 1024 to 1029 of seed 5: .*code 9/);
  expect(result.err).toContain('the other threads take over its work');
  expect(result.code).toBe(0);
  const again = await cli(args);
  expect(JSON.parse(again.out)).toEqual(JSON.parse(result.out));
});
