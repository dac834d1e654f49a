/** Reports on standard error: `schism: {…}`. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { simulate } from 'schism';
import { expect, test, vi } from 'vitest';
import { withReport } from '../../sim/programs/cluster/reports/raft-state.ts';
import { BadReport, scan, type Fields } from '../../sim/programs/cluster/reports/scan.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { runPrograms } from './run-programs.ts';
import { slow } from '../helpers/slow.ts';

function scanned(pieces: readonly string[]) {
  let rest = '';
  return pieces.flatMap((piece) => {
    const found = scan(rest + piece);
    rest = found.rest;
    return found.reports.map(({ fields }) => fields);
  });
}

const cutAt = (text: string, cuts: number[]) =>
  [0, ...cuts.toSorted((a, b) => a - b)].map((at, i, all) => text.slice(at, all[i + 1]));
const cuts = fc.array(fc.nat(150), { maxLength: 8 });

const loggers: ((message: string) => string)[] = [
  (message) => `${message}\n`,
  (message) => message,
  (message) => `${message.replace(' ', ' 2026/01/02 15:04:05 main.go:7: ')}\n`,
  (message) => `${message.replace(' ', ' [INFO] Jan  2 15:04:05.123 ')}\n`,
  (message) => `2026/01/02 15:04:05 main.go:7: ${message}\r\n`,
  (message) => `\u001B[32mINFO\u001B[0m  ${message} {"node": "n1"}\n`,
  (message) => `level=INFO msg=${JSON.stringify(message)} node=n1\n`,
  (message) => `${JSON.stringify({ level: 'info', msg: message, at: 1 })}\n`,
];

test('reports are read through any logger, wherever the writes are cut', () => {
  const value = fc.oneof(fc.integer(), fc.string(), fc.constant('"} schism: {\n\\'));
  const report = fc.dictionary(fc.string(), fc.oneof(value, fc.array(value)), { minKeys: 1 });
  const line = fc.tuple(report, fc.constantFrom(...loggers));
  const property = fc.property(fc.array(line, { maxLength: 3 }), cuts, (lines, at) => {
    const texts = lines.map(([one, log]) => log(`schism: ${JSON.stringify(one)}`));
    const found = scanned(cutAt(texts.join('schism: is fine\n'), at));
    expect(JSON.stringify(found)).toBe(JSON.stringify(lines.map(([one]) => one)));
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});

test('any text gives reports or a BadReport', () => {
  const words = ['schism: {', 'schism:', '{', '}', '[', ']', '"', '\\"', '\\', '\n', '"a":', '1'];
  const fields = ['"log":', '"logFrom":', '"snapshot":', '"commitIndex":', 'null', ',', '-1'];
  const text = fc.array(fc.constantFrom(...words, ...fields), { maxLength: 30 });
  const property = fc.property(text, cuts, (parts, at) => {
    try {
      const reports = scanned(cutAt(parts.join(''), at));
      const state = reports.reduce((shown, one) => withReport(shown, one, ''), {});
      expect(state).toBeTypeOf('object');
    } catch (error) {
      if (!(error instanceof BadReport)) throw error;
    }
  });
  fc.assert(property, { seed: 1, numRuns: 2000 });
});

test('integers of 64 bits stay different, and a printed object is no report', () => {
  expect(scanned(['schism: {"id":9007199254740993}'])).toEqual([{ id: '9007199254740993' }]);
  expect(scanned(['{ schism: { on: true } }\n'])).toEqual([]);
});

test('changes and snapshots add up to the log that the server has', () => {
  const step = fc.tuple(fc.boolean(), fc.nat(9), fc.nat(3));
  const property = fc.property(fc.array(step, { maxLength: 20 }), (steps) => {
    let shown: Fields = { role: 'follower', term: 1, commitIndex: 0, log: [] };
    let [all, base] = [[] as { term: number }[], 0];
    for (const [i, [isSnapshot, back, count]] of steps.entries()) {
      const at = Math.max(base, all.length - back);
      const log = Array.from({ length: count }, () => ({ term: i + 1 }));
      if (isSnapshot) base = at;
      else all = [...all.slice(0, at), ...log];
      const snapshot = { lastIncludedIndex: base, lastIncludedTerm: all[base - 1]?.term ?? 0 };
      shown = withReport(shown, isSnapshot ? { snapshot } : { logFrom: at + 1, log }, '');
      expect(shown['log']).toEqual(all.slice(base));
    }
    const snapshot = { lastIncludedIndex: base + 1, lastIncludedTerm: 99 };
    expect(withReport(shown, { snapshot }, '')['log']).toEqual([]);
  });
  fc.assert(property, { seed: 1, numRuns: 200 });
});

const textOf = (one: object | string) => (typeof one === 'string' ? one : JSON.stringify(one));

/** Writes each report in two pieces, 10 ms apart. */
const reporting = (...reports: (object | string)[]) => `
  const pause = () => new Promise((resolve) => setTimeout(resolve, 10));
  for (const text of ${JSON.stringify(reports.map(textOf))}) {
    process.stderr.write('schism: ' + text.slice(0, 5));
    await pause();
    process.stderr.write(text.slice(5) + '\\n');
  }
  setInterval(() => {}, 1000);`;

const leader = { role: 'leader', term: 1, commitIndex: 0, log: null };
const entry = (logFrom: number, command: string) => ({ logFrom, log: [{ term: 1, command }] });

slow("Raft's invariants read the reports", async () => {
  const a = reporting(leader, entry(1, 'x'), entry(2, 'y'), { commitIndex: 2 });
  const follower = (last: string) =>
    reporting({ ...leader, role: 'follower' }, entry(1, 'x'), entry(2, last));
  expect((await runPrograms({ a, b: follower('y') })).violation).toBe(null);
  expect((await runPrograms({ a, b: follower('z') })).violation).toMatch(/index 2 .* contents/);
});

const folder = temporaryFolder();

slow('simulate says that they were on', async () => {
  const run = join(folder, 'server.mjs');
  writeFileSync(run, reporting(leader, entry(1, 'x'), { commitIndex: 1 }));
  const info = vi.spyOn(console, 'log').mockImplementation(() => {});
  await simulate({ programs: { a: { run } }, faults: [], duration: '1s', runs: 2, seed: 1 });
  expect(info).toHaveBeenCalledWith(
    expect.stringContaining('five invariants were on in 2 of 2 runs'),
  );
  info.mockRestore();
});

test('the history checkers read the operations', async () => {
  const client = (output: number) =>
    reporting(
      { operation: 'w', input: { type: 'write', key: 'x', value: 1 } },
      { operation: 'w', outcome: 'ok' },
      { operation: 1, input: { type: 'read', key: 'x' } },
      { operation: 1, outcome: 'ok', output },
    );
  expect((await runPrograms({ client: client(1) })).violation).toBe(null);
  expect((await runPrograms({ client: client(2) })).violation).toContain('x');
});

test.each<[string, (object | string)[]]>([
  ['not a JSON object on one line', ["{'role': 'leader'}"]],
  ['not a JSON object on one line', ['map[role:leader]']],
  ['entry 1 was never reported', [leader, entry(2, 'x')]],
  ['logFrom is 0', [leader, entry(0, 'x')]],
  ['role is 2', [{ ...leader, role: 2 }]],
  ['log[0].term is missing', [{ ...leader, log: [{ Term: 1 }] }]],
  ['rename commit_index to commitIndex', [{ role: 'leader', term: 1, commit_index: 0, log: [] }]],
  ['operation 1 is not open', [{ operation: 1, outcome: 'ok' }]],
  ['has no field result', [{ operation: 1, outcome: 'ok', result: 1 }]],
])('a malformed report is an error, and no violation: %s', async (message, reports) => {
  await expect(runPrograms({ a: reporting(...reports) })).rejects.toMatchObject({
    name: 'ModuleError',
    message: expect.stringContaining(message),
  });
});

test('a malformed report at the start is an error too, unless the program crashes', async () => {
  const a = "console.error('schism: {oops}');";
  await expect(runPrograms({ a })).rejects.toThrow('a: reading its report failed');
  expect((await runPrograms({ a: `${a} throw new Error('boom');` })).violation).toContain('boom');
});

test.each([
  'schism:  ',
  'schism:\t',
  'schism ',
  'SCHISM: ',
  '[schism] ',
  'schism=',
  'schism : ',
  '{"schism":',
  'schism: state=',
  '\x1b[1mschism:\x1b[0m ',
  'schism:\n',
])('a report may begin with %j', (start) => {
  expect(scanned([`${start}{"term":3}\n`])).toEqual([{ term: 3 }]);
});

test('other uses of the word are no reports', () => {
  expect(scanned(['/srv/schism {"term":3}\n', '{"schism":{"version":1}}\n'])).toEqual([]);
});
