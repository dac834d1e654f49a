/**
 * Every file that a release has stored goes through every reader. Today's code may give another run
 * than the stored one, so nothing here depends on a hash, and no reader may exit with 2 or 70.
 */
import {
  cpSync,
  existsSync,
  globSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { assert, beforeEach, describe, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import manifest from '../../package.json' with { type: 'json' };
import { digest } from '../../sim/frontends/campaign/records.ts';
import { catalogueOf } from '../../sim/report/replay-story.ts';
import { answer } from '../../sim/report/viewer/fork/fork.ts';
import { openStore, withStates } from '../../sim/report/viewer/index.ts';
import { answerLive } from '../../sim/report/viewer/live/answer.ts';
import { parseLink } from '../../sim/report/viewer/live/parse-link.ts';
import { readTrace, writeTrace } from '../../sim/trace/index.ts';
import { cli, temporaryFolder, type Result } from '../cli/harness.ts';
import { isSampled, sampleOf } from '../helpers/sample.ts';
import { slow } from '../helpers/slow.ts';
import { inFolder } from '../pipeline/table/results.ts';
import { rawTrace, samplesLike } from './samples.ts';

const root = temporaryFolder();
const newFolder = (): string => mkdtempSync(join(root, 'reader-'));
const textOf = (path: string): string => readFileSync(path, 'utf8');

beforeEach(() => {
  // The files of 0.15.0 hold only a reference to this secret.
  vi.stubEnv('API_TOKEN', 'made-up-token-92be15');
  return () => vi.unstubAllEnvs();
});

const isLatest = (path: string): boolean => path.includes('/34901a5a1/');

/** `npm test` has the cheap readers of the latest release's files. */
const tierOf = (path: string) => (isLatest(path) ? test : slow);

async function exitsWith(codes: readonly number[], ...args: string[]): Promise<Result> {
  const result = await cli(args);
  expect(codes, `${args.join(' ')}\n${result.out}${result.err}`).toContain(result.code);
  return result;
}

/** Readers capitalize and wrap the lines of a story. */
const plain = (text: string): string => text.toLowerCase().replaceAll(/\s+/g, ' ');

function expectTold(shown: string, lines: readonly string[]): void {
  const whole = plain(shown);
  expect(lines.filter((line) => !whole.includes(plain(line)))).toEqual([]);
}

const traces = samplesLike(/\.msgpack$/);

describe.each(traces)('the trace %s', (path) => {
  let readers = 0;

  /** Every trace is opened. The sample gives an older one only one of the five costly readers. */
  function costly(name: string, body: () => Promise<void>): void {
    const oneIn = isLatest(path) ? 2 : 5;
    if (isSampled(oneIn, traces.indexOf(path), readers++)) slow(name, body);
  }

  const stored = () => {
    const { header, events, footer } = rawTrace(path);
    const story = footer.story?.moments.map(({ text }) => text) ?? [];
    return { header, events, story, violation: footer.violation };
  };

  tierOf(path)('opens whole, and exports its events', async () => {
    const bytes = readFileSync(path);
    const { trace, problem } = readTrace(bytes);
    expect(problem).toBeNull();
    expect(trace && Buffer.from(writeTrace(trace)).equals(bytes)).toBe(true);
    const out = join(newFolder(), 'events.jsonl');
    await exitsWith([0], 'trace', 'export', path, '--format', 'jsonl', '--out', out);
    const lines = textOf(out).trim().split('\n');
    const exported = lines.flatMap((line) => JSON.parse(line).event ?? []);
    const named = { identity: expect.any(String), label: expect.any(String) };
    // The traces of 0.14.0 hold this secret, which an export masks.
    const text = JSON.stringify(stored().events).replaceAll('made-up-token-7d41c0', '***');
    expect(exported).toEqual(JSON.parse(text).map((event: object) => ({ ...named, ...event })));
  });

  costly('is described, compared, and exported in the other formats', async () => {
    await exitsWith([0], 'trace', 'info', path);
    await exitsWith([0], 'trace', 'diff', path, path);
    for (const format of ['text', 'mermaid', 'shiviz', 'msgpack']) {
      const out = join(newFolder(), 'exported');
      await exitsWith([0], 'trace', 'export', path, '--format', format, '--out', out);
    }
  });

  costly('has its stored story in `explain` and `view`', async () => {
    const { story, violation } = stored();
    const { out } = await exitsWith([0], 'explain', path);
    expectTold(out, [violation?.invariant ?? 'no invariant', ...story]);
    const page = join(newFolder(), 'page.html');
    await exitsWith([0], 'view', path, '--html', page);
    const [, source = ''] = /<script id="schism-source"[^>]*>(\{[^<]*)</.exec(textOf(page)) ?? [];
    const lines: { text: string }[] = JSON.parse(source).story ?? [];
    expectTold(lines.map(({ text }) => text).join('\n'), story);
  });

  costly('replays, or shows the recorded run and where it differs', async () => {
    const { header, story, violation } = stored();
    const { code, out } = await exitsWith([0, 3, 4], 'replay', path);
    if (code !== 4) return expectTold(out, ['the same run', violation?.invariant ?? '']);
    expect(out).toMatch(/diverged at (?:the start|event \d+)/);
    const releases = [`Schism ${header.engine}`, `Schism ${manifest.version}`];
    const verdict = violation ? [violation.invariant, violation.message] : ['no invariant'];
    expectTold(out, [...releases, ...verdict, ...story]);
  });

  costly('is checked, refreshed, shrunk, and exported as a test', async () => {
    const copy = join(newFolder(), basename(path));
    cpSync(path, copy);
    await exitsWith([0, 1, 3], 'replay', copy, '--lenient');
    await exitsWith([0, 4], 'trace', 'refresh', copy, '--dry-run');
    const { violation, events } = stored();
    if (violation === null) return;
    await exitsWith([0, 3], 'trace', 'export', copy, '--format', 'vitest');
    // The command has no budget, and takes up to a minute for a longer run.
    if (events.length > 100) return;
    await exitsWith([0, 3, 4], 'shrink', copy, '--jobs', '1', '--out', `${dirname(copy)}/`);
  });

  costly('is forked by the viewer, which also computes missing states', async () => {
    const bytes = readFileSync(path);
    const { store } = openStore(bytes);
    assert(store?.footer);
    const { header, start, footer: end } = store;
    const parts = { before: [], after: store.slice(0, store.count), end, edits: [] };
    const request = { type: 'fork', header, start, ...parts, onward: 'follow' } as const;
    const fork = answer(request, manifest.version, await catalogueOf(bytes));
    assert(fork.type === 'done', JSON.stringify(fork));
    if ((await cli(['replay', path])).code !== 0) return;
    expect(fork.violation?.invariant).toBe(end.violation?.invariant);
    if (header.states === false) expect(withStates(store)).not.toBeNull();
  });
});

/** Schism's own errors, which no file leads to any longer. */
const OWN_BUGS = [
  // The late timers of a program fired in an order that Node does not have.
  'test/released/e6be4aa7/regressions/late',
  // A slow sync outlived its fault.
  'test/released/faults-0.13.0/regressions',
];

const regressionFolders = new Set(samplesLike(/\.regression$/).map((path) => dirname(path)));

describe.each([...regressionFolders])('each regression file in %s', (folder) => {
  const named = `${folder.replace('/regressions/', '/')}.yaml`;
  const scenario = existsSync(named) ? named : join(dirname(folder), 'slow-sync.yaml');

  slow('is tried, and leads to its bug unless that was ours', async () => {
    const copy = newFolder();
    cpSync(folder, copy, { recursive: true });
    const isOurs = OWN_BUGS.includes(folder);
    // The schedule of this file has never been possible, so only the search finds its bug.
    const runs = folder.endsWith('/pbft-lies') ? '200' : '1';
    const flags = ['--seed', '2', '--runs', runs, '--jobs', '1', '--out', `${newFolder()}/`];
    const codes = isOurs ? [0, 1, 3] : [1];
    const { err } = await exitsWith(codes, 'search', scenario, '--regressions', copy, ...flags);
    expect(err).not.toContain('was not tried');
    for (const name of isOurs ? [] : readdirSync(folder)) {
      const { invariant } = parse(textOf(join(folder, name)));
      expect(err).toContain(`${name}: still fails: ${invariant}`);
    }
  });
});

slow('a regression file with a mask in the name of its rule still fails', async () => {
  const copy = newFolder();
  cpSync('test/released/9857d01f/regressions/counter', copy, { recursive: true });
  const path = join(copy, 'always-once-7acc6869.regression');
  writeFileSync(path, textOf(path).replaceAll('once', '***'));
  const flags = ['--regressions', copy, '--out', `${newFolder()}/`];
  const { err } = await exitsWith([1], 'run', 'test/released/9857d01f/counter.yaml', ...flags);
  expect(err).toContain('still fails: always/once');
});

slow('the run of a warning that is gone does not count as fixed', async () => {
  const trace = 'test/released/37887f12a/warned/unvoted.voting-rule-broken.msgpack';
  const { out } = await exitsWith([3], 'replay', trace, '--lenient');
  expectTold(out, ['warning/voting-rule-broken is not checked']);
});

slow('programs with the Byzantine node n1 are inconclusive, and are told the hosts', async () => {
  const { out } = await exitsWith([3], 'test/released/e6be4aa7/numbered.yaml', '--no-trace');
  expect(out).toContain('lists n1, so no program lied; choose among the hosts app-1, app-2');
});

slow.each(samplesLike(/\.yaml$/))('the scenario %s is valid', async (path) => {
  await exitsWith([0], 'validate', path);
});

const savedScenarios = sampleOf(2, samplesLike(/\/saved\/.*\.yaml$/));

slow.each(savedScenarios)('the saved scenario %s runs', async (path) => {
  const { out } = await exitsWith([0, 1, 3], 'run', path, '--no-trace', '--no-html', '--json');
  const trace = path.replace(/yaml$/, 'msgpack');
  const violation = existsSync(trace) ? rawTrace(trace).footer.violation : null;
  if (violation !== null) expect(JSON.parse(out).violation?.invariant).toBe(violation.invariant);
});

/** Runs the tests of a file in a copy of its release's folder. Returns what they throw. */
async function errorsOf(path: string): Promise<string[]> {
  const project = newFolder();
  const release = path.split('/').slice(0, 3).join('/');
  cpSync(release, join(project, release), { recursive: true });
  const collecting = `export const bodies = [];
    const test = (...args) => bodies.push(args.find((one) => typeof one === 'function'));`;
  const copy = join(project, path);
  writeFileSync(copy, textOf(path).replace(/^import \{ test \} from .*/m, collecting));
  const { bodies } = (await import(copy)) as { bodies: (() => Promise<void>)[] };
  const errors: string[] = [];
  for (const body of bodies) {
    await inFolder(project, body).catch((error: Error) => errors.push(error.message));
  }
  return errors;
}

slow.each(samplesLike(/\/exported\/.*\.ts$/))('the exported test %s fails', async (path) => {
  const [, invariant] = /"invariant": "(.*)"/.exec(textOf(path)) ?? [];
  expect(await errorsOf(path)).toEqual([expect.stringContaining(`still fails: ${invariant}`)]);
});

slow.each(samplesLike(/\.sim\.test\.mjs$/))(
  'the test %s of `try` has its findings',
  async (path) => {
    const findings = textOf(path).match(/^\/\/ schism try found: /gm) ?? [];
    expect(await errorsOf(path)).toEqual(findings.map(() => expect.stringContaining('EEXIST')));
  },
);

const journals = samplesLike(/\/journal\.jsonl$/);

describe.each(journals)('the campaign of %s', (path) => {
  function copied() {
    const lines = textOf(path).trim().split('\n');
    const [{ id }, ...entries] = lines.map((line) => JSON.parse(line).entry);
    const store = newFolder();
    cpSync(dirname(path), join(store, id), { recursive: true });
    const results = entries.filter(({ type }) => type === 'result');
    const played = results.filter(({ outcome }) => outcome.type === 'played');
    const shrunk = results.filter(({ job, outcome }) => outcome.type === 'shrunk' && !job.warning);
    const violated: string[] = shrunk.map(({ outcome }) => outcome.invariant);
    return { id, store, played, violated: new Set(violated) };
  }

  tierOf(path)('gives its status', async () => {
    const { id, store, played, violated } = copied();
    const { out } = await exitsWith([0], 'campaign', 'status', '--store', store, '--json');
    const { findings, ...status } = JSON.parse(out);
    expect(status).toMatchObject({
      id,
      state: 'finished',
      runs: played.reduce((sum, { job }) => sum + job.runs, 0),
      events: played.reduce((sum, { outcome }) => sum + outcome.events, 0),
    });
    expect(new Set(findings.map(({ invariant }: never) => invariant))).toEqual(violated);
    expect((await exitsWith([0], 'campaign', 'list', '--store', store)).out).toContain(id);
  });

  const commands = sampleOf(2, ['report', 'resume'], journals.indexOf(path));

  slow.each(commands)('gives its report and its traces in `%s`', async (command) => {
    const { id, store, violated } = copied();
    await exitsWith(violated.size > 0 ? [1] : [0, 3], 'campaign', command, '--store', store);
    expectTold(textOf(join(store, id, 'report.html')), [id, ...violated]);
    const written = readdirSync(join(store, id), { recursive: true, encoding: 'utf8' })
      .filter((name) => /^findings.*\.msgpack$/.test(name))
      .map((name) => readTrace(readFileSync(resolve(store, id, name))));
    expect(new Set(written.map(({ trace }) => trace?.footer?.violation?.invariant))).toEqual(
      violated,
    );
  });
});

slow('a journal keeps the codes, facts and strategies that no longer exist', async () => {
  const store = newFolder();
  cpSync('test/released/37887f12a/campaigns', store, { recursive: true });
  const names = /"(?:regression-unread|not-simulated|progress-stalled|phases|has-decision)"/g;
  for (const path of globSync(join(store, '*/*'))) {
    const entries = textOf(path).trim().split('\n');
    const lines = entries
      .map((line) => JSON.stringify(JSON.parse(line).entry))
      .map((json) => json.replaceAll(names, (name) => `"gone-${name.slice(1)}`))
      .map((json) =>
        json.replace(/"reasons":(\[.*\]),"warnings":\[\]/, '"reasons":$1,"warnings":$1'),
      )
      .map((json) => `{"sum":"${digest(json)}","entry":${json}}\n`);
    writeFileSync(path, lines.join(''));
  }
  let shown = '';
  for (const id of readdirSync(store).slice(0, 3))
    shown += (await exitsWith([0, 1, 3], 'campaign', 'report', id, '--store', store)).out;
  expectTold(shown, ['strategy: gone-phases', 'was not tried', 'cannot run in the simulated']);
});

slow('a new campaign knows the failure in a journal that has no keys', async () => {
  const [stored, store] = ['test/released/9857d01f/campaign', newFolder()];
  const { entry } = JSON.parse(textOf(join(stored, 'manifest.json')));
  cpSync(stored, join(store, entry.id), { recursive: true });
  // Campaigns are ordered by their start.
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse(entry.started) + 60_000 });
  const flags = ['--store', store, '--seed', entry.seed, '--runs', '60', '--jobs', '1'];
  await cli(['campaign', 'start', entry.targets[0].file, ...flags]).finally(() =>
    vi.useRealTimers(),
  );
  const { out } = await exitsWith([0], 'campaign', 'status', '--store', store, '--json');
  const { id, findings } = JSON.parse(out);
  expect(id).not.toBe(entry.id);
  expect(findings).toContainEqual(
    expect.objectContaining({ invariant: 'raft/leader-completeness', novelty: 'known' }),
  );
});

const linkFiles = samplesLike(/\/links\.json$/).flatMap((path) => JSON.parse(textOf(path)));

test.each(linkFiles.map(({ link }) => link))('live link %$ opens', (address: string) => {
  const link = parseLink(address);
  assert(typeof link !== 'string' && link.setup, JSON.stringify(link));
  const moment = answerLive(
    { type: 'begin', setup: link.setup, recording: link },
    manifest.version,
  );
  assert(moment.type === 'moment', JSON.stringify(moment));
  // It has all its actions, or names the first that it lacks.
  const { past, problem } = moment;
  expect(past).toEqual(link.past.slice(0, problem === undefined ? undefined : past.length));
  if (problem !== undefined) expect(problem).toContain(`Action ${past.length + 1} `);
  expect(answerLive({ type: 'save' }, manifest.version)).toMatchObject({ type: 'done' });
});

test.each(linkFiles.flatMap(({ solution }) => solution ?? []))(
  'solution %$ is judged',
  async (solution: string) => {
    const lesson = `scenarios/lessons/${solution.replace(/\.html#.*/, '')}.yaml`;
    const { out } = await exitsWith([0], 'view', '--lessons', lesson, '--solution', solution);
    expect(out).toContain(': solved with');
  },
);
