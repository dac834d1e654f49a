/** Classes of one file each. Some assume more than Schism does, and their tests say so. */
import { editorOf, type Edit } from '../edits.ts';
import { byzantineTests, CLIENTS, crashTests, type Keys, type RightClass } from '../right-class.ts';

function small(module: string, tests: readonly Keys[], edits: readonly Edit[] = []): RightClass {
  return { folder: 'corpus/small', module, tests, edits };
}

/** A class with one bug, which is one edit. */
function withBug(right: RightClass, name: string, find: string, replace: string): RightClass {
  return { ...right, bugs: { [name]: { edits: [{ file: right.module, find, replace }] } } };
}

const STORES_NOTHING: Partial<Keys> = { bounds: { restarts: 0 } };
const NO_FAILOVER: Partial<Keys> = { skip: ['liveness/every-member-decides'] };

/** The test of a class whose primary is always n1, and in which only this node may lie. */
function withLiar(liar: string, keys: Partial<Keys>): Keys[] {
  const skip = ['liveness/every-member-decides', 'liveness/decides-after-lies'];
  return [
    { cluster_config: { nodes: 4 }, network_assumptions: { byzantine: [liar] }, skip, ...keys },
  ];
}

function withWire(wire: string): RightClass {
  return { ...small('wire-formats.mjs', withLiar('n1', {})), options: { wire } };
}

const raft = editorOf('whole-log-raft.mjs');
const STARTS = 'follow();\n  return {';

const HAS_RARE_JOB = [
  raft.before(STARTS, 'const tidy = () => setTimeout(tidy, 1_800_000);\ntidy();'),
];

/** An idle group stops its timers, and a request wakes any node. */
const SLEEPS = [
  raft.after(
    'let timer;',
    `let isAsleep = false;
    let idleBeats = 0;

    function sleep() {
      isAsleep = true;
      clearTimeout(timer);
    }

    function wake() {
      idleBeats = 0;
      if (!isAsleep) return;
      isAsleep = false;
      if (role === 'leader') beat();
      else follow();
    }`,
  ),
  raft.after('function follow() {', 'isAsleep = false;'),
  raft.after(
    'timer = setTimeout(beat, 100);',
    `idleBeats = peers.every((to) => stored.get(to) === state.log.length) ? idleBeats + 1 : 0;
    if (idleBeats >= 2) sleep();`,
  ),
  raft.replace('commit: commitIndex', 'commit: commitIndex, isAsleep'),
  raft.after('const { type, term } = message;', "if (type !== 'Stored') wake();"),
  raft.after(
    'index: message.log.length });',
    'if (message.isAsleep && message.log.length === state.log.length) sleep();',
  ),
  raft.after('submit(command) {', 'wake();'),
];

/** The last node votes and stores the terms of entries, but no commands and no data. */
const HAS_WITNESS = [
  raft.after('let timer;', 'const witness = nodes.at(-1);'),
  raft.before("role = 'candidate';", 'if (id === witness) return;'),
  raft.replace(
    'log: state.log,',
    'log: to === witness ? state.log.map(({ term }) => ({ term })) : state.log,',
  ),
  raft.replace(
    'electorates: [nodes]',
    `electorates: [nodes],
    lastApplied: commitIndex,
    appliedData: id === witness ? null : { applied: commitIndex }`,
  ),
];

export const SMALL_CLASSES: Readonly<Record<string, RightClass>> = {
  // A follower to which a snapshot is on its way confirms the leader, without an answer.
  'read-index-raft': withBug(
    small('read-index-raft.mjs', crashTests(CLIENTS)),
    'transfer-confirms-a-read',
    'sending.has(peer)) return false;',
    'sending.has(peer)) return true;',
  ),
  'recovering-raft': withBug(
    small('recovering-raft.mjs', crashTests(CLIENTS)),
    'second-recovery-loses-the-state',
    'disk.writeSync(state);',
    'disk.writeSync(starts === 2 ? null : state);',
  ),
  // A retry that arrives before the first attempt has committed is executed again.
  'deduplicating-log': withBug(
    small('deduplicating-log.mjs', crashTests({ ...CLIENTS, ...NO_FAILOVER })),
    'early-retry-runs-twice',
    'if (isDone(request)) continue;',
    '',
  ),
  'raft-with-a-rare-job': small('whole-log-raft.mjs', crashTests(), HAS_RARE_JOB),
  'sleeping-raft': small('whole-log-raft.mjs', crashTests(), SLEEPS),
  // A witness that is ahead of the only other running member blocks elections, by design.
  'raft-with-a-witness': small('whole-log-raft.mjs', crashTests(NO_FAILOVER), HAS_WITNESS),
  viewstamped: small('viewstamped.mjs', crashTests()),
  'digest-chain': {
    ...small('digest-chain.mjs', byzantineTests(STORES_NOTHING)),
    bugs: { 'later-body': { options: { flaw: 'later-body' } } },
  },
  'signed-header': withBug(
    small('signed-header.mjs', withLiar('n4', STORES_NOTHING)),
    'trusts-one-notice',
    'Decided: 2',
    'Decided: 1',
  ),
  sequencer: withBug(
    small('sequencer.mjs', withLiar('n4', STORES_NOTHING)),
    'obeys-any-replica',
    "if (order.replica !== numberOf('n1')) return;",
    '',
  ),
  'normal-case-pbft': withBug(
    small('normal-case-pbft.mjs', withLiar('n1', { bounds: { restarts: 0, repeats: 0 } })),
    'counts-votes-and-not-voters',
    'one.from === from && one.type === type',
    'false',
  ),
  'enum-on-the-wire': withWire('enum'),
  'uint32-on-the-wire': withWire('uint32'),
  'envelope-on-the-wire': withWire('envelope'),
};
