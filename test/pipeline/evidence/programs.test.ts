/** What programs report is checked, and a pass says what they did not report. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { brief, verdictIn } from './verdict-of.ts';

const folder = temporaryFolder();

// Its source says nothing about reports. It prints one of its arguments every second.
writeFileSync(
  join(folder, 'print.mjs'),
  `const lines = process.argv.slice(2);
   setInterval(() => lines.length > 0 && console.log(lines.shift()), 1000);`,
);

const report = (fields: object) => `schism: ${JSON.stringify(fields)}`;
const call = (input: object, output: unknown) => [
  report({ operation: 1, input }),
  report({ operation: 1, outcome: 'ok', output }),
];
const write = call({ type: 'write', key: 'x', value: 1 }, null);
const read = (value: unknown) => call({ type: 'read', key: 'x' }, value);
const leader = JSON.stringify({ role: 'leader', term: 1, commitIndex: 0, log: [] });
const pauseAt = (at: string) => ({ faults: [{ at, pause: 'app-1', for: '1s' }] });

slow.each([
  ['passed', ['schism: is fine'], { strict: true }],
  ['failed programs/linearizable', [...write, ...read(null)], {}],
  ['passed', [...write, ...read(1)], { ...pauseAt('2500ms'), strict: true }],
  ['inconclusive history-no-read', write, {}],
  ['passed (history-no-read-after-fault)', [...write, ...read(1)], pauseAt('6s')],
  [
    'inconclusive history-no-read-after-fault',
    [...write, ...read(1)],
    { ...pauseAt('6s'), strict: true },
  ],
  ['failed raft/election-safety', [`schism: ${leader}`], {}],
  ['failed raft/election-safety', [`schism: 2026/01/02 15:04:05 main.go:7: ${leader}`], {}],
  ['inconclusive report-unread', [`schism: now I am ${leader}`], {}],
  ['passed', [`schism: now I am ${leader}`], { skip: ['programs/reports-are-read'] }],
])('%s: %j', async (expected, args, more) => {
  const programs = { app: { run: './print.mjs', count: 2, args } };
  const verdict = await verdictIn(folder, { programs, faults: {}, duration: '10s', ...more });
  expect(brief(verdict)).toBe(expected);
});

slow('checks that wait for a report are too few to be left by skip', async () => {
  const names = [
    'comes-back',
    'no-misuse',
    'no-uncaught-error',
    'nothing-refused',
    'stops-in-time',
  ];
  const skip = names.map((name) => `programs/${name}`);
  const scenario = { programs: { app: { run: './print.mjs' } }, skip };
  await expect(verdictIn(folder, scenario)).rejects.toThrow('nothing is left to check');
});

slow.each([
  ['while it waits', '5s', write.slice(0, 1), 100, 2],
  ['before the duration', '5m', [...write, ...read(1)], 100, 2],
  ['never', '5s', write, 1000, undefined],
])('a search counts a check that max_events ends %s', async (_, duration, args, events, open) => {
  const programs = { app: { run: './print.mjs', args } };
  const scenario = { programs, faults: {}, duration, recovery_time: '10m', max_events: events };
  const file = join(folder, 'open.yaml');
  writeFileSync(file, JSON.stringify({ seed: 1, ...scenario }));
  const { out } = await cli(['search', file, '-n2', '-j1', '--json', '--out', `${folder}/`]);
  const { covered } = JSON.parse(out);
  expect(covered.leftOpen?.['programs/operations-end'], out).toBe(open);
});
