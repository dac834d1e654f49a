/** The invariants of a user's module get their chance to fail, or the verdict has a gap. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { brief, verdictIn } from './verdict-of.ts';

const folder = temporaryFolder();
let modules = 0;
/** Every wrong module fails within these runs. */
const RUNS = 64;

/** A node is ready a second after its start. With `stalls`, never again after a restart. */
function moduleWith({
  invariant = '',
  monitor = '',
  protocol = '',
  other = '',
  seen = '{ log: null }',
  late = "one.status === 'up' && !one.state.isReady",
}): string {
  const name = `./module-${++modules}.mjs`;
  const text = `
    export const defaultOptions = { stalls: false };
    const view = (state) => (${seen});
    export const protocol = {
      name: 'ready', paper: 'none', durable: ['starts'], takesPuts: false, ${protocol}
      start(durable, { stalls }, effects) {
        const starts = (durable?.starts ?? 0) + 1;
        if (!stalls || starts === 1) effects.setTimer('ready', 1000, 1000);
        effects.persist();
        return { starts, isReady: false };
      },
      onMessage: {},
      onTimer: { ready(state) { state.isReady = true; } },
      onRequest() {},
      observe: (state) => view(state),
    };
    export const invariants = [{
      id: 'ready/in-time', title: 'every node gets ready', source: 'none', kind: 'eventually',
      ${invariant}
      create: () => ({
        afterEvent({ correctNodes, faultsPending, now, lastFaultAt }) {
          if (faultsPending > 0 || now - lastFaultAt < 15e6) return null;
          const isLate = correctNodes.some((one) => ${late});
          return isLate ? { message: 'a node is not ready', facts: [] } : null;
        },
        fork() { return this; },
        ${monitor}
      }),
    }, {
      id: 'ready/other', title: 'another one is tested', source: 'none', ${other}
      create: () => ({ afterEvent: () => null, fork() { return this; } }),
    }];`;
  writeFileSync(join(folder, name), text);
  return name;
}

const cluster = { cluster_config: { nodes: 4 } };
const ofEveryNode = { seen: '{ log: null, quorum: 3, decided: 1 }', late: '!one.state?.isReady' };
const OF_QUORUM = "kind: 'eventually', needsOnlyQuorum: true,";
const lying = { network_assumptions: { byzantine: ['n4'] } };

slow.each([
  ['the default search', {}, {}],
  ['a monitor that is judged early', { monitor: 'judged: true' }, {}],
  [
    'a log that needs every node',
    {
      seen: '{ log: { firstIndex: 1, lastIndex: 0, termAt: () => 0 }, decided: 1 }',
      late: '!one.state?.isReady',
    },
    {},
  ],
  ['a quorum, and a monitor of every node', ofEveryNode, {}],
  ['the same with synchrony', { ...ofEveryNode, protocol: 'assumesSynchrony: true,' }, {}],
  ['the same with a fault model', ofEveryNode, { faults: ['crash'] }],
  ['the same beside an invariant of a quorum', { ...ofEveryNode, other: OF_QUORUM }, {}],
  ['a fault model', {}, { faults: ['crash'] }],
  ['a fault model with pauses', {}, { faults: ['crash', 'pause'] }],
  ['a timeline', {}, { faults: [{ at: '2s', crash: 'n1', for: '1s' }] }],
  ['synchrony', { protocol: 'assumesSynchrony: true,' }, {}],
  ['a Byzantine node', {}, lying],
  ['any Byzantine node', {}, { network_assumptions: { byzantine: true } }],
  ['correctOnly', { invariant: 'correctOnly: true,' }, lying],
])('a liveness invariant gets its whole phase: %s', async (_, parts, more) => {
  const invariant = `needsOnlyQuorum: false, ${'invariant' in parts ? parts.invariant : ''}`;
  const protocol = moduleWith({ ...parts, invariant });
  const scenario = { protocol, ...cluster, strict: true, ...more };
  expect(brief(await verdictIn(folder, scenario, RUNS))).toBe('passed');
  const wrong = await verdictIn(folder, { ...scenario, options: { stalls: true } }, RUNS);
  expect(brief(wrong)).toBe('failed ready/in-time');
  const replayed = await cli(['replay', String(wrong.failures[0]?.trace)]);
  expect(replayed.out).toContain('a node is not ready');
});

slow.each([
  ['alone', ''],
  ['beside one that needs all nodes', "kind: 'eventually',"],
])('an invariant that asks for a bare quorum gets it, %s', async (_, other) => {
  const protocol = moduleWith({ ...ofEveryNode, invariant: OF_QUORUM, other });
  expect(brief(await verdictIn(folder, { protocol, ...cluster }, RUNS))).toBe(
    'failed ready/in-time',
  );
});

slow.each([
  ['a quorum', ''],
  ['synchrony', 'assumesSynchrony: true,'],
])('every invariant sees a node that the bounds keep down: %s', async (_, protocol) => {
  const crashStop = { ...cluster, bounds: { crashes: 1, restarts: 0 } };
  const verdictOf = async (parts: Parameters<typeof moduleWith>[0]) =>
    brief(await verdictIn(folder, { protocol: moduleWith(parts), ...crashStop }, RUNS));
  expect(await verdictOf({ ...ofEveryNode, protocol })).toBe('failed ready/in-time');
  expect(await verdictOf({ seen: ofEveryNode.seen, protocol })).toBe('passed');
});

const DOWN = 'passed (violated-while-node-down)';
const THREW = 'passed (added-phase-abandoned)';

slow.each([
  ['a quorum', ofEveryNode, {}, DOWN],
  ['synchrony', { ...ofEveryNode, protocol: 'assumesSynchrony: true,' }, {}, DOWN],
  ['an invariant of a quorum beside it', { ...ofEveryNode, other: OF_QUORUM }, {}, DOWN],
  ['a monitor that holds then', { seen: ofEveryNode.seen }, {}, 'passed'],
  ['a monitor that throws then', { ...ofEveryNode, late: '!one.state.isReady' }, {}, THREW],
  ['no quorum', { late: ofEveryNode.late }, {}, 'passed'],
  [
    'a quorum of all',
    { ...ofEveryNode, seen: '{ log: null, quorum: 4, decided: 1 }' },
    {},
    'passed',
  ],
  ['no crashes', ofEveryNode, { bounds: { crashes: 0 } }, 'passed'],
])('without needsOnlyQuorum, a node that stays down may warn: %s', async (_, parts, more, said) => {
  const scenario = { protocol: moduleWith(parts), ...cluster, strict: true, ...more };
  const verdict = await verdictIn(folder, scenario, RUNS);
  expect(brief(verdict)).toBe(said);
  if (said !== DOWN) return;
  for (const { data } of verdict.warnings ?? []) {
    const { out } = await cli(['replay', String(data['trace']), '--allow-outside']);
    expect(out).toMatch(/ready\/in-time violated .*a node is not ready/);
  }
  const wrong = await verdictIn(folder, { ...scenario, options: { stalls: true } }, RUNS);
  expect(brief(wrong)).toBe('failed ready/in-time');
});

const raft = (role: string) => `{ role: '${role}', term: 1, commitIndex: 0, log: [] }`;

slow.each([
  ['liveness-untested', {}, { faults: [{ at: '8s', crash: 'n1', for: '1s' }], duration: '10s' }],
  ['never-exercised', { invariant: "kind: 'always',", monitor: 'judged: false' }, {}],
  ['nothing-decided', { seen: '{ log: null, quorum: 3, decided: 0 }' }, {}],
  ['nothing-decided', { seen: '{ log: null, quorum: 3, leads: false }' }, {}],
])('%s is inconclusive', async (code, parts, more) => {
  const scenario = { protocol: moduleWith(parts), ...cluster, ...more };
  expect(brief(await verdictIn(folder, scenario))).toContain(`inconclusive ${code}`);
});

slow("beside a module's own checks, those of Raft may lack a subject", async () => {
  const code = 'raft-no-leader';
  const scenario = { protocol: moduleWith({ seen: raft('follower') }), ...cluster };
  expect(brief(await verdictIn(folder, scenario))).toContain(`passed (${code})`);
  const strict = await verdictIn(folder, { ...scenario, strict: true });
  expect(brief(strict)).toContain(`inconclusive ${code}`);
  expect(strict.warnings).toBeUndefined();
});

test('a warning that is no gap passes under strict', async () => {
  const regions = { cluster_config: { nodes: 2, regions: ['east', 'west'] } };
  const verdict = await verdictIn(folder, { protocol: moduleWith({}), ...regions, strict: true });
  expect(brief(verdict)).toBe('passed (regions-unused)');
});

test('a module is a Raft by what it observes, not by the source of observe', async () => {
  const protocol = moduleWith({ seen: raft('leader') });
  const verdict = await verdictIn(folder, { protocol, ...cluster });
  expect(brief(verdict)).toBe('failed raft/election-safety');
});

test("a run goes past a module's only invariant to those of Raft", async () => {
  const protocol = moduleWith({
    seen: raft('leader'),
    invariant: "kind: 'always', isEarlyWarning: true,",
    monitor: "afterEvent: () => ({ message: 'a wrong step', facts: [] })",
  });
  const verdict = await verdictIn(folder, { protocol, ...cluster, skip: ['ready/other'] });
  expect(brief(verdict)).toBe('failed raft/election-safety');
  expect(verdict.failures[0]?.firstWrongStep?.invariant).toBe('ready/in-time');
});

slow.each(['raft', 'multi-paxos', 'pbft'])('%s passes under strict', async (protocol) => {
  const scenario = { protocol, ...cluster, workload: { clients: 2 }, strict: true };
  expect(brief(await verdictIn(folder, scenario, 32))).toBe('passed');
});

slow('only a search that sees the state says that the last runs reached no new one', async () => {
  const newStatesOf = async (seen: string): Promise<unknown> => {
    const file = join(folder, 'states.json');
    writeFileSync(file, JSON.stringify({ protocol: moduleWith({ seen }), ...cluster, seed: 1 }));
    const { out } = await cli(['search', file, '--runs', '20', '--faults', 'none', '--json']);
    return JSON.parse(out).covered.newStates;
  };
  expect(await newStatesOf('{ log: null }')).toBeNull();
  expect(await newStatesOf('{ log: { firstIndex: 1, lastIndex: 0, termAt: () => 0 } }')).toBe(
    false,
  );
});
