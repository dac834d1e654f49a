/** What `covered` counts as a fault, and what counts as evidence of one. All use seed 1. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';

const folder = temporaryFolder();

async function run(fields: object) {
  const file = join(folder, 'test.yaml');
  const scenario = { protocol: 'raft', cluster_config: { nodes: 3 }, duration: '1s', seed: 1 };
  writeFileSync(file, JSON.stringify({ ...scenario, ...fields }));
  return JSON.parse((await cli(['run', file, '--json', '--no-html', '--no-trace'])).out);
}

/** Raft reads no wall clock, so this hits nothing. */
const JUMP = { 'clock-step': { nodes: 'n2', by: '1s' } };

test('a fault that has hit nothing is injected, but is no hit', async () => {
  const faults = [
    { at: '300ms', crash: 'n1', for: '100ms' },
    { at: '500ms', ...JUMP },
  ];
  const { covered } = await run({ faults });
  expect(covered.faults).toEqual({ crash: 1, 'clock-step': 1 });
  expect(covered.hits).toEqual({ crash: 1 });
});

test('the end of a drift is no second drift', async () => {
  const faults = [{ at: '100ms', 'clock-drift': { nodes: 'n1', ppm: 1000 }, for: '500ms' }];
  expect((await run({ faults })).covered.faults).toEqual({ 'clock-drift': 1 });
});
