/** A pass means that something was tested, at every entry point. */
import childProcess from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { search, simulate } from '../../sim/index.ts';
import type { Programs } from '../../sim/programs/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();

function file(name: string, text: string): string {
  writeFileSync(`${folder}/${name}`, text);
  return `${folder}/${name}`;
}

const raft = (more: string) =>
  file(
    'raft.yaml',
    `name: raft\nprotocol: raft\ncluster_config: { nodes: 3 }\nduration: 2s\nseed: 1\n${more}\n`,
  );
const run = (path: string, ...flags: string[]) =>
  cli(['run', path, ...(flags.includes('--runs') ? [] : ['--no-trace', '--no-html']), ...flags]);
const clients = 'workload: { clients: 2, operations: register }';
const far = `${clients}\nnetwork_assumptions: { latency_ms: 900 }`;

test.each([
  [far, 'no operation was confirmed in 2s with latency_ms 900'],
  ['network_assumptions: { byzantine: true }', '3 nodes tolerate no liar'],
  ['faults: [{ when: leader elected, after: 5s, crash: n1 }]', 'entry 1 of faults never struck'],
])('one run and many are inconclusive with %s', async (more, why) => {
  for (const flags of [[], ['--runs', '2']]) {
    const { code, out } = await run(raft(more), ...flags);
    expect(out).toContain(why);
    expect(code).toBe(3);
  }
});

test('a search is inconclusive by the same rule', async () => {
  const path = raft('network_assumptions: { byzantine: true }');
  expect(await cli(['search', path, '--runs', '8'])).toMatchObject({ code: 3 });
  await expect(search(path, { runs: 8 })).rejects.toThrow('none misbehaved');
});

test('a standstill can be expected', async () => {
  expect(await run(raft(`${far}\nexpect: standstill`))).toMatchObject({ code: 0 });
});

test('a pass says what it covered', async () => {
  const { out } = await run(
    raft(`${clients}\nfaults: [{ at: 1s, crash: n1, for: 100ms }]`),
    '--json',
  );
  const { outcome, covered } = JSON.parse(out) as { outcome: string; covered: object };
  expect(outcome).toBe('passed');
  expect(covered).toMatchObject({ runs: 1, operations: { ok: expect.any(Number) as number } });
  expect(covered).toHaveProperty('faults', { crash: 1 });
});

const counter = `import { observe } from 'schism/observe';
  let n = 0;
  setInterval(() => observe({ n: ++n }), 100);`;
const options = () => ({
  programs: { one: { run: file('counter.mjs', counter) } },
  runs: 3,
  seed: 1,
  time: '100s',
  duration: '2s',
});

test('a workload beside programs, and a rule in place of a module, are refused', async () => {
  file('counter.mjs', counter);
  const text = `name: slips\nprogram: ./counter.mjs\n${clients}\nalways: { up: 'true' }\n`;
  const { code, err } = await run(file('slips.yaml', text));
  expect(code).toBe(2);
  expect(err).toContain('a workload does not reach programs');
  expect(err).not.toContain('there is no protocol');
});

test('a sometimes rule has to be true in some run', async () => {
  const reaches = (n: number) =>
    simulate({ ...options(), sometimes: { far: ({ one }) => one[0]?.['n'] === n } });
  expect((await reaches(2)).covered.runs).toBe(3);
  await expect(reaches(-1)).rejects.toThrow('inconclusive: sometimes/far was true in no run');
});

test('a rule that reads what nobody shows is inconclusive', async () => {
  await expect(
    simulate({ ...options(), always: { same: ({ one }) => one.every(({ m }) => m !== 0) } }),
  ).rejects.toThrow('rules read one.m, which no program ever showed');
});

test('a violation says when its rule reads a misspelt name', async () => {
  const run = file(
    'till.mjs',
    `import { observe } from 'schism/observe'; observe({ charges: 1 });`,
  );
  const rules = { paid: ({ till }: Programs) => till?.[0]?.['chargs'] === 1 };
  for (const kind of ['always', 'eventually']) {
    await expect(
      simulate({ programs: { till: { run } }, faults: [], runs: 2, seed: 1, [kind]: rules }),
    ).rejects.toThrow('it reads till.chargs, which was never shown; did you mean charges?');
  }
});

test("after a simulation, promisify still knows what the test's own exec resolves to", async () => {
  await simulate(options());
  expect(await promisify(childProcess.exec)('echo a')).toEqual({ stdout: 'a\n', stderr: '' });
});
