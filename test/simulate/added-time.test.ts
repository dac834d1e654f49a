/** What a violation means in the time that a search adds to a run. The seed is 1. */
import { existsSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openPrograms, testPrograms } from '../../sim/frontends/simulate/simulated.ts';
import { changed } from '../../sim/load/run/index.ts';
import { failureOf } from '../../sim/pipeline/failure.ts';
import { withTimeline } from '../../sim/pipeline/save/as-scenario.ts';
import type { Programs } from '../../sim/programs/cluster/index.ts';
import { setting } from '../../sim/scenario/index.ts';
import type { Found, RunTimeline } from '../../sim/search/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { judgeTimeline } from '../helpers/timeline.ts';

const folder = temporaryFolder();
const run = `${folder}/app.mjs`;
// Its test data lasts for 20 s. After a restart it leads again late, and may pay twice before that.
writeFileSync(
  run,
  `import fs from 'node:fs';
  import { observe } from 'schism/observe';
  const { BACK_MS, PAYS_MS } = process.env;
  const isRestart = fs.existsSync('/tmp/lease');
  fs.writeFileSync('/tmp/lease', '');
  observe({ leads: !isRestart, stock: 1, paid: 1 });
  setTimeout(() => observe({ stock: 0 }), 20_000);
  if (isRestart) setTimeout(() => observe({ leads: true }), BACK_MS);
  if (isRestart) setTimeout(() => observe({ paid: 2 }), PAYS_MS);
  setInterval(() => {}, 5000);`,
);

const NEVER = 1e9;
const stock = ({ app = [] }: Programs): boolean => app.every((one) => one['stock'] !== 0);
const once = ({ app = [] }: Programs): boolean => app.every((one) => one['paid'] !== 2);
const leads = ({ app = [] }: Programs): boolean => app.some((one) => one['leads']);
const kill = { atUs: 1_000_000, forUs: 100_000, fault: { kind: 'kill', nodes: ['app'] } } as const;

const optionsOf = (backMs: number, paysMs: number) => ({
  programs: { app: { run, env: { BACK_MS: String(backMs), PAYS_MS: String(paysMs) } } },
  faults: ['kill'] as const,
  machine: 'mild' as const,
  always: { stock, once },
  eventually: { leads },
  recoveryTime: '90s',
});

async function violatedBy(options: object): Promise<string | undefined> {
  const { found } = await judgeTimeline(await openPrograms(options, run), [kill]);
  return found?.violation.invariant;
}

function throwing(programs: Programs): boolean {
  if (!stock(programs)) throw new Error('out of data');
  return true;
}

slow.each([
  ['goes on', {}],
  ['starts again', { quiet: '1s' }],
  ['has a rule that throws', { always: { throwing, once } }],
])('in a run that %s, only the rule that fails without faults ends', async (_, more) => {
  expect(await violatedBy({ ...optionsOf(40_000, NEVER), ...more })).toBeUndefined();
  expect(await violatedBy({ ...optionsOf(40_000, 30_000), ...more })).toBe('always/once');
  expect(await violatedBy({ ...optionsOf(NEVER, NEVER), ...more })).toBe('eventually/leads');
});

slow(
  'a failure counts if its rule fails without faults only later and with another key',
  async () => {
    const both = (all: Programs): string | boolean =>
      once(all) ? stock(all) || 'out of stock' : 'paid twice';
    expect(await violatedBy({ ...optionsOf(40_000, NEVER), always: { both } })).toBeUndefined();
    expect(await violatedBy({ ...optionsOf(40_000, 15_000), always: { both } })).toBe(
      'always/both',
    );
  },
);

slow("the run without faults also lacks the scenario's own", async () => {
  const subject = await openPrograms(optionsOf(40_000, 30_000), run);
  const faults = [{ at: '1s', kill: 'app', for: '100ms' }];
  const { found } = await judgeTimeline(changed(subject, setting({ faults })), []);
  expect(found?.violation.invariant).toBe('always/once');
});

slow('the saved scenario ends the same rule, and so has the same failure', async () => {
  const searched = await openPrograms(optionsOf(NEVER, NEVER), run);
  const { found } = await judgeTimeline(searched, [kill]);
  const { subject, seed, timeline } = failureOf(searched, found as Found);
  const { faults, durationUs } = timeline as RunTimeline;
  const saved = withTimeline(subject, seed, { faults, durationUs }) ?? searched;
  expect(saved.scenario.checked_until).toEqual({ 'always/stock': 10_000_000 });
  expect(runScenario(saved.prepare(seed)).violation?.invariant).toBe('eventually/leads');
});

test('rules are also checked while finally waits', async () => {
  const client = `${folder}/client.mjs`;
  writeFileSync(
    client,
    `export default ({ note }) =>
      new Promise((done) => setTimeout(done, 40_000, 'done')).then(note);`,
  );
  const waiting = {
    client,
    eventually: {},
    finally: ({ noted }: { noted: (name: string) => unknown[] }) => noted('done').length > 0,
  };
  expect(await violatedBy({ ...optionsOf(NEVER, NEVER), ...waiting })).toBeUndefined();
  expect(await violatedBy({ ...optionsOf(NEVER, 30_000), ...waiting })).toBe('always/once');
});

async function verdictOf(options: object) {
  return (await testPrograms({ seed: 1, out: folder, ...options }, run, { warn() {} })).verdict;
}

slow('a rule that ends early is a gap with its run, unless the test has ended it', async () => {
  const options = { ...optionsOf(40_000, NEVER), runs: 2, strict: true };
  const [gap] = (await verdictOf(options)).reasons;
  const example = 'the rule "stock" returned false';
  expect(gap).toMatchObject({ code: 'check-ended-early', data: { example } });
  expect(existsSync(String(gap?.data['trace']))).toBe(true);
  const accepted = await verdictOf({ ...options, checkedUntil: { stock: '15s' } });
  expect(accepted).toEqual({ outcome: 'passed', failures: [], reasons: [] });
  await expect(verdictOf({ ...options, checkedUntil: { stok: '15s' } })).rejects.toThrow(
    'there is no check "stok"',
  );
});

slow.each([
  ['after every restart', 'starts > 1', 'programs/comes-back'],
  ['after one restart', 'starts === 2', 'passed'],
  ['after the duration, even without faults', 'true', 'inconclusive'],
])('under a stated duration, a program fails slowly %s', async (name, condition, expected) => {
  const file = `${folder}/${name.replaceAll(/\W/g, '-')}.mjs`;
  writeFileSync(
    file,
    `import fs from 'node:fs';
    fs.appendFileSync('/tmp/starts', '.');
    const starts = fs.statSync('/tmp/starts').size;
    if (${condition}) setTimeout(() => process.exit(1), 11_000);
    setInterval(() => {}, 1000);`,
  );
  const programs = { app: { run: file, restart: '100ms' } };
  const verdict = await verdictOf({ programs, faults: ['kill'], duration: '10s', runs: 12 });
  expect(verdict.failures[0]?.invariant ?? verdict.outcome).toBe(expected);
});
