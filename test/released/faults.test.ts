/** Runs that 0.13.0 stored keep the faults of that release, although their scenarios do not. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { readTrace } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { runFile } from '../programs/run-programs.ts';

const fileOf = (name: string) => join(import.meta.dirname, 'faults-0.13.0', name);
const folder = temporaryFolder();

slow.each(['overlaps', 'drawn', 'sync'])('the trace %s replays, unlike a new run', async (name) => {
  const path = fileOf(`${name}.msgpack`);
  const hash = readTrace(readFileSync(path)).trace?.footer?.hash;
  const { out } = await cli(['replay', path, '--json']);
  expect(JSON.parse(out)).toMatchObject({ outcome: 'same', hash });
  const scenario = fileOf(`${name}.yaml`);
  expect((await runFile(readFileSync(scenario, 'utf8'), scenario, '1')).hash).not.toBe(hash);
});

slow('a regression file keeps the slow sync that outlives its fault', async () => {
  const copy = join(folder, 'regressions');
  cpSync(fileOf('regressions'), copy, { recursive: true });
  const run = ['run', fileOf('slow-sync.yaml'), '--out', `${folder}/out/`, '--no-html'];
  expect((await cli(run)).code).toBe(0);
  const { code, err } = await cli([...run, '--regressions', copy]);
  expect([code, err]).toEqual([1, expect.stringContaining('still fails: raft/liveness')]);
});
