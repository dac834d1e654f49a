/** A correct test passes, with a warning where it could not test everything. */
import { writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { setsField } from '../../sim/programs/cluster/checks/fields-in-code.ts';
import type { Programs } from '../../sim/programs/cluster/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
afterEach(() => void vi.restoreAllMocks());

function file(name: string, text: string): string {
  writeFileSync(`${folder}/${name}`, text);
  return `${folder}/${name}`;
}
const program = (name: string, code: string) =>
  file(name, `import { observe } from 'schism/observe'; setInterval(() => {}, 500);\n${code}`);

/** The warnings of a test that passes. */
async function warnings(run: string, more: object = {}, count = 1): Promise<string> {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const usual = { faults: [], runs: 2, seed: 1, time: '100s', duration: '2s' };
  await simulate({ programs: { app: { run, count } }, ...usual, ...more });
  return warn.mock.calls.join('\n');
}
const never = (field: string) => ({
  always: { fine: ({ app = [] }: Programs) => app.every((one) => !one[field]) },
});

slow('a rule may read a value that appears only on error, but not a misspelt one', async () => {
  file(
    'alarm.mjs',
    `import { observe } from 'schism'; export const alarm = () => observe({ lost: 1 });`,
  );
  const run = program(
    'quiet.mjs',
    `import { alarm } from './alarm.mjs'; // Sets { lots: 1 }.
    const loss = process.argv.length > 9; if (loss) alarm();`,
  );
  expect(await warnings(run, never('lost'))).toContain('rules read app.lost, which no run showed');
  for (const field of ['lots', 'loss', 'los']) {
    await expect(warnings(run, never(field))).rejects.toThrow(
      `inconclusive: rules read app.${field},`,
    );
  }
});

slow('a rule may read a value that only the next version shows', async () => {
  const run = program('old.mjs', '');
  const next = relative(import.meta.dirname, program('new.mjs', 'observe({ lost: 0 });'));
  const programs = { app: { run, next: [next] } };
  expect(await warnings(run, { programs, ...never('lost') })).toContain('rules read app.lost');
  await expect(warnings(run, { programs, ...never('lots') })).rejects.toThrow('inconclusive');
});

test.each([
  ['observe({ lost })', true],
  ['observe({ a: f(1), lost, b: g(2) })', true],
  ['observe({\n  ...rest,\n  lost: true,\n})', true],
  ['state.lost = true', true],
  ['state.lost ??= 1', true],
  ['++this.counts.lost', true],
  ["flag('lost')", true],
  ['f(a, lost, b); if (c) {}', false],
  ['if (state.lost === 1) lost = 2', false],
  ['observe({ lostWrites: 1 })', false],
  ['/* { lost: 1 } */', false],
])('whether %j sets the field lost: %s', (source, isSet) => {
  expect(setsField(source, 'lost')).toBe(isSet);
});

slow('every command that passes prints the warning, and has it in its verdict', async () => {
  program('flag.mjs', 'if (process.argv.length > 9) observe({ lost: true });');
  file('rules.mjs', 'export const fine = ({ app }) => app.every(({ lost }) => !lost);');
  const text =
    'programs: { app: { run: ./flag.mjs } }\nalways: ./rules.mjs\nduration: 1s\nseed: 1\n';
  const path = file('flag.yaml', text);
  const few = ['--runs', '2', '--jobs', '1'];
  for (const command of [
    ['run', '--no-trace'],
    ['run', ...few],
    ['search', ...few],
  ]) {
    const { code, out } = await cli([...command, path]);
    expect([code, out]).toEqual([0, expect.stringContaining('warning: rules read app.lost')]);
    const { verdict } = JSON.parse((await cli([...command, path, '--json'])).out);
    expect(verdict.warnings).toContainEqual(
      expect.objectContaining({ code: 'value-only-in-code' }),
    );
  }
});

test.each([
  ['commands', "role: 'leader', term: 1, commitIndex: 1, log: ['x=1']", 'log[0] is "x=1"'],
  ['an index from 0', "role: 'leader', term: 1, commitIndex: -1, log: []", 'commitIndex is -1'],
  ['a numbered role', 'role: 2, term: 1, commitIndex: 0, log: []', 'role is 2'],
  ['no commit', "role: 'follower', term: 1, commitIndex: 0, log: []", 'no run tested raft/'],
])("an observation with Raft's fields and %s is not refused", async (name, fields, warning) => {
  const run = program(`${name.replaceAll(' ', '-')}.mjs`, `observe({ ${fields} });`);
  expect(await warnings(run, { always: { fine: () => true } }, 2)).toContain(warning);
});

test("logs with other roles are not held to Raft's invariants", async () => {
  const log = '[{ term: 1, command: Math.random() }]';
  const run = program(
    'shard.mjs',
    `observe({ role: 'primary', term: 1, commitIndex: 1, log: ${log} });`,
  );
  expect(await warnings(run, {}, 2)).toBe('');
});

slow.each([1, 2])('only a named fault that cannot strike is untested (seed %i)', async (seed) => {
  const faults = ['crash', 'kill', 'pause', 'clock', 'break'];
  await expect(warnings(program('idle.mjs', ''), { faults, seed }, 2)).rejects.toThrow(
    /^inconclusive: the fault break hit nothing.*$/,
  );
});
