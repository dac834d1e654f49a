/** What the command line prints is true, and stays short in a large cluster. */
import { afterEach, expect, test, vi } from 'vitest';
import { ballotOf, describeBallot, epochOf } from '../../protocols/multi-paxos/ballot.ts';
import { runCli } from '../../sim/cli/program.ts';
import { Progress } from '../../sim/cli/run/progress.ts';
import { perSecond, type Io } from '../../sim/cli/terminal/index.ts';
import type { World } from '../../sim/engine/index.ts';
import { onActivity, ProgressDisplay } from '../../sim/support/io/index.ts';
import { epochText, foldNames, withBallots } from '../../sim/support/values/index.ts';
import { cli } from './harness.ts';

afterEach(() => void vi.restoreAllMocks());

const run = async (name: string, ...flags: string[]) =>
  (await cli([`scenarios/${name}.yaml`, '--no-trace', ...flags])).out;

const raft = async (nodes: number, more: string) => {
  const input = `name: x\nprotocol: raft\nseed: 1\ncluster_config: { nodes: ${nodes} }\n${more}`;
  const { out, err } = await cli(['run', '-', '--no-trace'], { input });
  return out + err;
};

const silent: Io = {
  env: {},
  out: { isTty: true, columns: 100 },
  err: { isTty: true },
  print() {},
  note() {},
  readInput: () => new Uint8Array(),
  clock: () => 0,
  onInterrupt: () => () => {},
  exit() {},
};

test('the final state names both leaders of one term', async () => {
  const out = await run('lessons/vote-forgotten', '--json');
  expect(out).toContain('Final state: n1 and n3 lead term 1;');
});

test('three leaders are counted as three (seed 1)', async () => {
  const faults = "[{ at: 500ms, isolate: '{leader}' }, { at: 1200ms, isolate: '{leader}' }]";
  const out = await raft(5, `duration: 2s\nfaults: ${faults}`);
  expect(out).toContain('still leads term 1, so 3 nodes lead');
  expect(out).toContain('the leader of term 1, ');
  expect(out).toMatch(/n\d leads term \d, n\d still leads term \d and n\d still leads term 1\n/);
});

test('a log that is empty or behind does not agree (seed 1)', async () => {
  const faults = `
  - { at: 0ms, crash: n5, for: 999ms }
  - { at: 600ms, isolate: n3 }
  - { at: 700ms, request: { node: n2, type: put, key: x, value: 1 } }`;
  const out = await raft(5, `duration: 1s\nfaults:${faults}`);
  expect(out).toContain('; the log of n3 is behind; the log of n5 is empty\n');
  expect(out).not.toContain('logs agree');
});

test('a ballot has one spelling, and a request is no fault', async () => {
  const out = await run('paxos/acceptor-amnesia', '-vv');
  expect(out).toContain('n3 becomes leader of ballot 1.n3');
  expect(out).toContain('promised: 0 → 1.n3');
  expect(out).toContain('client sends put key=x value=3 to n3');
  expect(out).not.toMatch(/\b1000[13]\b|\b1\.[13]\b|fault request/);
});

test('ballots are spelled as in the messages of Multi-Paxos, at every size', () => {
  for (const nodes of [1, 9, 10, 100, 1000]) {
    for (const ballot of [0, ballotOf(1, 0), ballotOf(1125, nodes - 1)]) {
      expect(epochText('multi-paxos', nodes, epochOf(ballot, nodes))).toBe(describeBallot(ballot));
      expect(withBallots('multi-paxos', ['promised'], `${ballot}`)).toBe(describeBallot(ballot));
    }
  }
  expect(withBallots('multi-paxos', ['decided'], '10003')).toBe('10003');
  expect(withBallots('mine', ['promised'], '10003')).toBe('10003');
});

test('a slow run shows its real rate', () => {
  const shown: string[] = [];
  let now = 0;
  const progress = new Progress({ ...silent, clock: () => now }, 100_000);
  onActivity((text) => void shown.push(text));
  now = 4000;
  progress.show({ now: 50_000, counters: { events: 1024 } } as World);
  progress.clear();
  onActivity(null);
  expect(shown[0]).toBe('50 %   50 virtual ms, 1,024 events   256/s');
  expect([perSecond(1, 4000), perSecond(0, 0)]).toEqual(['0.25', '0']);
});

test.each([
  [['run'], 1],
  [['run', '-q'], 0],
  [['-q'], 0],
  [['--quiet', '--runs', '2', '--jobs', '1'], 0],
])('%j begins to show progress %i times', async (args, times) => {
  const [begin, exit] = [vi.fn<() => void>(), vi.fn<() => void>()];
  const io = { ...silent, exit, progress: { begin, end() {} } };
  await runCli([...args, 'scenarios/lessons/vote-forgotten.yaml', '--no-trace'], io);
  expect(exit).toHaveBeenCalledWith(0);
  expect(begin).toHaveBeenCalledTimes(times);
});

test('the time before a command begins does not count as its silence', () => {
  vi.spyOn(process, 'uptime').mockReturnValue(60);
  const starts: number[] = [];
  class Worker {
    constructor(_code: string, { workerData }: { workerData: { since: number } }) {
      starts.push(workerData.since);
    }
    on = () => ({ unref() {} });
  }
  vi.spyOn(process, 'getBuiltinModule').mockReturnValue({ Worker });
  for (const isBlocking of [false, true]) {
    const display = new ProgressDisplay(0);
    display.begin('run: working', isBlocking);
    display.end();
  }
  expect(starts).toEqual([60_000]);
});

test('long lists of nodes keep their order and their number', () => {
  const names = (length: number, step: number) =>
    Array.from({ length }, (_, i) => `n${1 + i * step}`);
  expect(foldNames(`n96 ${names(48, 1).join(' ')} | n49 n50`)).toBe('n96 n1–n48 | n49 n50');
  expect(foldNames(`${names(499, 2).join(', ')} and n1000 crash`)).toBe(
    'n1, n3, n5, n7, n9, n11, n13, n15 and 492 more crash',
  );
});

test('the story of a large cluster has few lines, and short ones (seed 1)', async () => {
  const fault = "{ at: 400ms, partition: [['{minority}'], ['{majority}']], for: 400ms }";
  const out = await raft(50, `duration: 1s\nworkload: { clients: 1 }\nfaults: [${fault}]`);
  const story = (out.split('\n\n')[1] ?? '').split('\n');
  expect(out).toMatch(/drops entr.* never committed \((also|and \d+ similar)/);
  expect(story.length).toBeLessThan(25);
  expect(story.filter(({ length }) => length > 200)).toEqual([]);
  expect(out).not.toMatch(/(?:n\d+,? ){14}/);
});
