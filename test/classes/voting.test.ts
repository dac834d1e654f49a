/** `consensus/voting` fails at the wrong step of a user's Paxos, and blames no safe variant. */
import * as fc from 'fast-check';
import { schedules, subject } from 'schism/property';
import { expect, test } from 'vitest';
import { hasLostSyncedData } from '../../invariants/index.ts';
import { Acceptor } from '../../invariants/voting/acceptor.ts';
import { ballotText, NO_BALLOT, readBallot } from '../../invariants/voting/ballot.ts';
import { VotingMonitor } from '../../invariants/voting/monitor.ts';
import type { FaultAction } from '../../sim/engine/index.ts';
import { cli } from '../cli/harness.ts';
import { runsToFind } from '../helpers/finds.ts';
import { unfolded } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { quoted, writeProject } from '../own-protocol/paxos.ts';
import { classProject } from './project.ts';
import { paxos, safeVariants, tryValues } from './voting/variants.ts';

const { folder, run, search } = classProject();
const NAMED = { invariants: ['consensus/voting'] };

test.each([
  [3, 'ballot 3'],
  [null, 'no ballot'],
  [[3, 'n1'], 'ballot (3, n1)'],
  [{ by: 'n1', id: 3 }, 'ballot (3, n1)'],
  [{ nodeId: 1, n: 3 }, 'ballot (3, 1)'],
  [{ a: 1, b: 3 }, undefined],
  ['3.1', undefined],
  [NaN, undefined],
])('%j is read as %s', (given, text) => {
  const ballot = readBallot(given, () => false);
  expect(ballot && ballotText(ballot)).toBe(text);
});

slow.each(Object.entries(safeVariants))('%s: no step is blamed', (_name, scenario) => {
  expect(tryValues(scenario, 3)).toEqual({ passed: 3, violation: null });
});

slow.each([
  ['promise-not-stored', /promise forgotten/],
  ['vote-not-stored', /vote forgotten/],
  ['replies-while-writing', /vote forgotten|decision without a quorum/],
  ['ignores-promise', /promise broken/],
  ['ignores-votes', /unsafe vote/],
  ['leads-too-early', /unsafe vote|vote without promises/],
  ['reuses-slot', /two values in a ballot/],
  ['decides-too-early', /decision without a quorum/],
] as const)('%s is caught', (bug, key) => {
  const storage = bug === 'replies-while-writing' ? 'async' : 'sync';
  const { violation } = tryValues(paxos([bug], { storage }), runsToFind(50));
  expect(violation?.invariant).toBe('consensus/voting');
  expect(violation?.key).toMatch(key);
});

/** Each node runs `step` after 100 ms, on line 3, in its first life. */
function nodesThat(
  step: string,
  fields = 'decisions: { first: 1 }, promised: 0, accepted: []',
): string {
  return `export default (host) => {
    const shown = host.disk.read() ?? { decisions: [], quorum: 2, ...{ ${fields} } };
    if (performance.now() < 100) setTimeout(() => { ${step} }, 100);
    return { receive() {}, observe: () => shown };
  };`;
}

const PROMISES = "shown.promised = 1; host.send('n1', 'Promise');";
const VOTES = `shown.promised = 1;
  shown.accepted.push({ ballot: 1, value: 'x' });
  setTimeout(() => shown.decisions.push('x'), 100);`;
const RESTART = { faults: [{ at: '1s', crash: 'n2', for: '100ms' }] };

slow('a named check fails with the line of the promise, and its trace replays', async () => {
  const { code, text, trace } = await run(nodesThat(PROMISES), { ...NAMED, ...RESTART });
  expect(unfolded(text)).toContain('n2 forgets its promise of ballot 1');
  expect(unfolded(text)).toMatch(/\[send at node\d+\.js:3]/);
  expect(code).toBe(1);
  expect((await cli(['replay', trace])).out).toContain('the same run');
});

slow(
  'a promise that waits for a timer to flush it may be lost, whatever else was sent',
  async () => {
    const holding = `${PROMISES} setTimeout(() => host.disk.writeSync(shown), 1500);`;
    const { text } = await run(nodesThat(holding), RESTART);
    expect(unfolded(text)).not.toContain('forgets');
  },
);

slow('a proposer may forget a ballot that it has learned from a refusal', async () => {
  const step = `const raise = (ballot) => { shown.promised = ballot; host.send('n3', 'Hello'); };
    if (host.id === 'n1') raise(2);
    if (host.id === 'n2') { raise(1); setTimeout(raise, 100, 2); }`;
  const { code, text } = await run(nodesThat(step), RESTART);
  expect(unfolded(text)).not.toContain('broke a rule');
  expect(code).toBe(0);
});

test('a corrupt message is no damaged disk', () => {
  const after = (done: FaultAction) => hasLostSyncedData({ action: done, done, before: null });
  expect(after({ kind: 'lie', how: 'corrupt' })).toBe(false);
  expect(after({ kind: 'corrupt', nodes: ['n1'] })).toBe(true);
});

slow('a property can ask for the check without naming it', () => {
  const { invariants: _, ...unnamed } = paxos([]);
  const [value] = fc.sample(schedules(subject(unnamed)), { seed: 1, numRuns: 1 });
  expect(value?.holds('consensus/voting')).toBe(true);
});

slow('a new value needs the promises of a quorum', async () => {
  const step = `shown.promised = host.id === 'n3' ? 2 : 1;
    if (host.id === 'n3') shown.accepted.push({ ballot: 2, value: 'x' });`;
  const { text } = await run(nodesThat(step, 'promised: 0, accepted: []'), NAMED);
  expect(unfolded(text)).toContain('a quorum is free to accept a lower ballot');
  expect(unfolded(text)).toContain('position 1 (index 0)');
  expect(unfolded(text)).toContain('raises a part of its ballot without phase 1');
});

const FOUR = { ...NAMED, cluster_config: { nodes: 4 } };

slow.each([
  ['only learns', "host.id !== 'n4'", 0],
  ['has voted', 'true', 1],
])('with quorums of two, the fourth node %s', async (_what, isVoter, expected) => {
  const step = `if (${isVoter}) shown.accepted[host.id <= 'n2' ? 0 : 1] = { ballot: 1, value: 'x' };
    if (host.id > 'n2') return;
    setTimeout(() => Object.assign(shown, { promised: 2, decisions: ['x'] }), 100);
    if (host.id === 'n1') setTimeout(() => (shown.accepted[2] = { ballot: 2, value: 'y' }), 200);`;
  const source = nodesThat(step, 'promised: 1, accepted: []');
  const { code, text } = await run(source, FOUR);
  expect(code, text).toBe(expected);
});

slow.each([
  ['is free to vote', 1, 0],
  ['has promised a higher ballot', 2, 1],
])('a node counts itself beside one vote, and %s', async (_what, promise, expected) => {
  const step = `if (host.id === 'n2') shown.accepted[0] = { ballot: 1, value: 'x' };
    if (host.id !== 'n1') return;
    shown.promised = ${promise};
    setTimeout(() => shown.decisions.push('x'), 100);`;
  const source = nodesThat(step, "promised: 1, accepted: [{ ballot: 0, value: 'old' }]");
  const { code, text } = await run(source, NAMED);
  expect(code, text).toBe(expected);
});

slow.each([
  ['', 3, 'let `observe` return `quorum`'],
  ['quorum: 2,', 1, 'lacks the votes of a quorum'],
  ['prepareQuorum: 3, acceptQuorum: 1,', 0, 'holds'],
])('one vote decides, and the nodes observe { %s }', async (quorums, expected, said) => {
  const step = `if (host.id !== 'n1') return; ${VOTES}`;
  const source = nodesThat(step, 'promised: 1, accepted: []').replace('quorum: 2,', quorums);
  const { code, text } = await run(source);
  expect(code, text).toBe(expected);
  expect(unfolded(text)).toContain(said);
});

slow.each([
  ['master', 0],
  ['follower', 1],
])('a %s that has begun a ballot copies a vote of a lower one', async (role, expected) => {
  const step = `if (host.id !== 'n1') return;
    shown.promised = 2;
    setTimeout(() => {
      shown.accepted.push({ ballot: 1, value: 'x' });
      host.send('n2', 'Accept');
    }, 100);`;
  const fields = `decisions: { first: 1 }, promised: 1, accepted: [], role: '${role}'`;
  const { code, text } = await run(nodesThat(step, fields));
  expect(code, text).toBe(expected);
});

slow('a decision whose votes are at another position names both fields', async () => {
  const step = `shown.accepted[1] = { ballot: 1, value: 'x' };
    setTimeout(() => shown.decisions.push('x'), 100);`;
  const { text } = await run(nodesThat(step, 'promised: 1, accepted: {}'), NAMED);
  expect(unfolded(text)).toContain('the value of decisions[0] is in accepted[1]');
});

slow('a decision without any vote does not only blame observe', async () => {
  const step = `setTimeout(() => shown.decisions.push('x'), 100);`;
  const { text } = await run(nodesThat(step, 'promised: 1, accepted: {}'), NAMED);
  expect(unfolded(text)).toContain('no node shows a vote for that value');
});

slow.each([
  ['index', true],
  ['-index', false],
])('where the lower node wins, ballots of [round, %s] get the hint: %s', async (node, hasHint) => {
  const step = `const promise = (index) => {
      shown.promised = [1, ${node}];
      host.send('n1', 'Promise');
    };
    promise(2);
    setTimeout(promise, 100, 1);`;
  const { text } = await run(nodesThat(step), NAMED);
  expect(text.includes('✗ consensus/voting'), text).toBe(hasHint);
  expect(unfolded(text).includes('observe [round, -index]')).toBe(hasHint);
});

slow.each([
  ['a forgotten promise', nodesThat(PROMISES), RESTART, true],
  ['a skipped check', nodesThat(PROMISES), { ...RESTART, skip: NAMED.invariants }, false],
  ['a promise that was not sent', nodesThat('shown.promised = 1;'), RESTART, false],
  ['a wiped disk', nodesThat(PROMISES), { faults: [{ at: '1s', wipe: 'n2', for: '9ms' }] }, false],
])('by default, %s is judged', async (_name, source, fields, fails) => {
  const { code, text } = await run(source, fields);
  expect(text.includes('✗ consensus/voting'), text).toBe(fails);
  expect(code).toBe(fails ? 1 : 0);
});

slow('by default, fields of another shape turn the check off, with a warning', async () => {
  const source = nodesThat(PROMISES, 'decisions: [1], promised: 0, accepted: true');
  const { code, text } = await run(source, RESTART);
  expect(code, text).toBe(0);
  expect(unfolded(text)).toContain('consensus/voting is off');
});

slow('a test that skips the check still has agreement', async () => {
  const source = nodesThat('shown.decisions[1] = host.id;');
  const { code, text } = await run(source, { skip: NAMED.invariants });
  expect(text).toContain('✗ consensus/agreement');
  expect(code).toBe(1);
});

slow.each([
  ['promise: 0, accepted: 1', /promised is missing.*accepted is 1.*rename promise to promised/],
  ['promised: 0, accepted: [{ n: 1, value: 1 }]', /expected { ballot, value }/],
  ["promised: 1, accepted: [{ ballot: [1, 'n1'], value: 1 }]", /the same form as promised/],
  ['promised: 0, accepted: [], electorates: [[0, 1]]', /expected lists of nodes/],
])('named, { %s } is a mistake', async (fields, problem) => {
  const { code, text } = await run(nodesThat('', fields), NAMED);
  expect(unfolded(text)).toMatch(problem);
  expect(code).toBe(2);
});

slow.each(['qourum', 'quorums'])('named, the field %s only gets a hint', async (field) => {
  const source = nodesThat(VOTES, `promised: 0, accepted: [], ${field}: 2`).replace(
    'quorum: 2,',
    '',
  );
  const { code, text } = await run(source, NAMED);
  expect(unfolded(text)).toContain(`rename ${field} to quorum`);
  expect(code).toBe(0);
});

slow.each([
  ['{ proposalId: 1, rank: 2 }, { proposalId: 2, rank: 1 }', /inconclusive.*as { round, node }/, 0],
  ['{ n: 1, nodeId: 2 }, { n: 2, nodeId: 1 }', /holds/, 0],
  ['{ n: 2, nodeId: 2 }, { n: 1, nodeId: 1 }', /forgets its promise/, 1],
  ['{ n: 2, nodeId: 1 }, { n: 1, nodeId: 2 }, { n: 2, nodeId: 1 }', /another way/, 1],
  ['{ round: 2, node: 1 }, { round: 1, node: 2 }', /forgets its promise/, 1],
  ["[1, 'n2'], [1, 'n10']", /holds/, 0],
  ["[1, 'n10'], [1, 'n2']", /holds/, 0],
  ["[1, 'n2'], [1, 'n10'], [1, 'n2']", /forgets its promise/, 1],
  ['{ leader: 1 }, { leader: 1, config: 1 }, { leader: 2, config: 1 }', /holds/, 0],
])('the promises %s are wrong only if no order fits', async (ballots, said, expected) => {
  const step = `[${ballots}].forEach((ballot, i) => setTimeout(() => {
    shown.promised = ballot;
    host.send('n1', 'Promise');
  }, 100 * i));`;
  const source = nodesThat(step, 'decisions: { first: 1 }, promised: null, accepted: []');
  const { text } = await run(source, NAMED);
  expect(unfolded(text)).toMatch(said);
  expect(Number(text.includes('✗ consensus/voting')), text).toBe(expected);
});

slow.each([
  [2, 0],
  [1, 1],
])('two positions are no pair, although they precede a vote in ballot %i', async (ballot, code) => {
  const step = `shown.promised = { leader: 2, config: 3 };
    host.send('n1', 'Promise');
    setTimeout(() => {
      shown.accepted = { leader: { ballot: ${ballot}, value: 'x' } };
      host.send('n1', 'Accepted');
    }, 100);
    setTimeout(() => (shown.decisions = { leader: 'x' }), 200);`;
  const result = await run(nodesThat(step, 'promised: {}, accepted: {}'), NAMED);
  expect(result.code, result.text).toBe(code);
});

slow('a pair that may be two positions still binds', async () => {
  const step = `shown.promised = { n: 2, nodeId: 2 };
    host.send('n1', 'Promise');
    setTimeout(() => {
      shown.accepted = [{ ballot: { n: 1, nodeId: 1 }, value: 'x' }];
      host.send('n1', 'Accepted');
    }, 100);`;
  const { text } = await run(nodesThat(step, 'promised: null, accepted: []'), NAMED);
  expect(unfolded(text)).toContain('accepts ballot (1, 1) after it has promised');
});

test('the hash of the monitor tells who loads, waits for its disk, or has promised first', () => {
  const promise = (isFirst: boolean) => ({ position: '', ballot: NO_BALLOT, isFirst });
  const hashOf = (own: object, ofAcceptor = {}): number => {
    const acceptors = [Object.assign(new Acceptor(), ofAcceptor)];
    const monitor = new VotingMonitor({} as never);
    Object.assign(monitor, { acceptors }, own);
    return monitor.hash();
  };
  const hashes = [
    ...[{}, { loading: [0] }, { unsynced: [['0']] }].map((own) => hashOf(own)),
    ...[true, false].map((isFirst) => hashOf({}, { promises: [promise(isFirst)] })),
  ];
  expect(new Set(hashes).size).toBe(hashes.length);
});

slow('a named check that has counted no votes is inconclusive', async () => {
  const { code, text } = await search(nodesThat(''), NAMED, ['-n2']);
  expect(unfolded(text)).toContain('no run tested consensus/voting');
  expect(code).toBe(3);
});

slow('a pass with only decisions says what the votes would add', async () => {
  const { text } = await search(nodesThat('shown.decisions.push(1);', ''), {}, ['-n2']);
  expect(unfolded(text)).toContain('observe `promised` and `accepted`');
});

slow("a user's protocol that stores no vote fails", async () => {
  const votes = 'promised: state.promised, accepted: [state.vote], decisions: [state.decided]';
  const right = quoted('paxos.ts').replace('...progress', `...progress, ${votes}`);
  const wrong = right.replace("['promised', 'vote']", "['promised']");
  const restart = 'faults: [{ at: 2s, crash: [n1, n2, n3], for: 1s }]\nduration: 4s\n';
  async function ran(name: string, code: string, more: string): Promise<string> {
    const file = writeProject(folder, name, code, restart + more);
    const flags = ['--set', 'bounds={}', '--no-html', '--out', `${file}.msgpack`];
    const { out, err } = await cli(['run', file, ...flags]);
    return unfolded(out + err);
  }
  const named = 'invariants: [consensus/voting]';
  expect(await ran('right', right, named)).toMatch(/✓.*consensus\/voting/);
  expect(await ran('named', wrong, named)).toContain('✗ consensus/voting');
  expect(await ran('unasked', wrong, '')).toContain('✗ consensus/voting');
});
