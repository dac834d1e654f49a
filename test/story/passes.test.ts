/** The story of a passing run says what happened, with right figures. */
import { expect, test } from 'vitest';
import { noteLines } from '../../sim/report/story/notes.ts';
import { longestGap, serviceIn } from '../../sim/trace/metrics/service.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { leftOut, plainFile, PLAIN_FILES } from './plain-files.ts';

async function run(scenario: object, ...flags: string[]): Promise<string> {
  const input = JSON.stringify({ name: 'x', seed: 1, cluster_config: { nodes: 3 }, ...scenario });
  const { out, err, code } = await cli(['run', '-', '--no-trace', ...flags], { input });
  expect(code, out + err).toBe(0);
  return out;
}

const shipped = async (name: string) => (await cli([`scenarios/${name}.yaml`, '--no-trace'])).out;

test('faults that follow each other at once share a row of the table', async () => {
  const faults = [
    { at: '1s', crash: ['n1'] },
    { at: '1000.2ms', pause: ['n2'], for: '1s' },
  ];
  const cluster = { protocol: 'raft', cluster_config: { nodes: 5 }, workload: { clients: 2 } };
  const out = await run({ ...cluster, duration: '3s', faults });
  expect(out).toMatch(/ 1000–2000 ms .* n1 down, n2 paused\n/);
  expect(out).not.toContain('1000–1000');
});

test('each confirmation counts in one period, and a gap may span several', () => {
  const confirmedAt = [2, 10, 27];
  const periods = [0, 10, 20].map((fromUs) => ({ fromUs, toUs: fromUs + 10 }));
  expect(serviceIn(periods, confirmedAt)).toMatchObject([
    { confirmed: 2, longestGapUs: 8 },
    { confirmed: 0, longestGapUs: 10 },
    { confirmed: 1, longestGapUs: 7 },
  ]);
  expect(longestGap(confirmedAt, { fromUs: 0, toUs: 30 })).toEqual({ fromUs: 10, toUs: 27 });
});

test.each([
  [['n1 a', 'n2 a'], ['n1 a (also n2, until 2 ms)']],
  [['n1 a', 'n2 a', 'n1 a'], ['n1 a (3 times at n1 n2, until 3 ms)']],
  [
    ['n1 a', 'n1 b'],
    ['n1 a', 'n1 b'],
  ],
  [['n1 a', 'n1 b', 'n1 c', 'n1 d', 'n1 e'], ['n1 a (and 4 similar, until 5 ms)']],
])('the notes %j of one kind are told as %j', (written, told) => {
  const notes = written.map((words, event) => {
    const [node = '', text = ''] = words.split(' ');
    return { kind: 'refuse', node, text, event, at: 1000 * (event + 1) };
  });
  expect(noteLines(notes, []).map(({ text }) => text)).toEqual(told);
});

test('a schedule is told by its steps, with its point, answers and final logs', async () => {
  const elect = (node: string) => [`expire ${node} election`, `fire ${node} election`, 'run 30ms'];
  const out = await run({
    protocol: 'multi-paxos',
    network_assumptions: { latency_ms: 10, shape: 'fixed' },
    disk: { sync_ms: 0 },
    schedule: [
      ...elect('n1'),
      'request n1 put x apple',
      'drop n3<-n1 Accept',
      'deliver n2<-n1 Accept',
      'crash n1',
      ...elect('n3'),
      'request n3 get x',
      'run 40ms',
      'request n1 put x pear',
    ],
    after_schedule: 'stop',
    shows: ['adopt'],
  });
  expect(out).toContain('n1 → n2 Accept: n2 accepts "x=apple"');
  expect(out.match(/▶ .*/g)).toEqual([expect.stringContaining('n3 adopts "x=apple"')]);
  expect(out).toContain('n3 answers get key=x: ok "apple"');
  expect(out).toContain('no answer to put key=x value=pear (sent to n1)');
  expect(out).toMatch(/n3: leader, .*log \[x=apple, get x\]/);
});

test.each([
  ['run 60ms', /\b5\d ms {2}n1 answers put/],
  ['crash n1', /no answer to put/],
])('an answer that waits for the disk, and then: %s', async (step, told) => {
  const scenario = {
    protocol: 'conflict-resolution',
    disk: { sync_ms: 50 },
    schedule: ['request n1 put x 1', step],
    after_schedule: 'stop',
  };
  expect(await run(scenario)).toMatch(told);
});

const drift = (ppm: number, ...nodes: string[]) => ({ 'clock-drift': { nodes, ppm } });

test.each([
  [drift(1000, 'n1'), 'normal rate again'],
  [{ 'clock-step': { nodes: 'n1', by: '1s' } }, 'back to the correct time'],
  [{ disk: { nodes: 'n1', problem: 'full' } }, 'disk is healthy again'],
  [{ loss: 0.1 }, 'link faults end'],
  [{ isolate: 'n1' }, 'network heals'],
  [{ pause: 'n1' }, 'resumes'],
  [{ crash: 'n1' }, 'restarts'],
])('the end of %j is told unless a heal came first', async (fault, words) => {
  const faults = [
    { at: '1ms', for: '2ms', ...fault },
    { at: '2ms', heal: 'all' },
    { at: '4ms', for: '2ms', ...fault },
    { at: '5ms', heal: 'byzantine' },
  ];
  const out = await run({ protocol: 'raft', faults, duration: '400ms' });
  expect(out).not.toMatch(/^ +3 ms/m);
  expect(out).toMatch(new RegExp(`^ +6 ms .*${words}`, 'm'));
});

test('only a clock that has drifted is normal again', async () => {
  const steady = drift(0, 'n1', 'n2', 'n3');
  const schedule = [steady, drift(1000, 'n2'), steady, steady];
  const out = await run({ protocol: 'raft', schedule, duration: '400ms' });
  expect(out.match(/clock.* again/g)).toEqual(['clock of n2 runs at the normal rate again']);
});

test('an invariant that had nothing to check gets no tick', async () => {
  const idle = { protocol: 'pbft', cluster_config: { nodes: 4 }, schedule: ['run 1s'] };
  for (const out of [await run(idle), await run(idle, '-v')]) {
    expect(out).toMatch(/untested +pbft\/agreement +had nothing to check/);
    expect(out).not.toMatch(/all \d+ invariants hold/);
  }
});

slow('a replica that is stuck in a view change has its own row', async () => {
  expect(await shipped('pbft/lagging-replica')).toMatch(/n2 n3: backup.*\n +n4: changing view/);
});

slow("the clients' table adds up, and names an outage that spans its rows", async () => {
  const faults = [{ at: '1s', crash: ['n1', 'n2'], for: '1s' }];
  const out = await run({ protocol: 'raft', workload: { clients: 2 }, faults, duration: '4s' });
  const rows = [...out.matchAll(/^ +\d+–\d+ ms +(\d+) /gm)].map(([, count]) => Number(count));
  expect(rows).toHaveLength(3);
  expect(out).toContain(` ${rows.reduce((sum, count) => sum + count)} of `);
  expect(out).toMatch(/1000–2000 ms .* n1 n2 down/);
  expect(Number(/longest gap in all: (\d+) ms/.exec(out)?.[1])).toBeGreaterThan(1000);
});

slow('elections without a fault between them are counted', async () => {
  const out = await shipped('raft/partial-chain');
  expect(out).toMatch(/\d+ more elections are won/);
  expect(out.match(/becomes leader/g)).toHaveLength(5);
});

slow('an operation whose client gave up is said to be committed if it was', async () => {
  expect(await shipped('raft/crashed-writes')).toMatch(/unknown outcome \(\d+ of them committed/);
});

test('two requests with the same command do not print alike', async () => {
  const put = 'request n2 put x 1';
  const schedule = ['fire n1 election', 'run until leader elected', put, put, 'run 1ms'];
  const out = await run({ protocol: 'multi-paxos', schedule, after_schedule: 'stop' });
  expect(new Set(out.match(/accepts "x=1" \S+/g)).size).toBe(2);
});

slow('a failure tells the changes that a summary leaves out', async () => {
  const out = await shipped('partitioning/ring-join-forgets');
  expect(out).toContain('n5 sets ring=');
  expect(out).toContain("n2's gossip timer fires: n2 drops items.k10");
  expect(out).not.toMatch(/now has: .*checksum/);
});

slow.each([
  ['partitioning/replicated-move', /n3 becomes leader of the group g1 .* in term \d/],
  ['paxos/flexible-quorums', /prepare_quorum is 4, accept_quorum is 2/],
])('%s says %s', async (name, told) => {
  expect(await shipped(name)).toMatch(told);
});

const plain = async (input: string): Promise<string> =>
  (await cli(['run', '-', '--seed', '2', '--no-trace'], { input })).out;

slow.each([
  [
    'Raft',
    /term 4, .*\n +n3 timed out; n5 stepped down at 970 ms; .* no winner \(terms 2 to 3\)\n/,
  ],
  ['Multi-Paxos', /more elections are won: n2 \(ballot 5.n2\) and n1/],
  ['PBFT with lies', /asks for view 1: it has timed out[^]*becomes primary[^]*faults: \d+ lies,/],
] as const)('a plain file of %s tells each fault and leader (seed 2)', async (name, told) => {
  const out = await plain(PLAIN_FILES[name]);
  expect(out).toMatch(told);
  expect(out).not.toMatch(/behind|gives up ballot|leader of view/);
  expect(out.split('\n')[1]).toBe('');
  // Only what is removed here is missing.
  const cut = out.replace('The network splits', '').replace(' becomes ', '');
  expect(await leftOut(PLAIN_FILES[name], '2', cut)).toHaveLength(2);
});

slow('logs agree again after a partition, and not after each lie (seed 2)', async () => {
  expect((await plain(plainFile('multi-paxos', 4, true))).match(/agree again/g)).toHaveLength(3);
});

slow.each([
  ['raft/membership-joint', 'n1 discards entry 2', 'n1 drops entry 2'],
  ['raft/crashed-writes', /▶ n2 discards entries .*\n +never committed: put /, 'n2 drops'],
  ['lessons/paxos-duel', 'n1 gives up ballot 1.n1', 'n1 steps down'],
  ['lessons/pbft-view-change', 'n3 asks for view 1:', 'n3 asks for view 1,'],
])('in %s, a note replaces the words of its step', async (name, note, words) => {
  const [out = ''] = (await shipped(name)).split('\nLesson: ');
  expect(out.split(note)).toHaveLength(2);
  expect(out).not.toContain(words);
});

test('a shard learns the outcome from another while the coordinator is down', async () => {
  const out = await run({
    protocol: 'two-phase-commit',
    options: {
      termination: 'cooperative',
      coordinator: 'n1',
      shards: ['n2', 'n3'],
      placement: { x: 'n2', y: 'n3' },
    },
    disk: { sync_ms: 0 },
    duration: '3s',
    schedule: [
      'request n1 txn ops=append:x:1,append:y:2',
      ...['Execute', 'Prepare'].flatMap((type) =>
        ['n2', 'n3'].flatMap((to) => [`deliver ${to}<-n1 ${type}`, `deliver n1<-${to} ${type}d`]),
      ),
      'drop n3<-n1 Commit',
      'crash n1',
    ],
  });
  expect(out).toContain('n3 commits n1.1.1 after a time in doubt: n2 says Commit');
});

test('Figure 8 gives the reason of its wrong commit', async () => {
  expect(await shipped('raft/figure-8')).toMatch(
    /n1 commits entry 2 .*counting replicas.*earlier term/,
  );
});
