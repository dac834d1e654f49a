/** The check that every member of a class decides a new command. */
import { expect } from 'vitest';
import { cli } from '../cli/harness.ts';
import { unfolded } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';
import { needingAll, sequencer } from './sequencer.ts';

const { run, search } = classProject();
const ID = 'liveness/every-member-decides';
const FLAGS = ['-n24', '--shrink-attempts', '1'];
/** The sequencer has no failover. */
const NAMED = { invariants: [ID], bounds: { crashes: 0 } };

function observing(source: string, fields: string): string {
  return source.replace('({ decisions', `$&, ${fields}`);
}

const ofMajority = observing(sequencer, 'quorum: Math.floor(host.nodes.length / 2) + 1');

for (const [name, fields] of Object.entries({
  unasked: {},
  named: NAMED,
  'with a single decision': { ...NAMED, options: { most: 1 } },
  'on reliable links': {
    ...NAMED,
    options: { flaw: 'sends-once' },
    bounds: { crashes: 0, losses: 0 },
  },
  'under a model without crashes': {
    invariants: [ID],
    faults: ['partition'],
    skip: ['consensus/agreement'],
  },
  skipped: { skip: [ID], options: { flaw: 'forgets-n3' } },
})) {
  slow(`a class that keeps its promise has no stall: ${name}`, async () => {
    const { code, text } = await search(sequencer, fields, FLAGS);
    expect(code, text).toBe(0);
    expect(text).not.toMatch(/(?:warning|untested).*every-member/);
  });
}

for (const [message, fields] of Object.entries({
  'no running node (n1, n2, n3) decides': { options: { flaw: 'idle' } },
  'no running node (n2, n3) decides': { bounds: { crashes: 1, requests: 0 } },
  'n1 decides a new command, but n3 does not': { options: { flaw: 'forgets-n3' } },
  'but does not learn position': { options: { flaw: 'sends-once' } },
})) {
  slow(`a named stall fails, and replays: ${message}`, async () => {
    const { code, text, trace } = await search(
      ofMajority,
      { ...NAMED, ...fields },
      FLAGS.with(0, '-n200'),
    );
    expect(text).toContain(message);
    expect(code).toBe(1);
    expect((await cli(['replay', trace])).out).toContain(message);
  });
}

slow('a hole at all nodes passes, but a stall names it', async () => {
  const skipping = sequencer.replace('?? []', '?? [0, null, 0]');
  expect((await search(skipping, NAMED, FLAGS)).code).toBe(0);
  const { text } = await search(skipping, { ...NAMED, options: { flaw: 'forgets-n3' } }, FLAGS);
  expect(unfolded(text)).toContain('all running nodes lack position 2');
  expect(text).not.toContain('PBFT');
});

slow.each([
  ['none', 'role: "node"', 0],
  ['idle', 'role: "node"', 3],
  ['idle', 'electionTimeoutMs: 300', 1],
])('with an hourly timer, the flaw %s and %s, a search exits with %i', async (flaw, seen, exit) => {
  const hourly = `setInterval(() => {}, 3_600_000); ${observing(sequencer, seen)}`;
  const fields = { ...NAMED, options: { flaw } };
  const { code, text, trace } = await search(hourly, fields, FLAGS);
  expect(code, text).toBe(exit);
  expect(unfolded(text).includes('return `electionTimeoutMs`')).toBe(exit === 3);
  expect(text).not.toContain('reached a limit');
  if (exit === 1) expect((await cli(['replay', trace])).out).toContain('the same run');
});

slow.each([false, true])(
  'after hours, a message overtakes another unless fifo: %s',
  async (fifo) => {
    const source = `export default (host) => {
    setInterval(function hourly() {}, 3_600_000);
    if (host.id === 'n1') for (const n of [1, 2]) host.send('n2', { type: 'M', n });
    return { receive() {}, observe: () => ({ decisions: [1] }) };
  };`;
    const hours = ['fire n1 hourly', 'fire n1 hourly'];
    const schedule = [...hours, 'deliver n2<-n1 M n=2', 'deliver n2<-n1 M n=1'];
    const { code, text } = await run(source, { schedule, network_assumptions: { fifo } });
    expect(unfolded(text).includes('is not pending'), text).toBe(fifo);
    expect(code).toBe(fifo ? 2 : 0);
  },
);

slow('the story of a pass does not call a command to a class unanswered', async () => {
  const { code, text } = await run(sequencer, { schedule: ['request n1 put x 1', 'run 100ms'] });
  expect(code, text).toBe(0);
  expect(text).toContain('put key=x');
  expect(text).not.toContain('no answer to');
});

slow('a hole at all nodes fails if they observe only the decisions before it', async () => {
  const applying = sequencer
    .replace('?? []', '?? [0, 0, null, 0]')
    .replace('{ decisions }', '{ decisions: decisions.slice(0, decisions.indexOf(null)) }');
  expect((await search(applying, NAMED, FLAGS)).text).toContain(`✗ ${ID}`);
});

const needingOne = needingAll.replace('heard.size < host.peers.length', 'heard.size < 1');

slow.each([
  ['needs all nodes, and states only its voters', needingAll, 3],
  ['needs all nodes, and says so', observing(needingAll, 'quorum: 3'), 0],
  ['needs all nodes, but promises less', observing(needingAll, 'quorum: 2'), 1],
  ['has no failover, and states nothing', sequencer, 3],
  ['has no failover, and states only its voters', needingOne, 1],
])('a class that %s', async (_, source, exit) => {
  const fields = { ...NAMED, bounds: { crashes: 1 } };
  const { code, text } = await search(source, fields, [...FLAGS, '--strategy', 'stalls']);
  expect(code, text).toBe(exit);
  expect(unfolded(text).includes('return both `quorum` and `electorates')).toBe(exit === 3);
});

slow.each([
  [400, 'role: "node"', 3],
  [400, 'electionTimeoutMs: 40_000', 0],
  [Infinity, 'role: "node"', 1],
])('a class that waits for %d ticks and observes %s exits with %i', async (ticks, seen, exit) => {
  const counting = `let ticks = 0; const commands = [];
    setInterval(() => {
      if (commands.length > 0 && ++ticks >= ${ticks}) decisions.push(...commands.splice(0));
    }, 100);`;
  const submit =
    "submit: ({ key, value }) => void (key === 'progress' ? commands : decisions).push(value)";
  const fields = { ...NAMED, cluster_config: { nodes: 1 } };
  const source = observing(moduleWith(`decisions.push(0, 0); ${counting}`, submit), seen);
  const { code, text } = await search(source, fields, [
    '-n3',
    '--shrink-attempts',
    '1',
    '--strategy',
    'stalls',
  ]);
  expect(code, text).toBe(exit);
  expect(unfolded(text).includes('return `electionTimeoutMs`')).toBe(exit === 3);
});

const CLUSTER = 'liveness/cluster-decides';
const OF_FOUR = { ...NAMED, invariants: [CLUSTER], cluster_config: { nodes: 4 } };

slow('a replica may wait under the check for PBFT, to which the other check points', async () => {
  const waiting = { ...OF_FOUR, options: { flaw: 'forgets-n3' }, strict: true };
  const { code, text } = await search(sequencer, waiting, FLAGS);
  expect(code, text).toBe(0);
  const both = await search(sequencer, { ...waiting, invariants: [CLUSTER, ID] }, FLAGS);
  expect(both.text).toContain(`✗ ${ID}`);
  expect(unfolded(both.text)).toContain(`name ${CLUSTER} in place of this check`);
});

slow.each([
  ['no running node (n2, n3, n4) decides', ofMajority, { crashes: 1, requests: 0 }],
  ['n1 decides a new command, but n2', sequencer.replace('host.peers', '[]'), { crashes: 0 }],
])('a stalled cluster fails the check for PBFT: %s', async (message, source, bounds) => {
  const { text, trace } = await search(source, { ...OF_FOUR, bounds }, FLAGS.with(0, '-n200'));
  expect(text).toContain(`✗ ${CLUSTER}`);
  expect(unfolded(text)).not.toContain('rightly waits');
  expect((await cli(['replay', trace])).out).toContain(message);
});

const EACH_MINUTE = 'setInterval(() => {}, 60_000);';
const TICKING = `let view = 5; let ticks = 0;
  setInterval(() => timer !== undefined && ++ticks === 100 && resume(), 500);`;

slow.each([
  ['one long timeout', false, `let view = 1; ${EACH_MINUTE}`, 'setTimeout(resume, 600_000)'],
  ['a backoff after view 8', false, 'let view = 9;', 'setTimeout(resume, 2 ** view * 100)'],
  ['ticks in a late view', false, TICKING, 'true'],
  ['a long timeout that does not help', true, 'let view = 9;', 'setTimeout(() => {}, 600_000)'],
  ['no timeout', true, 'let view = 9;', 'null'],
  ['only an unrelated interval', true, `let view = 1; ${EACH_MINUTE}`, 'null'],
  ['one view after another', true, 'let view = 5;', 'setInterval(() => view++, 2000)'],
])(
  'after earlier views, a cluster that waits with %s stalls: %s',
  async (_, stalls, start, wait) => {
    const waiting = `let timer; let isWaiting = true; const commands = [];
      function resume() { isWaiting = false; decisions.push(...commands); }`;
    const submit = `submit(command) {
      if (command.key !== 'progress') return;
      timer ??= ${wait};
      (isWaiting ? commands : decisions).push(command);
    }`;
    const members = `${submit}, observe: () => ({ decisions, view })`;
    const source = moduleWith(`${start} ${waiting}`, members);
    const { code, text } = await search(
      source,
      { ...OF_FOUR, cluster_config: { nodes: 1 } },
      FLAGS,
    );
    expect(code, text).toBe(stalls ? 1 : 0);
    expect(text.includes(`✗ ${CLUSTER}`), text).toBe(stalls);
  },
);

slow('by default, a cluster that decides nothing new fails', async () => {
  const { code, text } = await search(sequencer, { options: { most: 3 } }, FLAGS);
  expect(code, text).toBe(1);
  expect(text).toContain(`✗ ${ID}: no running node`);
});

slow('by default, a member that stays behind is inconclusive, with its story', async () => {
  const fields = { options: { flaw: 'forgets-n3' } };
  const { code, text } = await search(sequencer, fields, FLAGS);
  expect(code, text).toBe(3);
  expect(text).toMatch(/example: n1 decides a new command, but n3 does not[^]*story: /);
  expect(unfolded(text)).toContain(`write \`invariants: [${ID}]\``);
});

slow('naming only this check keeps the default invariants', async () => {
  const disagreeing = moduleWith('', 'submit: () => void decisions.push(host.id)');
  expect((await search(disagreeing, NAMED, FLAGS)).text).toContain('✗ consensus/agreement');
});

slow('raft/liveness fails although its deadline is later than the usual phase', async () => {
  const state = "{ role: 'follower', term: 1, commitIndex: 0, log: [], electionTimeoutMs: 3000 }";
  const idle = moduleWith('setInterval(() => {}, 1000);', `observe: () => (${state})`);
  const { text } = await search(idle, { invariants: ['raft/liveness'] }, ['-n1']);
  expect(text).toContain('✗ raft/liveness');
});

slow('a pass counts the runs that stopped at one decision', async () => {
  const { text } = await search(sequencer, { ...NAMED, options: { most: 1 } }, FLAGS);
  expect(unfolded(text)).toMatch(/[1-9]\d* of 24 runs stopped at one decision/);
});

const ALONE = { ...NAMED, cluster_config: { nodes: 1 } };

slow.each([
  ['command', false],
  ['older', true],
])('a class that decides the %s stalls: %s', async (value, stalls) => {
  const submit = `submit(command) {
    if (command.key !== 'progress') older = command;
    else if (command.value < 3) decisions.push(${value});
  }`;
  const fields = { ...ALONE, schedule: ['request n1 put x 1', 'run 10ms'] };
  // The fourth run would make further requests.
  const { text } = await search(moduleWith('let older;', submit), fields, FLAGS.with(0, '-n3'));
  expect(text.includes(`✗ ${ID}`), text).toBe(stalls);
});

slow('a node outside the electorates need not have the decisions', async () => {
  const ofTwo = sequencer.replace('{ decisions }', "{ decisions, electorates: [['n1', 'n2']] }");
  const { code, text } = await search(ofTwo, { ...NAMED, options: { flaw: 'forgets-n3' } }, FLAGS);
  expect(code, text).toBe(0);
});

slow.each([1, 10])(
  'a check that cannot wait for a timer of %i hours is inconclusive',
  async (hours) => {
    const waiting = moduleWith('', `submit: () => void setTimeout(() => {}, ${hours} * 3_600_000)`);
    const { code, text } = await search(waiting, ALONE, FLAGS);
    expect(code, text).toBe(3);
    expect(unfolded(text)).toContain(`${ID} stayed open in`);
  },
);

/** Only a command of the check makes the nodes disagree. */
const disagreesInCheck = sequencer
  .replace('decisions.push(value)', 'decisions.push(`a command with the key ${key} at n1`)')
  .replace(
    '...values)',
    "...values.map((one) => one.replace('progress at n1', 'something else')))",
  );

slow('the check finds a violation of safety that only its commands show', async () => {
  const { code, text, trace } = await search(disagreesInCheck, NAMED, ['-n24']);
  expect(text).toContain('✗ consensus/agreement');
  expect(unfolded(text)).toMatch(/decisions\[0\]=[^=]*\(position 1\)/);
  expect(code).toBe(1);
  expect((await cli(['replay', trace])).out).toContain('different values at position 1');
  expect((await search(disagreesInCheck, { skip: [ID] }, FLAGS)).code).toBe(0);
});

slow.each([
  ['', 0],
  ["if (key === 'progress' && value > 1) decisions[0] = 'changed';", 1],
])('the history pauses during the check, and agreement goes on: %s', async (flaw, expected) => {
  // The register ignores keys, so clients read the values of the check's commands.
  const submit = `submit({ type, key, value }) {
    if (type === 'get') return register;
    register = key === 'progress' ? -1 : value;
    ${flaw}
    if (key === 'progress' ? value > 1 : decisions.length === 1) decisions.push(value);
    return null;
  }`;
  const source = moduleWith('let register = null; decisions.push(0);', submit);
  const workload = { clients: 1 };
  const fields = { ...ALONE, workload, consistency_requirement: 'linearizable' };
  const { code, text } = await search(source, fields, FLAGS);
  expect(code, text).toBe(expected);
  expect(text.includes('✗ consensus/agreement')).toBe(expected === 1);
});
