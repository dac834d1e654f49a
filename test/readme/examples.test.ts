/** The examples of the manual and of `init` print what they should. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectExcerpt } from '../helpers/shown.ts';
import { reportingTo, schedules } from '../../sim/frontends/property/index.ts';
import { subject } from '../../sim/load/run/subject.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import * as lock from '../examples/lock.ts';
import { slow } from '../helpers/slow.ts';
import { blocks } from './blocks.ts';

const scratch = temporaryFolder();

test('the history of the guide has a stale read', async () => {
  const page = readFileSync('docs/histories.md', 'utf8');
  const [, text = ''] = /```clojure\n([^]*?)```/.exec(page) ?? [];
  const file = join(scratch, 'stale.edn');
  writeFileSync(file, text);
  const { code, out } = await cli(['check', file]);
  expect(out).toContain("write 2 completed before process 1's read → 1");
  expectExcerpt('docs/histories.md', blocks('docs/histories.md', 'text')[0] ?? '', out);
  expect(code).toBe(1);
  expect((await cli(['check', file, '--consistency', 'sequential'])).code).toBe(0);
});

slow('a failed property prints its story, its files and how to repeat it', () => {
  const folder = mkdtempSync(join(tmpdir(), 'schism-readme-'));
  const scenario = {
    protocol: './test/examples/lock.ts',
    cluster_config: { nodes: 3 },
    options: { lease: true },
  };
  const safe = fc.property(schedules(subject(scenario, lock)), (run) => run.holds());
  let said = '';
  try {
    fc.assert(safe, { seed: 1, reporter: reportingTo(folder) });
  } catch (error) {
    said = (error as Error).message.replaceAll(folder, 'out');
  } finally {
    rmSync(folder, { recursive: true });
  }
  const golden = 'test/readme/failed-property.txt';
  if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(golden, `${said}\n`);
  expect(`${said}\n`).toBe(readFileSync(golden, 'utf8'));
});

slow("the properties of the guide's state machine hold", async () => {
  const [seats = '', arbitraries = ''] = blocks('docs/own-protocol.md', 'ts').slice(-2);
  const folder = resolve('out/readme-seats');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'seats.ts'), seats);
  writeFileSync(
    join(folder, 'arbitraries.ts'),
    `import { scenarios, schedules, subject } from 'schism/property';
    ${arbitraries}
    export default [anyRun, anyScenario];`,
  );
  const module = await import(join(folder, 'arbitraries.ts'));
  rmSync(folder, { recursive: true });
  const both: fc.Arbitrary<{ holds(): boolean }>[] = module.default;
  const runs = both.flatMap((arbitrary) => fc.sample(arbitrary, { seed: 1, numRuns: 1 }));
  expect(runs.map((run) => run.holds())).toEqual([true, true]);
});
