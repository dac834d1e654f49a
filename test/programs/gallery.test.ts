/** The gallery's stories match what its scenarios print, and every kind of fault is injected. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { GeneratedScenario } from '../../sim/frontends/property/index.ts';
import { swarmPlan } from '../../sim/search/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const file = 'scenarios/programs/found/README.md';
const stories = /(?<=```console\n\$ npx --no schism (\S+)\n)[\s\S]*?(?=```)/g;

slow('each story of the gallery is what its scenario prints, and ends as expected', async () => {
  const text = readFileSync(file, 'utf8');
  const found = [...text.matchAll(stories)];
  expect(found).toHaveLength(5);
  let real = text;
  for (const [shown, scenario = ''] of found) {
    const { code, out } = await cli([scenario, '--no-trace']);
    expect(code, out).toBe(0);
    expect(out).toMatch(/✓ passed: \S+ is violated, as the scenario expects/);
    const [title, sentence, story] = out.split('\n\n');
    const command = `$ npx --no schism ${scenario}\n`;
    real = real.replace(
      `${command}${shown}`,
      () => `${command}${title}\n\n${sentence}\n\n${story}\n`,
    );
  }
  if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(file, real);
  else expect(text).toBe(real);
});

test('timed runs of programs have every kind of fault that a process may meet', () => {
  const kinds = new Set<string>();
  for (let seed = 0; seed < 20; seed++) {
    for (const { fault } of swarmPlan(5, seed, false, true).faults) kinds.add(fault.kind);
  }
  for (const kind of ['crash', 'kill', 'random-partition', 'break', 'pause', 'clock-step']) {
    expect(kinds).toContain(kind);
  }
});

slow('the test that is exported from a trace of programs opens them, and fails', async () => {
  const trace = `${folder}/pause.msgpack`;
  await cli(['scenarios/programs/found/lock-pause.yaml', '-o', trace]);
  const { out } = await cli(['trace', 'export', '--format', 'vitest', trace]);
  expect(out).toContain('await assertFixed(scenario, failure);');
  const run = await GeneratedScenario.open(out.split('`')[1] ?? '', '7');
  expect(run.violation?.message).toBe('worker-1 and worker-2 hold the lock');
});
