/** The state between two writes of one step accuses no right Raft, and hides no wrong one. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { classProject } from './project.ts';

const { run } = classProject();

/** n1 takes `step` every time that it has run for 100 ms. The other nodes do nothing. */
function raftWith(step: string, voters = "['n1']", atStart = ''): string {
  return `export default ({ id, nodes, disk, send }) => {
    const snapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0 };
    const s = disk.read() ?? { term: 0, votedFor: null, log: [], snapshot, voters: ${voters} };
    let role = 'follower', commitIndex = s.snapshot.lastIncludedIndex;
    const save = () => disk.writeSync(s);
    const tell = () => send('n2', 'Hello');
    const campaign = () => { s.term++; s.votedFor = id; };
    const lead = () => { role = 'leader'; s.log.push({ term: s.term, command: Math.random() }); };
    const commit = () => { commitIndex = s.snapshot.lastIncludedIndex + s.log.length; };
    const compact = () => {
      s.snapshot = { lastIncludedIndex: commitIndex, lastIncludedTerm: s.term };
      s.log = [];
    };
    if (id === 'n1') { ${atStart}; setTimeout(() => { ${step} }, 100); }
    const observe = () => ({ ...s, role, commitIndex, electorates: [s.voters] });
    return { receive() {}, observe };
  };`;
}

/** A sync takes 10 ms, so the first write of the step ends at 110 ms. */
function crashAt(ms: number): object {
  return { disk: { sync_ms: 10 }, faults: [{ at: `${ms}ms`, crash: 'n1', for: '100ms' }] };
}

const ELECTED = 'campaign(); save(); tell(); lead(); save();';

slow.each([
  ['adds a voter', `${ELECTED} commit(); s.voters = ['n1', 'n2']; save();`, 1950],
  ['takes a snapshot', `${ELECTED} commit(); compact(); save();`, 115],
  ['sends before it stores its term', 'campaign(); tell(); save(); lead(); save(); commit();', 105],
])('a sole voter is right if, in the step of its election, it %s', async (_, step, ms) => {
  expect(await run(raftWith(step), crashAt(ms))).toMatchObject({ code: 0 });
});

slow('a leader that is appointed at its start is not asked for votes', async () => {
  const appointed = raftWith('', 'nodes', 'campaign(); tell(); lead(); save()');
  expect((await run(appointed, { disk: { sync_ms: 10 } })).text).not.toContain('✗');
});

slow.each([
  ['raft/leader-has-votes', raftWith(ELECTED, 'nodes')],
  ['raft/leader-completeness', raftWith(`${ELECTED} commit(); compact();`)],
])('a wrong step still violates %s', async (id, source) => {
  const lossy = source.replace('writeSync(s)', 'writeSync({ ...s, log: [], snapshot })');
  expect((await run(lossy, crashAt(150))).text).toContain(`✗ ${id}`);
});

slow('the sole voter of a protocol may add another before its write ends', async () => {
  const source = `export const protocol = {
    name: 'growing', durable: ['term', 'log', 'voters'], onMessage: {}, onRequest() {},
    start(durable, _options, effects) {
      if (effects.self === 'n1') effects.setTimer('lead', 100, 100);
      return { term: 0, log: [], voters: ['n1'], ...durable, role: 'follower', commitIndex: 0 };
    },
    onTimer: {
      lead(s, effects) {
        s.log.push({ term: ++s.term, command: effects.now() });
        Object.assign(s, { role: 'leader', commitIndex: s.log.length, voters: ['n1', 'n2'] });
        effects.persist();
      },
    },
    observe: (s) => ({ ...s, electorates: [s.voters] }),
  };`;
  expect((await run(source, crashAt(105))).text).not.toContain('✗');
});
