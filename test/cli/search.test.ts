/** `schism search`: its findings, files, output and exit codes. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { SearchTotals } from '../../sim/pipeline/index.ts';
import { progressText } from '../../sim/cli/testing/progress.ts';
import { unreachedProbes } from '../../sim/report/unreached.ts';
import { cli, temporaryFolder } from './harness.ts';
import { slow } from '../helpers/slow.ts';
import { withSlashes } from '../helpers/paths.ts';

const folder = temporaryFolder();

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

/** A small Raft scenario, so that searches are short. */
function scenario(name: string, more: string): string {
  const text = `name: a search in a small world
protocol: raft
options: { max_entries: 1 }
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: 1
${more}`;
  return file(name, text);
}

const clean = scenario('clean.yaml', '');
const broken = scenario('broken.yaml', 'mutants: [vote-skip-log-check]');
const known = scenario(
  'known.yaml',
  'mutants: [vote-skip-log-check]\nexpect: { raft/leader-completeness: violates }',
);

interface Result {
  readonly found: { readonly shrunkEvents: number } | null;
}

describe('exit codes', () => {
  slow('0 when nothing is violated, which is not called a proof', async () => {
    const { code, out } = await cli(['search', clean, '--runs', '300']);
    expect(code).toBe(0);
    expect(out).toMatch(/\n\n✓ passed: no violation in 300 runs\n  Covered   300 runs, .*\n$/);
    expect(out).not.toMatch(/correct|proved/);
    const verbose = await cli(['search', clean, '--runs', '1', '-v']);
    expect(verbose.out).toMatch(/Bounds {4}per run, at most 150 events, 3 crashes/);
  });

  slow('1 when something is violated that should hold', async () => {
    const { code, out } = await cli(['search', broken, '--out', `${folder}/one/`]);
    expect(code).toBe(1);
    expect(out).toContain('✗ raft/leader-completeness: ');
  });

  slow('--no-html saves the trace without a page', async () => {
    const { code } = await cli(['search', broken, '--no-html', '--out', `${folder}/bare/`]);
    const endings = readdirSync(join(folder, 'bare')).map((name) => extname(name));
    expect(code).toBe(1);
    expect(endings).toContain('.msgpack');
    expect(endings).not.toContain('.html');
  });

  slow('0 when the scenario expects the violation', async () => {
    const { code, out } = await cli(['search', known, '--out', `${folder}/known/`]);
    expect(code).toBe(0);
    expect(out).toContain('raft/leader-completeness is violated, as the scenario expects');
  });

  slow('3 when the budget ends before an expected violation is found', async () => {
    const missing = scenario('missing.yaml', 'expect: violates');
    const { code, out } = await cli(['search', missing, '--runs', '50']);
    expect(code).toBe(3);
    expect(out).toContain('no violation within these bounds, but the scenario expects one');
  });

  test('130 when it is interrupted, with partial results', async () => {
    const { code, out } = await cli(['search', clean, '--until-fail'], { interrupt: true });
    expect(code).toBe(130);
    expect(out).toContain('interrupted: no violation so far');
    expect(out).toMatch(/Covered +1 run,/);
  });
});

describe('what is found', () => {
  test('is shrunk, and saved as a trace and a scenario that both reproduce it', async () => {
    const out = `${folder}/kept/`;
    const found = await cli(['search', broken, '--out', out, '--coverage']);
    const [, before, after] = /Shrunk (\d+) → (\d+) events/.exec(found.out) ?? [];
    expect(Number(after)).toBeLessThan(Number(before));
    expect(found.out).toMatch(/\n {2}[a-z-]+ +\d+ runs? of \d+ events on average, 1 violation\n/);
    const trace = join(folder, 'kept', 'broken-1.msgpack');
    expect(found.out).toContain(`Check fix schism replay ${trace} --lenient`);
    expect((await cli(['replay', trace])).out).toContain('✗ the bug happened again');
    const { out: answer } = await cli(['replay', trace, '--lenient']);
    expect(answer).toMatch(/\n✗ The code still fails: raft\/leader-completeness is violated\.\n/);
    expect(answer).not.toMatch(/followed|original search/);
    const { out: counts } = await cli(['replay', trace, '--lenient', '-v']);
    expect(counts).toMatch(
      /\nfollowed [^]*first failed in run \d+\. This check tried the saved\s+run\./,
    );
    const replay = await cli(['replay', trace]);
    expect(replay.code).toBe(0);
    expect(replay.out).toContain(`· ${after} events`);
    const run = await cli([join(folder, 'kept', 'broken-1.yaml'), '-q', '--no-trace']);
    expect(run.code).toBe(0);
    expect(run.out).toContain('leader-completeness is violated, as the scenario expects');
  });

  slow('may need options that the scenario does not set: only those are written', async () => {
    const text = `name: whatever Raft does by itself
protocol: raft
cluster_config: { nodes: 3 }
mutants: [commit-old-term]
`;
    const open = file('open.yaml', text);
    const { out } = await cli(['search', open, '--seed', '3', '--out', `${folder}/open/`]);
    expect(out).toContain(
      'Needs max_entries: 1: the search varies the options that a scenario does not set',
    );
    expect(out).toMatch(/Found in run[^]*max_entries: 1[^]*Report /);
    const kept = readFileSync(`${folder}/open/open-3.yaml`, 'utf8');
    expect(kept).toMatch(/^options:\n {2}max_entries: 1\n\w/m);
  });

  slow('gets shorter or stays as it is when several are shrunk', async () => {
    const search = async (attempts: string) => {
      const args = [
        'search',
        broken,
        '--json',
        '--shrink-attempts',
        attempts,
        '--out',
        `${folder}/polish/`,
      ];
      return (JSON.parse((await cli(args)).out) as Result).found?.shrunkEvents ?? Infinity;
    };
    expect(await search('4')).toBeLessThanOrEqual(await search('1'));
  });

  slow('starts after the schedule of the scenario', async () => {
    const schedule = 'schedule: [fire n2 election, deliver n1<-n2 RequestVote]';
    const text = scenario('scripted.yaml', `mutants: [quorum-half]\n${schedule}`);
    const { out } = await cli(['search', text, '--json', '--out', `${folder}/scripted/`]);
    expect((JSON.parse(out) as Result).found?.shrunkEvents).toBeLessThanOrEqual(5);
    const kept = readFileSync(join(folder, 'scripted', 'scripted-1.yaml'), 'utf8');
    expect(kept).toContain('after_schedule: stop');
  });
});

slow('a search says when no operation of a client has ever succeeded', async () => {
  const search = async (more: string) => {
    const asked = scenario('asked.yaml', `workload: { clients: 1 }\n${more}`);
    return (await cli(['search', asked, '--runs', '40', '--strategy', 'phases'])).out;
  };
  const never = /no operation was confirmed/;
  expect(await search('')).not.toMatch(never);
  expect(await search('schedule: [pause n1, pause n2]')).toMatch(never);
});

test('a restart counts as unreached only in a campaign in which a node went down', () => {
  const probes = [{ id: 'restart' }];
  expect(unreachedProbes(probes, new Map(), { 'fault partition': 2 })).toEqual([]);
  expect(unreachedProbes(probes, new Map(), { 'fault kill': 1 })).toEqual(probes);
});

slow('a liveness violation is saved with the request in flight when faults end', async () => {
  const text = `name: no backup watches the primary
protocol: pbft
mutants: [pbft-backup-timer-not-started]
cluster_config: { nodes: 4 }
workload: { clients: 1 }
seed: 12
`;
  await cli(['search', file('still.yaml', text), '--runs', '200', '--out', `${folder}/still/`]);
  const { out } = await cli([`${folder}/still/still-12.yaml`, '--no-trace']);
  expect(out).toContain('✗ pbft/liveness: ');
});

describe('mistakes', () => {
  test('in the budget and the strategy are reported all at once', async () => {
    const args = [
      '--runs',
      '0',
      '--jobs',
      'two',
      '--shrink-attempts',
      '-1',
      '--strategy',
      'randomwalk',
    ];
    const { code, err, out } = await cli(['search', broken, ...args]);
    expect(code).toBe(2);
    expect(out).toBe('');
    expect(err).toContain('--runs: expected a whole number from 1 to 1,000,000,000,000, found "0"');
    expect(err).toContain('--jobs: expected a whole number from 1 to 256, found "two"');
    expect(err).toContain('--shrink-attempts: expected a whole number');
    expect(err).toContain('no strategy "randomwalk"; did you mean random-walk?');
  });

  test.each([
    [['--time', '60'], 'did you mean 60ms?'],
    [['--time', '0s'], '--time: expected a duration above zero'],
    [['--until-fail', '--runs', '5'], '--until-fail: cannot be combined with --runs'],
    [['--seed', ''], '--seed: expected a number'],
  ])('such as %j are answered in a sentence', async (args, words) => {
    const { code, err } = await cli(['search', clean, ...args]);
    expect(code).toBe(2);
    expect(err).toContain(words);
  });

  test('a fully scripted scenario cannot be searched', async () => {
    const stops = scenario('stops.yaml', 'schedule: [fire n1 election]\nafter_schedule: stop');
    const { code, err } = await cli(['search', stops]);
    expect(code).toBe(2);
    expect(err).toContain('there is nothing to search');
  });

  test('a scenario without invariants is refused', async () => {
    const source = withSlashes(join(process.cwd(), 'test/examples/lock.ts'));
    const protocol = `export { protocol } from '${source}';\n`;
    file('silent.ts', protocol);
    const silent = file(
      'silent.yaml',
      'name: nothing to check here\nprotocol: ./silent.ts\ncluster_config: { nodes: 3 }\n',
    );
    const { code, err } = await cli(['search', silent]);
    expect(code).toBe(2);
    expect(err).toMatch(/nothing to check: \S+\/silent\.ts has no invariants/);
  });

  test('in the scenario itself are reported as always', async () => {
    const { code, err } = await cli(['search', scenario('wrong.yaml', 'mutants: [quorum-hal]')]);
    expect(code).toBe(2);
    expect(err).toContain('did you mean quorum-half?');
  });
});

test('the progress line shows the speed and the remaining time', () => {
  const totals = new SearchTotals();
  totals.runs = 5000;
  totals.events = 500_000;
  expect(progressText({ runs: 20_000, timeMs: Infinity }, totals, 1000)).toBe(
    '5,000 of 20,000 runs  5,000 runs/s  500,000 events/s  0 states  no violation  3 s left',
  );
  expect(progressText({ runs: Infinity, timeMs: 60_000 }, totals, 1000)).toContain('59 s left');
});

slow('a liveness violation is saved as a scenario that reproduces it', async () => {
  const text = `name: a follower that never learns of the newer term
protocol: raft
options: { pre_vote: true }
cluster_config: { nodes: 3 }
mutants: [higher-term-reply-ignored]
invariants: [raft/liveness]
`;
  const stuck = file('stuck.yaml', text);
  const flags = ['--strategy', 'stalls', '--seed', '6', '--runs', '300', '--out', `${folder}/`];
  const search = await cli(['search', stuck, ...flags, '--json']);
  expect(search.code).toBe(1);
  const { found } = JSON.parse(search.out) as { found: { scenario: string; shrunkEvents: number } };
  expect(found.shrunkEvents).toBeLessThan(20);
  const { code, out } = await cli([found.scenario, '--out', `${folder}/`]);
  expect(out).toContain('passed: raft/liveness is violated, as the scenario expects');
  expect(code).toBe(0);
});
