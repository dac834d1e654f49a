/** What the failure scenarios of the advice say, as checks of a run. */
import { expect } from 'vitest';
import type { ConflictState } from '../../protocols/conflict-resolution/state.ts';
import type { Store } from '../../protocols/partitioning/ring-store/messages.ts';
import { ownersHere, type StoreState } from '../../protocols/partitioning/ring-store/state.ts';
import type { SagaState } from '../../protocols/transactions/saga/state.ts';
import { observe } from '../../sim/faults/nodes.ts';
import { historyOf } from '../../sim/history/index.ts';
import { servedWithin } from '../../sim/frontends/advice/simulation/measure.ts';
import { faultyScenario } from '../../sim/frontends/advice/simulation/scenarios.ts';
import { defaultSetup } from '../../sim/advisor/setups.ts';
import { runTrial, type TrialRun } from './trial-run.ts';

export type Claim = (run: TrialRun) => void;

/** Longer than any message takes at the default latency. */
const IN_FLIGHT_MS = 50;

function named(run: TrialRun, name: string, from = run.from, to = run.to) {
  return run.happenings.filter((one) => one.name === name && one.ms >= from && one.ms < to);
}

function downNodes({ during }: TrialRun): number[] {
  const down = during.flatMap((seen, node) => (seen === null ? [node] : []));
  expect(down).not.toEqual([]);
  return down;
}

const statesOf = <State>({ world }: TrialRun) => world.nodes.map(({ state }) => state as State);
const atEnd = ({ world }: TrialRun) => world.nodes.map(({ index }) => observe(world, index));
const decidedOf = (nodes: TrialRun['during']) => nodes.flatMap((seen) => seen?.decided ?? []);

/** The invariant was exercised, and holds. */
export function holds(id: string): Claim {
  return ({ measured }) =>
    expect(measured.verdicts.find((one) => one.id.endsWith(id))?.outcome, id).toBe('holds');
}

/** During the fault, a node sends such a message or logs such an event. */
export function shows(name: string, content = /^/): Claim {
  return (run) => {
    const isShown = named(run, name).some(({ data }) => content.test(JSON.stringify(data)));
    expect(isShown, name).toBe(true);
  };
}

/** After the fault, each node that was down sends such a message. */
export function restartedSend(name: string): Claim {
  return (run) => {
    const senders = new Set(named(run, name, run.to, run.end).map(({ node }) => node));
    expect([...senders], name).toEqual(expect.arrayContaining(downNodes(run)));
  };
}

/** The advised configuration does not give this guarantee. */
export function breaks(id: string): Claim {
  return ({ advice, trial }) => {
    const { operations } = defaultSetup(advice);
    const more = { invariants: [id], skip: undefined, workload: { clients: 5, operations } };
    expect(runTrial(advice, trial, { more }).measured.violation).toContain(id);
  };
}

export const keepsRate: Claim = ({ measured, from, to }) => {
  const span = Math.min(from, to - from) / 2;
  const before = servedWithin(measured, from - span, from);
  expect(servedWithin(measured, to - span, to)).toBeGreaterThan(before / 2);
};

/** Some operation that began in the fault is not confirmed in it, although it had the time. */
export const someWait: Claim = ({ world, from, to }) => {
  const waiting = historyOf(world).filter(({ invokedAt, completedAt, outcome }) => {
    const endMs = (completedAt ?? Infinity) / 1000;
    return invokedAt / 1000 < (from + to) / 2 && endMs > (outcome === 'ok' ? to : from);
  });
  expect(waiting).not.toEqual([]);
};

export const othersAreServed: Claim = ({ measured, from, to }) =>
  expect(servedWithin(measured, from, to)).toBeGreaterThan(0);

export const electsInTime: Claim = (run) => {
  const { timeout_ms: timeout, heartbeat_ms: heartbeat } = run.advice.configuration;
  const waited = (named(run, 'election_started')[0]?.ms ?? Infinity) - run.from;
  expect(waited).toBeGreaterThan(timeout - heartbeat);
  expect(waited).toBeLessThan(2 * timeout + IN_FLIGHT_MS);
  shows('leader_elected')(run);
};

export const electsNobody: Claim = (run) => expect(named(run, 'leader_elected')).toEqual([]);

export const pausesUntilElection: Claim = (run) => {
  const electedMs = named(run, 'leader_elected')[0]?.ms ?? run.end;
  expect(servedWithin(run.measured, run.from, electedMs)).toBe(0);
};

export const catchesUp: Claim = (run) =>
  expect(Math.min(...decidedOf(atEnd(run)))).toBeGreaterThan(Math.max(...decidedOf(run.during)));

export const lastNodeLags: Claim = ({ during }) =>
  expect(during.at(-1)?.decided).toBeLessThan(Math.max(...decidedOf(during)));

export const oldLeaderStepsDown: Claim = (run) => {
  const epochs = run.during.flatMap((seen) => (seen?.leads ? [seen.epoch] : []));
  expect(new Set(epochs).size).toBe(2);
  expect(atEnd(run).filter((seen) => seen?.leads)).toHaveLength(1);
  // What an asynchronous primary decides while it is cut off is lost, so it does not count.
  catchesUp({ ...run, during: run.during.filter((seen) => seen?.epoch !== Math.min(...epochs)) });
};

export const ownersGetMissedWrites: Claim = (run) => {
  const states = statesOf<StoreState>(run);
  const writes = named(run, 'Store').map(({ data }) => data as Store);
  expect(writes).not.toEqual([]);
  for (const { key, version } of writes) {
    for (const owner of ownersHere(states[0] as StoreState, key)) {
      const stored = states[run.world.nodeIds.indexOf(owner)]?.items.get(key);
      expect(stored?.at).toBeGreaterThanOrEqual(version.at);
    }
  }
};

export const lastNodeHandsOver: Claim = (run) =>
  expect([...(statesOf<StoreState>(run).at(-1)?.items.entries() ?? ['down'])]).toEqual([]);

/** Every saga that began before the fault ended has finished. */
export const sagasFinish: Claim = (run) => {
  const begun = new Set(named(run, 'Do', 0).map(({ data }) => (data as { id: string }).id));
  const running = statesOf<SagaState>(run).flatMap((state) => state.running);
  expect(begun.size).toBeGreaterThan(0);
  expect(running.filter((id) => begun.has(id))).toEqual([]);
};

/** With the writes ending soon after the fault, all replicas end with the same items. */
export const converges: Claim = ({ advice, trial, to, end }) => {
  const { input } = faultyScenario(advice, defaultSetup(advice), trial);
  const final_reads = { from: `${to + 1}ms`, spread: `${(end - to) / 2}ms` };
  const more = { workload: { ...input.workload, final_reads } };
  const states = statesOf<ConflictState>(runTrial(advice, trial, { more }));
  const [first, ...others] = states.map(({ items }) => Object.fromEntries(items.entries()));
  expect(first).not.toEqual({});
  for (const other of others) expect(other).toEqual(first);
};
