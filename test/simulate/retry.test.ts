/** A retry of Vitest keeps the seed. Each test has no seed, and fails for every one. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, vi } from 'vitest';
import { plugin, schedules, subject } from '../../sim/frontends/property/index.ts';
import { search, simulate } from '../../sim/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const out = `${folder}/`;
beforeEach(() => void vi.stubEnv('SCHISM_SEED', ''));
afterEach(() => void vi.unstubAllEnvs());

/** The first attempt fails, and the second must have the same seed. */
function retried(name: string, seedIn: () => Promise<unknown>): void {
  const seeds: unknown[] = [];
  slow(`a retry of ${name} has the seed of the first attempt`, { retry: 1 }, async () => {
    seeds.push(await seedIn());
    expect(seeds).toEqual([expect.anything(), seeds[0]]);
  });
}

const reproducing = (error: unknown): string | undefined =>
  /Reproduce .*/.exec((error as Error).message)?.[0];

retried('simulate', async () => {
  const run = join(folder, 'app.mjs');
  writeFileSync(run, "setTimeout(() => { throw new Error('wrong'); }, 10);");
  return simulate({ programs: { app: { run } }, faults: [], runs: 1, out }).catch(reproducing);
});

retried('search', async () => {
  const file = join(folder, 'own.yaml');
  const rule = 'export const always = { never: () => false };';
  writeFileSync(join(folder, 'rules.mjs'), rule);
  writeFileSync(file, '{ protocol: raft, cluster_config: { nodes: 3 }, always: ./rules.mjs }');
  return search(file, { runs: 1, maxFailures: 1, out }).catch(reproducing);
});

retried('a property', async () => {
  const runs = schedules(subject({ protocol: 'raft', cluster_config: { nodes: 3 } }));
  const values: number[] = [];
  const wrong = fc.asyncProperty(runs, fc.noBias(fc.integer()), async (_, value) => {
    values.push(value);
    return false;
  });
  const options = { endOnFailure: true, plugins: [plugin({ out: folder })] };
  return [await fc.assert(wrong, options).catch(reproducing), values];
});
