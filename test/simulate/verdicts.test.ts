/** A pass means that something was tested, at every entry point. */
import childProcess from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { EOL } from 'node:os';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { search, simulate } from '../../sim/index.ts';
import type { Programs } from '../../sim/programs/cluster/index.ts';
import { timed, World } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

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
  ['network_assumptions: { byzantine: true }', '3 nodes tolerate no Byzantine node'],
  [
    'faults: [{ when: leader elected, after: 5s, crash: n1 }]',
    'entry 1 of faults was never injected',
  ],
  ['faults: [{ at: 1ms, crash: "{leader}" }]', 'it matched no node'],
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

test('a named Byzantine node counts toward f', () => {
  const text = `name: a\nprotocol: pbft\ncluster_config: { nodes: 4 }
network_assumptions: { byzantine: true }\nschedule: [{ byzantine: n2 }]`;
  for (let seed = 1; seed <= 8; seed++) {
    const { world } = subjectOf(text, 'a.yaml', catalogue).prepare(String(seed));
    expect(new World(world, timed).correctNodes).toHaveLength(3);
  }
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

slow('a workload beside programs, and a rule in place of a module, are refused', async () => {
  file('counter.mjs', counter);
  const text = `name: slips\nprogram: ./counter.mjs\n${clients}\nalways: { up: 'true' }\n`;
  const { code, err } = await run(file('slips.yaml', text));
  expect(code).toBe(2);
  expect(err).toContain('a workload does not apply to programs');
  expect(err).not.toContain('there is no protocol');
});

test('a scenario counts each operation of a program once', async () => {
  file(
    'writer.mjs',
    `import { operation } from 'schism/observe';
    for (const n of [1, 2]) await operation('write', 'x', n, async () => {});
    await operation('read', 'x', async () => 2);`,
  );
  for (const level of ['', 'consistency_requirement: sequential']) {
    const { out } = await run(file('writer.yaml', `program: ./writer.mjs\nseed: 1\n${level}\n`));
    expect(out).toContain('3 of 3 operations confirmed');
  }
});

slow('a sometimes rule has to be true in some run', async () => {
  const reaches = (n: number) =>
    simulate({ ...options(), sometimes: { far: ({ one }) => one[0]?.['n'] === n } });
  expect((await reaches(2)).covered.runs).toBe(3);
  await expect(reaches(-1)).rejects.toThrow('inconclusive: sometimes/far was true in no run');
});

slow('a rule does not come true because its program is down', async () => {
  const run = file(
    'never-ready.mjs',
    `import { observe } from 'schism/observe';
    observe({ ready: false });
    setTimeout(() => process.exit(1), 6000);`,
  );
  const rules = { ready: ({ one }: Programs) => one?.every(({ ready }) => ready) ?? false };
  const [programs, skip] = [{ one: { run, restart: '1s' } }, ['programs/no-uncaught-error']];
  const test = { ...options(), programs, skip, duration: '10s' };
  await expect(simulate({ ...test, faults: ['kill'], sometimes: rules })).rejects.toThrow(
    'sometimes/ready was true in no run',
  );
  await expect(simulate({ ...test, faults: [], eventually: rules })).rejects.toThrow(
    '"ready" never became true in 10000 ms',
  );
  await expect(
    simulate({ ...test, faults: [], eventually: rules, duration: '6500ms' }),
  ).rejects.toThrow('one is not running');
  await expect(simulate({ ...test, faults: ['kill'], eventually: rules })).rejects.toThrow(
    '"ready" never became true',
  );
});

test('a rule that reads a field that no program observes is inconclusive', async () => {
  await expect(
    simulate({ ...options(), always: { same: ({ one }) => one.every(({ m }) => m !== 0) } }),
  ).rejects.toThrow('rules read one.m, which no program ever observed');
});

slow('a violation says when its rule reads a misspelt name', async () => {
  const run = file(
    'till.mjs',
    `import { observe } from 'schism/observe'; observe({ charges: 1 });`,
  );
  const rules = { paid: ({ till }: Programs) => till?.[0]?.['chargs'] === 1 };
  for (const kind of ['always', 'eventually']) {
    await expect(
      simulate({ programs: { till: { run } }, faults: [], runs: 2, seed: 1, [kind]: rules }),
    ).rejects.toThrow('it reads till.chargs, which was never observed; did you mean charges?');
  }
});

test.for([
  [`await operation('read', 'x', () => new Promise(() => {}));`, '', '✗ programs/operations-end'],
  [
    `process.on('SIGTERM', () => {});`,
    'faults: [{ at: 1s, stop: one }]',
    '✗ programs/stops-in-time',
  ],
])('a run that is too short to judge %s waits for its verdict', async ([body, faults, why]) => {
  const head = `import { operation } from 'schism/observe'; setInterval(() => {}, 500);`;
  const name = `short-${faults?.length}.mjs`;
  file(name, `${head} ${body}`);
  const text = `programs: { one: { run: ./${name} } }\nduration: 3s\nseed: 1\n${faults}\n`;
  expect(await run(file('short.yaml', text))).toMatchObject({
    code: 1,
    out: expect.stringContaining(why ?? ''),
  });
});

slow('each kind of fault that a test names strikes in enough runs', async () => {
  const faults = ['crash', 'kill', 'pause', 'clock', 'disk', 'torn-write'] as const;
  const writer = `import fs from 'node:fs';
    setInterval(() => fs.writeFile('/tmp/a', 'some bytes', () => {}), 100);`;
  const programs = { one: { run: file('writing.mjs', writer) } };
  const { covered } = await simulate({ ...options(), programs, faults, runs: 30 });
  expect(Object.keys(covered.faults).toSorted()).toEqual([
    'clock-step',
    'crash',
    'disk',
    'failpoint',
    'kill',
    'pause',
  ]);
  expect(covered.runs).toBe(30);
});

test('a pass says whether the programs still reached new states', async () => {
  const always = { counts: ({ one }: Programs) => one?.length !== 2 };
  const { covered } = await simulate({ ...options(), always, faults: [] });
  expect(covered.newStates).toBe(false);
});

test('a misspelt program in a rule, and an unknown id in skip, are named', async () => {
  const throws = ({ won }: Programs) => (won as []).length > 0;
  await expect(simulate({ ...options(), always: { throws } })).rejects.toThrow(
    'No program is called won; the programs are one',
  );
  const holds = ({ won }: Programs) => (won ?? []).length < 2;
  await expect(simulate({ ...options(), always: { holds } })).rejects.toThrow('rules read won,');
  await expect(simulate({ ...options(), skip: ['programs/comes-bak'] })).rejects.toThrow(
    /^the options of simulate have a problem:\n.*did you mean .*programs\/comes-back/,
  );
});

test('a refusal that the program catches is neither a pass nor a violation', async () => {
  const run = file(
    'spawns.mjs',
    `import { execSync } from 'node:child_process';
    import { observe } from 'schism/observe';
    try { execSync('true'); observe({ ok: true }); } catch { observe({ ok: false }); }`,
  );
  const spawns = { ...options(), programs: { one: { run } } };
  const always = { ok: ({ one }: Programs) => one?.[0]?.['ok'] !== false };
  for (const rules of [{}, { always }]) {
    await expect(simulate({ ...spawns, ...rules })).rejects.toThrow(
      'inconclusive: one needs what Schism does not simulate: child_process.execSync',
    );
  }
  await simulate({ ...spawns, skip: ['programs/nothing-refused'] });
});

slow('faults are aimed at the moment at which a sometimes rule becomes true', async () => {
  // Of 300 equal timer events and writes, only a kill after one leaves 150 on the disk.
  const run = file(
    'window.mjs',
    `import fs from 'node:fs';
    import { observe } from 'schism/observe';
    const isBroken = fs.existsSync('/tmp/step') && fs.readFileSync('/tmp/step', 'utf8') === '150';
    observe({ isBroken, isMoving: false });
    let n = 0;
    const timer = setInterval(() => {
      fs.writeFileSync('/tmp/step', String(++n));
      if (n === 150 || n === 151) observe({ isBroken, isMoving: n === 150 });
      if (n === 300) clearInterval(timer);
    }, 1);`,
  );
  const test = {
    ...options(),
    programs: { one: { run } },
    faults: ['kill'] as const,
    runs: 12,
    always: { whole: ({ one }: Programs) => one?.[0]?.['isBroken'] !== true },
  };
  const sometimes = { moving: ({ one }: Programs) => one?.[0]?.['isMoving'] === true };
  await simulate(test);
  await expect(simulate({ ...test, sometimes })).rejects.toThrow('always/whole');
});

test("after a simulation, promisify still knows what the test's own exec resolves to", async () => {
  await simulate(options());
  expect(await promisify(childProcess.exec)('echo a')).toEqual({ stdout: `a${EOL}`, stderr: '' });
});
