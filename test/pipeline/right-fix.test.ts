/** What a search excuses, a saved run excuses too. The seed is 1. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { changed, openScenario, type Subject } from '../../sim/load/run/index.ts';
import { hasDrawnSeed, withChosenSeeds } from '../../sim/pipeline/find/run-seeds.ts';
import { playToVerdict, Regressions } from '../../sim/pipeline/index.ts';
import { regressionText } from '../../sim/pipeline/recheck/file.ts';
import { searchFor } from '../../sim/pipeline/target.ts';
import { setting } from '../../sim/scenario/index.ts';
import { shapeOf } from '../../sim/search/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { brief, verdictIn } from './table/results.ts';

const root = temporaryFolder();
const CRASH = 'programs/no-uncaught-error';

function fileOf(app: string, fields: object = {}): string {
  const folder = mkdtempSync(join(root, 'test-'));
  const programs = { db: { run: './db.cjs' }, app: { run: './app.cjs' } };
  const scenario = { programs, allowed_faults: { kill: ['db'] }, machine: 'mild', seed: 1 };
  const files = {
    'db.cjs': "require('net').createServer((one) => one.on('error', () => {})).listen(80);",
    'app.cjs': `const { observe } = require('schism/observe'); setInterval(() => {}, 5000); ${app}`,
    'rules.mjs': 'export const eventually = { leads: ({ app }) => app[0]?.leads === true };',
    'client.mjs': `export default async () => {
      await (await fetch('http://app/')).text();
      await new Promise((done) => setTimeout(done, 500));
    };`,
    'test.yaml': JSON.stringify({ ...scenario, ...fields }),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return join(folder, 'test.yaml');
}

async function testOf(app: string, fields?: object): Promise<Subject> {
  const file = fileOf(app, fields);
  const opened = await openScenario(readFileSync(file, 'utf8'), file, catalogue);
  if (!opened.ok) throw new Error(opened.problems[0]?.message);
  return opened.open;
}

function savedText(test: Subject, run: Record<string, unknown>, invariant = CRASH): string {
  return regressionText({ subject: changed(test, setting(run)), seed: '1', invariant }, '', test);
}

/** What the test says of a regression file with this text. */
async function answerTo(text: string, test: Subject, isOver?: () => boolean): Promise<string> {
  const folder = mkdtempSync(join(root, 'kept-'));
  writeFileSync(join(folder, 'a.regression'), text);
  const lines: string[] = [];
  const regressions = new Regressions(folder, test, (line) => void lines.push(line));
  await regressions.trySaved(isOver);
  regressions.close();
  return [...lines, ...regressions.undecided.map(({ code }) => code)].join('\n');
}

async function byRun(file: string, ...flags: string[]): Promise<string> {
  const verdict = verdictIn(await cli(['run', file, '--json', '--no-trace', ...flags]));
  return [brief(verdict), ...(verdict.warnings ?? []).map(({ code }) => code)].join(' ');
}

const givingUpAfter = (seconds: number): string => `let failures = 0;
  const open = () => require('net').connect(80, 'db', () => (failures = 0)).resume()
    .on('error', () => {})
    .on('close', () => {
      if (++failures > ${seconds}) throw Error('no db');
      setTimeout(open, 1000);
    });
  open();`;
const blip = { at: '100ms', for: '10ms', kill: ['db'] };
const outage = { duration: '35s', faults: [blip, { at: '3s', for: '25s', kill: ['db'] }] };
const usual = { usual_run: { duration: '10s', varies: true } };

slow.each([
  [8, `failed ${CRASH}`, 'still fails'],
  [15, 'passed exit-in-outage', 'now gives up late in the outage'],
])('an exit %i s into a saved outage', async (seconds, verdict, answer) => {
  const file = fileOf(givingUpAfter(seconds), { ...outage, ...usual });
  expect(await byRun(file)).toBe(verdict);
  expect(await byRun(file, '--runs', '1', '--jobs', '1')).toBe(verdict);
  const test = await testOf(givingUpAfter(seconds));
  expect(await answerTo(savedText(test, outage), test)).toContain(answer);
});

slow('a late exit fails under an outage that the user has written', async () => {
  expect(await byRun(fileOf(givingUpAfter(15), outage))).toBe(`failed ${CRASH}`);
});

slow('run does not blame a fault for a service that also stops without one', async () => {
  const app = `let left = 3;
    require('http').createServer((_, to) => to.writeHead(left-- > 0 ? 200 : 503).end())
      .listen(80);`;
  const fields = { client: './client.mjs', checks: ['recovery'], recovery_time: '8s' };
  const file = fileOf(app, { ...fields, duration: '6s', faults: [blip] });
  expect(await byRun(file)).toContain('inconclusive stops-without-faults');
});

slow("a file's ended checks do not undo one that the test has ended since", async () => {
  const test = await testOf("setTimeout(() => { throw Error('no data'); }, 20_000);");
  const text = savedText(test, { duration: '30s', checked_until: { 'programs/comes-back': '9s' } });
  expect(await answerTo(text, test)).toContain('still fails');
  const ended = changed(test, setting({ checked_until: { [CRASH]: '15s' } }));
  expect(await answerTo(text, ended)).not.toContain('fails');
});

const LATE_LEADER =
  'observe({ leads: false }); setTimeout(() => observe({ leads: true }), 15_000);';

slow('a file blames no slow recovery, wherever the time of its test ends', async () => {
  const test = await testOf(LATE_LEADER, { eventually: './rules.mjs' });
  const text = savedText(test, { duration: '10s', faults: [blip] }, 'eventually/leads');
  let answer = 'regression-undecided';
  for (let allowed = 0; answer === 'regression-undecided'; allowed += 1 + (allowed >> 2)) {
    let asked = 0;
    answer = await answerTo(text, test, () => asked++ >= allowed);
  }
  expect(answer).toContain('not found');
});

slow('a run is interrupted if its time ends before a rule could come true', async () => {
  const test = await testOf(LATE_LEADER, { eventually: './rules.mjs', ...usual });
  const reasons: string[] = [];
  const interrupted = (): boolean => reasons.length > 0;
  const play = (subject: Subject) => {
    const run = runScenario(subject.prepare('1'), { interrupted });
    reasons.push(run.violation?.invariant ?? run.reason);
    return Promise.resolve({ run });
  };
  await playToVerdict(
    changed(test, setting({ duration: '10s', faults: [blip] })),
    '1',
    play,
    interrupted,
  );
  expect(reasons).toEqual(['eventually/leads', 'interrupted']);
});

slow('the first dozen runs have the outage of seconds (seeds 1 to 20)', async () => {
  const subject = await testOf('');
  for (let seed = 1; seed <= 20; seed++) {
    const target = { subject, seed: String(seed) };
    const drawn = searchFor(target);
    const { runSeedOf } = withChosenSeeds(target, drawn);
    const seeds = Array.from({ length: 12 }, (_, run) => runSeedOf?.(run));
    expect(seeds.some((one) => shapeOf(String(one)).hasBriefOutage)).toBe(true);
    expect(hasDrawnSeed(target, 11)).toBe(seeds[11] === drawn.runSeedOf?.(11));
  }
});
