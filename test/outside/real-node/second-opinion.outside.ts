/** What fails only in the simulated Node.js is not the program's bug. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { GeneratedScenario } from '../../../sim/frontends/property/index.ts';
import { simulate } from '../../../sim/index.ts';
import { Confirmation, failedSeed } from '../../../sim/pipeline/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { crashRow, DIFFERS, entryNames, expectCell } from '../../pipeline/confirm/table.ts';
import { isSkipped, missingC } from '../languages/nodes.ts';

const folder = temporaryFolder();
let files = 0;

function file(text: string): string {
  const path = join(folder, `${++files}.cjs`);
  writeFileSync(path, text);
  return path;
}

async function confirm(scenario: object, isOutOfTime = (): boolean => false): Promise<void> {
  const { subject } = await GeneratedScenario.open(JSON.stringify(scenario), '1');
  const runs = '12345678'.split('').map((seed) => new GeneratedScenario(subject, seed));
  const { violation, seed = '' } = runs.find((run) => !run.holds()) ?? {};
  if (!violation) throw new Error('no run crashes');
  const failed = failedSeed({ subject, seed, violation });
  return new Confirmation(subject, { isOutOfTime }).confirm(failed);
}

describe.skipIf(isSkipped('the real node', missingC))('the real node', () => {
  test('excuses a crash that it does not have, also under a supervisor', async () => {
    const run = file(`setTimeout(() => { ${DIFFERS} }, 100); setInterval(() => {}, 1000);`);
    for (const scenario of [{ program: run }, { programs: { a: { run, restart: '1s' } } }])
      await expect(confirm(scenario)).rejects.toThrow(/only in the simulated.*runtime: 'node'/);
  });

  test.each(['', 'process.exit(1)'])('judges a defect whose handler does "%s"', async (action) => {
    const handling = (bug: string) => {
      const run = file(`process.on('uncaughtException', () => { ${action} });
        setTimeout(() => { ${bug} }, 100); setInterval(() => {}, 1000);`);
      return confirm({ programs: { a: { run, restart: '1s' } } });
    };
    await expect(handling('null.a;')).resolves.toBeUndefined();
    await expect(handling(`try { ${DIFFERS} } catch { null.a; }`)).rejects.toThrow(
      /only in the sim/,
    );
  });

  test('judges a defect that a program logs before it exits', async () => {
    const logging = (bug: string) => {
      const run = file(`require('timers/promises').setTimeout(100).then(() => { ${bug} })
        .catch((error) => { console.error(error); process.exit(1); });
        setInterval(() => {}, 1000);`);
      return confirm({ programs: { a: { run, restart: '1s' } } });
    };
    await expect(logging('null.a;')).resolves.toBeUndefined();
    await expect(logging(`try { ${DIFFERS} } catch { null.a; }`)).rejects.toThrow(
      /only in the sim/,
    );
  });

  test('takes no crash of a simulated peer for a confirmation', async () => {
    const crashingAt = (ms: number) => ({
      run: file(`setTimeout(() => { ${DIFFERS} }, ${ms}); setInterval(() => {}, 1000);`),
    });
    const programs = { first: crashingAt(100), second: crashingAt(200) };
    await expect(confirm({ programs })).rejects.toThrow(/only in the simulated.*give first/);
  });

  test.each(['null.a;', 'if (Math.random() < 0.5) null.a;'])('does not excuse %s', async (bug) => {
    const program = file(`setTimeout(() => { ${bug} }, 100);`);
    await expect(confirm({ program })).resolves.toBeUndefined();
  });

  test('does not repeat every restart of a crash loop, and can be stopped', async () => {
    const loop = {
      programs: { a: { run: file("throw new Error('null');"), restart: '100ms' } },
      duration: '40s',
    };
    let slices = 0;
    await expect(confirm(loop, () => ++slices > 50)).resolves.toBeUndefined();
    await expect(confirm(loop, () => true)).rejects.toThrow(/null.*no time to check/s);
  });

  test('is not needed for a crash that takes a fault, however little time is left', async () => {
    const run = file(`const fs = require('fs');
      if (fs.existsSync('/started')) null.a;
      fs.writeFileSync('/started', '');
      setInterval(() => {}, 1000);`);
    const scenario = { programs: { a: { run } }, faults: ['kill'] };
    await expect(confirm(scenario, () => true)).resolves.toBeUndefined();
  });

  test.each(entryNames)('is asked by %s', (name) => expectCell(crashRow, name, folder));

  test.each([
    ['run', '--no-trace'],
    ['run', '--runs', '2', '--jobs', '1'],
  ])('does not confirm a crash that is expected: %s %s', async (...words) => {
    const scenario = {
      programs: { app: { run: file(`setInterval(() => { ${DIFFERS} }, 100);`) } },
      duration: '1s',
      expect: { 'programs/no-uncaught-error': 'violates' },
    };
    const path = join(folder, 'expected.yaml');
    writeFileSync(path, JSON.stringify(scenario));
    const { code, out } = await cli([...words, path, '--seed', '1', '--json']);
    expect([code, out]).toEqual([3, expect.stringContaining('"unconfirmed"')]);
  });

  test('runs a service that try cannot start otherwise', async () => {
    const app = file(`${DIFFERS} require('http').createServer((_, out) => out.end()).listen(80);`);
    const before = process.cwd();
    process.chdir(folder);
    const flags = '--seed 1 --runs 3 --skip service/graceful-shutdown'.split(' ');
    const { out, code } = await cli(['try', '/a', '--run', app, ...flags]).finally(() =>
      process.chdir(before),
    );
    expect([out, code]).toEqual([expect.stringContaining("runs with runtime: 'node'"), 0]);
  });

  test('may show a value only on error, as any executable may', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    await simulate({
      programs: { app: { run: file('setInterval(() => {}, 1000);'), runtime: 'node' } },
      always: { fine: ({ app }) => app.every(({ lost }) => !lost) },
      faults: [],
      runs: 1,
      seed: 1,
      duration: '1s',
    });
    expect(warn.mock.calls.join()).toContain('rules read app.lost');
    warn.mockRestore();
  });
});
