/** The search of replicas: its faults, its gap, its shrink and its story. All seeds are 1. */
import { readFileSync } from 'node:fs';
import { expect, vi } from 'vitest';
import { simulate } from '../../../sim/index.ts';
import { cli } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { optionsOf, steps, useEngine } from './engine.ts';
import { savedFiles } from '../../helpers/saved-files.ts';

const { adapterWith, run, search } = useEngine();

const FIRST_ONLY = ['--max-failures', '1'];
const faultsIn = (report: string) => /Bounds .*faults: (.*)/.exec(report)?.[1];

slow('the right engine passes, and no fault restarts its server', async () => {
  const [code, report] = await search({}, 24, '-v');
  expect([code, report]).toEqual([0, expect.not.stringContaining('warning')]);
  const kinds = ['break', 'one-sided-break', 'stall', 'partition', 'pause', 'kill'];
  expect(faultsIn(report)).toBe(kinds.map((kind) => `${kind} (replica-1, replica-2)`).join(', '));
  const [, listed] = await search({ faults: ['crash', 'break'] }, 12, '-v');
  expect(faultsIn(listed)).toBe(
    'crash (replica-1, replica-2), break (server, replica-1, replica-2)',
  );
});

slow('a failure is shrunk to one edit, told by that edit, and replayed', async () => {
  const [code, report] = await search({ env: { BUG: 'applies twice' } }, 24, ...FIRST_ONLY);
  // The notes follow the report, and may tell the run as it was found.
  const [story = ''] = report.split(/^Run \d+ violates/m);
  expect(code).toBe(1);
  expect(story).toMatch(/(replica-\d) adds (edit\d+)[^]*\1 reconnects[^]*has \2 a second time/);
  expect(story).toMatch(/→ 1 fault, \d+ → 1 request\./);
  expect(story).toContain('key: "duplicate"');
  const { trace, scenario } = savedFiles(story);
  expect((await cli(['replay', trace])).out).toContain('the same run');
  expect(readFileSync(scenario, 'utf8').match(/element: /g)).toHaveLength(1);
});

slow('a durable server is crashed, and must keep what it has confirmed', async () => {
  const durable = (BUG: string) => ({
    machine: 'mild',
    env: { STORE: 'file', BUG },
    workload: { durable: true },
  });
  const [code, report] = await search(durable('no sync'), 24, ...FIRST_ONLY);
  expect([code, report]).toEqual([1, expect.stringMatching(/server crashes[^]*is lost/)]);
  expect((await search(durable(''), 12))[0]).toBe(0);
});

slow.each(['file', 'redis'])('slow storage shows a race with the store: %s', async (STORE) => {
  const given = (BUG: string, isSlow: boolean) => ({
    env: { STORE, BUG },
    programs: STORE === 'redis' ? { redis: { run: 'redis' } } : {},
    machine: { slow_storage: isSlow },
    workload: {
      program: 'server',
      ...steps('0 2 close', '100 1 add edit1', '100 1 saved', '100 1 close', '200 1 open'),
    },
  });
  const codes = async (BUG: string, isSlow: boolean) =>
    (await search({ ...given(BUG, isSlow), faults: {}, strict: false }, 8, ...FIRST_ONLY))[0];
  expect(await codes('unloads early', true)).toBe(1);
  expect(await codes('unloads early', false)).toBe(0);
  expect(await codes('', true)).toBe(0);
});

slow('the default search draws slow storage', async () => {
  const given = { env: { STORE: 'file', BUG: 'unloads early' } };
  const [, report] = await search(given, 72, ...FIRST_ONLY);
  expect(report).toMatch(/server waits: .* takes \d+ ms[^]*Needs slow_storage: server: /);
});

slow('a search without a reconnect warns, and only a strict one is inconclusive', async () => {
  const given = { faults: { pause: ['replica'] }, workload: steps('100 1 add edit1') };
  const gap = expect.stringContaining('no replica reconnected with unsaved edits');
  expect(await search(given, 4)).toEqual([0, gap]);
  expect(await search({ ...given, strict: true }, 4)).toEqual([3, gap]);
  expect((await run({ workload: given.workload }))[0]).toBe(0);
});

slow('a replica that crashes in every run without faults is not blamed', async () => {
  const crash = "(element === 'last1' && setTimeout(() => JSON.parse('')), edit('add', element)),";
  const workload = { adapter: adapterWith("edit('add', element),", crash), ...steps() };
  expect(await search({ workload }, 1)).toEqual([3, expect.stringContaining('on plain Node')]);
});

slow('simulate lists a half-open connection after any other failure', async () => {
  const given = optionsOf({
    env: { BUG: 'no heartbeat' },
    workload: { env: { BUG: 'no heartbeat' } },
  });
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const error = await simulate({
    ...given,
    programs: { server: { ...given.programs.server, env: { BUG: 'applies twice' } } },
    faults: { blackhole: ['replica'], break: ['replica'] },
    seed: 1,
    runs: 36,
    maxFailures: 2,
  }).catch((thrown: Error) => thrown.message);
  warn.mockRestore();
  expect(error).toMatch(/2 distinct failures[^]* 2 .*stuck on a half-open connection/);
  expect(error).toMatch(/^✗ workload\/replicas: \w+ is a duplicate/);
});
