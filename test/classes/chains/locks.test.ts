/** `consensus/locks` fails a vote against a lock, blames no other, and says what it cannot read. */
import { expect } from 'vitest';
import { unfolded } from '../../helpers/shown.ts';
import { slow } from '../../helpers/slow.ts';
import { classProject } from '../project.ts';
import { LOCKED_ON_A, LOCKS_NAMED, scripted } from './scripted.ts';

const { run, search } = classProject();

type Steps = Parameters<typeof scripted>[0];
interface Case {
  readonly steps: Steps;
  readonly shown?: string;
  readonly scenario?: object;
}

/** Both forks begin at `root`: a ← b ← c ← d, and x ← y ← z. */
const CHAIN = "parents: { a: 'root', b: 'a', c: 'b', d: 'c', x: 'root', y: 'x', z: 'y' }";
const OTHERS = 'n2 n3 n4';
const BYZANTINE = {
  network_assumptions: { byzantine: ['n4'] },
  faults: [{ at: '50ms', amnesia: 'n4' }],
};
const crashAt = (at: string, more = {}) => ({ faults: [{ at, crash: 'n1', for: '9ms' }], ...more });
const afterLock = (...steps: Steps): Steps => [...LOCKED_ON_A, ...steps];
const voteOfType = (type: string): string =>
  `votes.push({ type: '${type}', height, view: 2, value: 'x' }); tell()`;
/** These two steps give the check a vote to judge at another node. */
const JUDGED: Steps = [
  ['n2', "precommit(1, 'a')"],
  ['n2', "vote(9, 'a')"],
];

const RIGHT: Record<string, Case> = {
  'a vote for nil': { steps: afterLock(['n1', 'vote(2, null)']) },
  'a vote for the locked value': { steps: afterLock(['n1', "vote(2, 'a')"]) },
  'a vote after a later quorum': {
    steps: afterLock([OTHERS, "vote(2, 'x')"], ['n1', "vote(3, 'x')"]),
  },
  'a vote of a later phase after a quorum in its view': {
    steps: afterLock([OTHERS, "vote(2, 'x')"], ['n1', voteOfType('second')]),
  },
  'a quorum that needs a Byzantine node': {
    steps: afterLock(['n2 n3', "vote(2, 'x')"], ['n1', "vote(3, 'x')"]),
    scenario: BYZANTINE,
  },
  'a quorum in the view of the lock': {
    steps: afterLock([OTHERS, "vote(1, 'x')"], ['n1', "vote(2, 'x')"]),
    scenario: { skip: ['consensus/one-vote'] },
  },
  'a quorum of which a node has restarted': {
    steps: afterLock([OTHERS, "vote(2, 'x')"], ['n1', "vote(3, 'x')"]),
    scenario: { faults: [{ at: '350ms', crash: 'n2', for: '9ms' }] },
  },
  'a vote at the next height': { steps: afterLock(['n1', "height++; vote(2, 'x')"], ...JUDGED) },
  'a late vote in the view of the lock': {
    steps: [
      ['n2 n3 n4', "vote(1, 'a')"],
      ['n1', "precommit(1, 'a')"],
      ['n1', 'vote(1, 0)'],
      ...JUDGED,
    ],
  },
  'a replica that unlocks after a quorum for nil': {
    steps: afterLock([OTHERS, 'vote(2, null)'], ['n1', "lock = null; vote(3, 'x')"]),
  },
  'a lock whose synchronous write a crash has lost': {
    steps: [
      LOCKED_ON_A[0],
      ['n1', "take(1, 'a'); store(); tell()"],
      ['n1', "vote(2, 'x')"],
      ...JUDGED,
    ],
    scenario: crashAt('210ms', { disk: { sync_ms: 50 } }),
  },
  'a lock whose write was open while the replica sent something else': {
    steps: [
      LOCKED_ON_A[0],
      ['n1', "take(1, 'a'); tell(); await host.disk.write({ lock }); tell()"],
      ['n1', "vote(2, 'x')"],
      ...JUDGED,
    ],
    scenario: crashAt('210ms', { disk: { sync_ms: 50 } }),
  },
  'a block that extends the lock by several steps': {
    steps: afterLock(['n1', "vote(5, 'd')"]),
    shown: CHAIN,
  },
  'a block whose distant ancestor has a later quorum': {
    steps: afterLock([OTHERS, "vote(2, 'x')"], ['n1', "vote(5, 'z')"]),
    shown: CHAIN,
  },
  'a lost lock of a chain, under which the replica had not voted': {
    steps: afterLock(['n1', "vote(2, 'x')"], ...JUDGED),
    shown: CHAIN,
    scenario: crashAt('250ms'),
  },
};

const WRONG: Record<string, Case> = {
  'a vote for another value': { steps: afterLock(['n1', "vote(2, 'x')"]) },
  'a vote whose type sounds like a later phase': {
    steps: afterLock(['n1', voteOfType('committee-prevote')]),
  },
  'the first of two votes in one step': { steps: afterLock(['n1', "vote(2, 'x'); vote(3, 'a')"]) },
  'a vote against a lock of view 0': {
    steps: [
      ['n1 n2 n3', "vote(0, 'a')"],
      ['n1', "precommit(0, 'a')"],
      ['n1', "vote(1, 'x')"],
    ],
  },
  'a quorum before the lock': {
    steps: [[OTHERS, "vote(0, 'x')"], ...afterLock(['n1', "vote(2, 'x')"])],
  },
  'a quorum in the view of the vote': {
    steps: afterLock([OTHERS, "vote(2, 'x')"], ['n1', "vote(2, 'x')"]),
  },
  'a quorum at another height': {
    steps: afterLock([OTHERS, "height++; vote(2, 'x')"], ['n1', "vote(3, 'x')"]),
  },
  'votes of several views': {
    steps: afterLock(['n2 n3', "vote(2, 'x')"], ['n4', "vote(3, 'x')"], ['n1', "vote(4, 'x')"]),
  },
  'one vote and a Byzantine node': {
    steps: afterLock(['n2', "vote(2, 'x'); vote(2, 'x')"], ['n1', "vote(3, 'x')"]),
    scenario: BYZANTINE,
  },
  'a quorum for nil, while the replica is still locked': {
    steps: afterLock([OTHERS, 'vote(2, null)'], ['n1', "vote(3, 'x')"]),
  },
  'a replica that unlocks without a quorum': {
    steps: afterLock(['n1', 'lock = null'], ['n1', "vote(2, 'x')"]),
  },
  'a lock that a restart has lost': {
    steps: afterLock(['n1', "vote(2, 'x')"]),
    scenario: crashAt('250ms'),
  },
  'a lock that was sent after its write, and is not loaded': {
    steps: [
      LOCKED_ON_A[0],
      ['n1', "take(1, 'a'); await host.disk.write({}); tell()"],
      ['n1', "vote(2, 'x')"],
    ],
    scenario: crashAt('280ms', { disk: { sync_ms: 10 } }),
  },
  'a block of another fork': { steps: afterLock(['n1', "vote(3, 'y')"]), shown: CHAIN },
  'a block whose parent has an earlier quorum': {
    steps: [[OTHERS, "vote(0, 'x')"], ...afterLock(['n1', "vote(2, 'y')"])],
    shown: CHAIN,
  },
  'a lost lock of a chain, under which the replica had voted': {
    steps: afterLock(['n1', "vote(2, 'b')"], ['n1', "vote(3, 'x')"]),
    shown: CHAIN,
    scenario: crashAt('350ms'),
  },
};

async function outcomeOf({ steps, shown, scenario }: Case) {
  const { code, text } = await run(scripted(steps, shown), { ...LOCKS_NAMED, ...scenario });
  return { code, text: unfolded(text) };
}

slow.each(Object.entries(RIGHT))('%s passes', async (_name, one) => {
  const { code, text } = await outcomeOf(one);
  expect(code, text).toBe(0);
  expect(text).toMatch(/holds +consensus\/locks/);
  expect(text).toMatch(/holds +consensus\/agreement/);
  expect(text).not.toContain('excused');
});

slow.each(Object.entries(WRONG))('%s fails', async (_name, one) => {
  const { code, text } = await outcomeOf(one);
  expect(code, text).toBe(1);
  expect(text).toContain('n1 votes against its lock');
});

slow('it is on by default', async () => {
  const source = scripted(afterLock(['n1', "vote(2, 'x')"]));
  const { code, text } = await run(source, { cluster_config: { nodes: 4 } });
  expect(code, text).toBe(1);
  expect(text).toContain('✗ consensus/locks');
});

slow.each([
  ['lock: undefined, lokc: lock', 'lock is missing', 'rename lokc to lock'],
  ['votes: undefined, vote: votes', 'votes is missing', 'rename vote to votes'],
  ['quorum: undefined', 'quorum is missing', 'replicas in a quorum'],
  ['lock: lock && { view: 1, value: 1 }', 'lock is {', 'beside the field `parents`'],
  ['votes: votes.map(({ view }) => ({ height, round: view, value: 1 }))', 'votes[0] is', 'view'],
  ['votes: votes.slice(-1)', 'votes has lost a vote', 'oldest first'],
  ['parents: []', 'parents is []', "each block's parent"],
  ['parents: {}, lock: { view: 0, value: {} }', 'lock.value is {}', "a block's id"],
])('`%s` is a mistake', async (shown, problem, hint) => {
  const { code, text } = await outcomeOf({ steps: afterLock(['n1', "vote(2, 'a')"]), shown });
  expect(code, text).toBe(2);
  expect(text).toContain(problem);
  expect(text).toContain(hint);
});

slow.each([
  ['lock: null', 'no node reported `lock`'],
  ['votes: []', 'no node reported `votes`'],
  ['lock: lock && { ...lock, height: 7 }', 'no run tested consensus/locks'],
])('with `%s`, a search is inconclusive', async (shown, reason) => {
  const source = scripted(afterLock(['n1', "vote(2, 'x')"]), shown);
  const { code, text } = await search(source, LOCKS_NAMED, ['-n4']);
  expect(code, text).toBe(3);
  expect(unfolded(text)).toContain(reason);
});

slow.each([
  ['a', 0],
  ['x', 1],
])('a protocol module that is locked on a, and votes for %s, ends with %i', async (value, exit) => {
  const source = `export const protocol = {
    name: 'locks',
    takesPuts: false,
    durable: [],
    start(_durable, _options, effects) {
      effects.setTimer('vote', 100, 100);
      const first = { height: 1, view: 1, value: 'a' };
      return { lock: first, votes: [first] };
    },
    onTimer: { vote: ({ votes }) => void votes.push({ height: 1, view: 2, value: '${value}' }) },
    onMessage: {},
    onRequest() {},
    observe: ({ lock, votes }) => ({ decided: 1, log: null, quorum: 3, lock, votes }),
  };`;
  const { code, text } = await run(source, LOCKS_NAMED);
  expect(code, text).toBe(exit);
  expect(text).toContain('consensus/locks');
});
