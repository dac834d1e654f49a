/** Each shipped scenario has its expected outcome, and is deterministic. */
import { fileURLToPath } from 'node:url';
import { describe, expect } from 'vitest';
import { catalogueFor } from '../../sim/load/registry/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { eventIdentity, run, runPrefix, timed, World } from '../../sim/engine/index.ts';
import { finish, mixNumber, mixString } from '../../sim/engine/hash.ts';
import { nothingToCheck } from '../../sim/trace/index.ts';
import { completeText } from '../../sim/load/run/complete.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import { formatProblems, prepare, type Prepared } from '../../sim/scenario/index.ts';
import type { Recorder } from '../../sim/history/recorder.ts';
import type { RaftState } from '../../protocols/raft/state.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { unusedKeys } from '../../sim/scenario/key-uses.ts';
import { amount } from '../helpers/amount.ts';
import { selfContainedScenarios } from '../helpers/scenarios.ts';
import { slow } from '../helpers/slow.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const files = selfContainedScenarios();

/** For a scenario with programs, `known` must contain their bundles. */
function prepared(id: string, known = catalogue, careful = true): Prepared {
  const file = files.find((candidate) => candidate.id === id);
  const text = completeText(file?.text ?? '', { file: `${id}.yaml`, catalogue: known });
  if (typeof text !== 'string') throw new Error(formatProblems(text));
  const { scenario } = subjectOf(text, `${id}.yaml`, known);
  return prepare(scenario, { seed: String(scenario.seed ?? 1), catalogue: known, careful });
}

/** The events that are run a second time, with the engine's own checks of the protocol. */
const REPEATED = amount(600, Infinity);

/** The events that are run of a protocol's scenario in which nothing is to be violated or shown. */
const CLEAN = amount(2000, Infinity);

/** Runs a scenario; `receipt` is a hash over the times and identities of the first events. */
function play(
  id: string,
  known = catalogue,
  most = Infinity,
  careful = false,
): { world: World; receipt: number; problem: string | null } {
  const { world: config, prefix, continues, limits } = prepared(id, known, careful);
  let [receipt, events] = [0, 0];
  const observer = {
    beforeEvent(event: Parameters<typeof eventIdentity>[1]): void {
      if (++events > REPEATED) return;
      receipt = mixNumber(mixString(receipt, eventIdentity(world, event)), event.at);
    },
    afterEvent(): void {},
  };
  const world = new World(config, timed, observer);
  const failure = runPrefix(world, prefix);
  const maxEvents = Math.min(limits.maxEvents, most);
  if (failure === null && continues) run(world, { ...limits, maxEvents });
  const problem = failure === null ? null : `step ${failure.step}: ${failure.reason}`;
  return { world, receipt: finish(receipt), problem };
}

describe.each(files.map(({ id }) => id))('%s', (id) => {
  slow('has its expected outcome, and the same run twice', async () => {
    const text = files.find((file) => file.id === id)?.text ?? '';
    const known = await catalogueFor(text, `${root}scenarios/${id}.yaml`, catalogue);
    const { expectation, scenario } = prepared(id, known);
    const { shows = [] } = scenario;
    expect(unusedKeys(scenario)).toEqual([]);
    const isClean = expectation.type === 'all' && expectation.outcome === 'holds';
    const most = isClean && shows.length === 0 && !id.startsWith('programs/') ? CLEAN : Infinity;
    const { world, receipt, problem } = play(id, known, most);
    expect(problem).toBe(null);
    expect(shows.slice(world.shows?.reached), 'what the run does not show').toEqual([]);
    if (isClean && scenario.expect !== 'standstill' && shows.length > 0) {
      expect(nothingToCheck(world)).toEqual([]);
    }
    const violated = world.violation?.invariant ?? null;
    if (expectation.type === 'all') expect(violated === null).toBe(expectation.outcome === 'holds');
    else expect(violated === null ? undefined : expectation.of.get(violated)).toBe('violates');
    expect(play(id, known, REPEATED, true).receipt).toBe(receipt);
  });
});

const trace = `${temporaryFolder()}/held.msgpack`;

slow.each(files.filter(({ text }) => text.includes('- hold ')).map(({ id }) => id))(
  'the trace of %s, which holds a message back, replays',
  async (id) => {
    await cli([`${root}scenarios/${id}.yaml`, '--out', trace, '--no-html']);
    expect(await cli(['replay', trace])).toMatchObject({ code: 0 });
  },
);

function states(world: World): RaftState[] {
  return world.nodes.map(({ state }) => state as RaftState);
}

function terms(id: string): number[] {
  return states(play(id).world).map(({ currentTerm }) => currentTerm);
}

slow('with PreVote, an isolated server does not raise the term of the cluster', () => {
  expect(Math.max(...terms('raft/disruptive-rejoin-prevote'))).toBe(1);
  expect(Math.min(...terms('raft/disruptive-rejoin'))).toBeGreaterThan(5);
});

slow.each([
  ['raft/partial-quorum-loss', 'raft/partial-quorum-loss-cured'],
  ['raft/partial-constrained-election', 'paxos/partial-constrained-election'],
  ['raft/partial-chain', 'raft/partial-chain-cured'],
])('%s blocks the clients that %s serves', (stalled, cured) => {
  const answered = (id: string) => {
    const recorder = play(id).world.clientsConfig?.history as Recorder;
    return recorder.history().filter(({ outcome }) => outcome === 'ok').length;
  };
  expect(answered(cured)).toBeGreaterThan(2 * answered(stalled));
});

slow('the split vote takes more terms than one', () => {
  expect(Math.min(...terms('raft/split-vote'))).toBeGreaterThan(1);
});

slow('after log repair all seven servers of Figure 7 have the log of n1', () => {
  const logs = states(play('raft/log-repair').world).map(({ log }) =>
    Array.from({ length: log.lastIndex }, (_, i) => log.termAt(i + 1)),
  );
  for (const log of logs) expect(log).toEqual([1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]);
});

slow('a lagging server gets a snapshot when the entries have been compacted', () => {
  const { world } = play('raft/snapshot-catch-up');
  const [n5] = states(world).slice(4);
  expect(n5?.snapshot?.lastIncludedIndex).toBeGreaterThan(100);
  expect(n5?.lastApplied).toBeGreaterThan(500);
});
