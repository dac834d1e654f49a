/** What Multi-Paxos promises for given options, and of which options it warns. */
import { expect, test } from 'vitest';
import { multiPaxosEntry as entry } from '../../protocols/multi-paxos/entry.ts';
import { promisesOf } from '../../sim/scenario/index.ts';

const facts = {
  nodes: 3,
  latencyMs: 10,
  syncMs: 0,
  failureTolerance: 1,
  byzantine: false,
  deduplicate: true,
  dedupWindowMs: 300_000,
};

test.each([
  [{}, 'linearizable', true],
  [{ reads: 'lease', lease_ms: 5000 }, 'linearizable', true],
  [{ reads: 'local' }, 'nothing', true],
  [{ accept_quorum: 1, prepare_quorum: 3 }, 'linearizable', true],
  [{ accept_quorum: 1 }, 'nothing', false],
  [{ election_timeout_ms: [10, 20] }, 'linearizable', false],
  [{ heartbeat_ms: 200 }, 'linearizable', false],
  [{ heartbeat_ms: 200, proposers: ['n1'] }, 'linearizable', true],
])('%j promises %s; progress: %s', (written, consistency, progress) => {
  const promised = promisesOf(entry, written, facts);
  expect(promised).toMatchObject({ consistency, progress });
  expect(promised.invariants.includes('multi-paxos/learners-catch-up')).toBe(progress);
});

test('agreement is not promised with quorums that need not overlap', () => {
  const { invariants } = promisesOf(entry, { accept_quorum: 1 }, facts);
  expect(invariants).not.toContain('multi-paxos/agreement');
  expect(invariants).toContain('multi-paxos/promise-kept');
});

test.each([1, 10, 100])('the defaults for %i ms make progress without a warning', (latencyMs) => {
  for (const written of [{}, { reads: 'lease' }]) {
    expect(promisesOf(entry, written, { ...facts, latencyMs }).progress).toBe(true);
    expect(entry.optionWarnings?.(written, { ...facts, latencyMs })).toEqual([]);
  }
});

test.each([
  [{ election_timeout_ms: [10, 20] }, 'election_timeout_ms'],
  [{ heartbeat_ms: 150 }, 'heartbeat_ms'],
  [{ reads: 'lease', lease_ms: 25 }, 'lease_ms'],
  [{ reads: 'lease', heartbeat_ms: 15 }, 'heartbeat_ms'],
  [{ lease_ms: 500 }, 'lease_ms'],
  [{ reads: 'local', clock_drift_ppm: 5 }, 'clock_drift_ppm'],
  [{ snapshot_threshold: 0, trailing_slots: 3 }, 'trailing_slots'],
])('%j gets a warning about %s', (written, option) => {
  expect(entry.optionWarnings?.(written, facts)).toMatchObject([{ option }]);
});

test('heartbeats are apart even if the least election timeout is 0', () => {
  const options = entry.options({ election_timeout_ms: [0, 300] }, facts, []);
  expect(options).toMatchObject({ heartbeatMs: 1 });
});
