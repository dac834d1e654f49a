/** What Raft promises, refuses and warns of, for given options. */
import { expect, test } from 'vitest';
import { optionProblems, optionWarnings } from '../../protocols/raft/entry-option-checks.ts';
import { raftEntry } from '../../protocols/raft/entry.ts';
import { promisesOf } from '../../sim/scenario/index.ts';
import { USUAL_FACTS } from '../../sim/scenario/prepare/facts.ts';

test.each([
  ['log', 'linearizable'],
  ['read-index', 'linearizable'],
  ['lease', 'linearizable'],
  ['follower', 'linearizable'],
  ['local', 'nothing'],
])('with reads: %s, Raft promises %s', (reads, level) => {
  expect(promisesOf(raftEntry, { reads }, USUAL_FACTS).consistency).toBe(level);
});

test('the defaults promise progress and raise no warning, for any size and latency', () => {
  for (const nodes of [1, 2, 3, 7, 21, 101]) {
    for (const latencyMs of [0, 1, 10, 14.5, 15, 33, 100, 3000]) {
      const facts = { ...USUAL_FACTS, nodes, latencyMs, syncMs: 0.5 };
      expect(promisesOf(raftEntry, {}, facts).invariants).toContain('raft/liveness');
      expect(optionWarnings({}, facts)).toEqual([]);
    }
  }
});

test.each([
  [{ election_timeout_ms: [30, 300] }, false],
  [{ election_timeout_ms: [1000, 1010] }, false],
  [{ election_timeout_ms: [1000, 2000], heartbeat_ms: 500 }, true],
  [{ election_timeout_ms: [12_000, 24_000], heartbeat_ms: 11_000 }, false],
  [{ heartbeat_ms: 140 }, false],
  [{ snapshot_chunk: 4 }, false],
  [{ snapshot_chunk: 4, snapshot_threshold: 0 }, true],
  [{ max_entries: 1 }, false],
])('with %j, progress is promised: %s', (written, isPromised) => {
  expect(promisesOf(raftEntry, written, USUAL_FACTS).progress).toBe(isPromised);
});

test.each([
  [{ heartbeat_ms: 150 }, 'heartbeat_ms'],
  [{ election_timeout_ms: [200, 200] }, 'election_timeout_ms'],
  [{ election_timeout_ms: [10, 20] }, 'election_timeout_ms'],
  [{ reads: 'lease', election_timeout_ms: [150, 300], clock_bound_ms: 150 }, 'clock_bound_ms'],
  [{ max_inflight_bytes: 60 }, 'max_inflight_bytes'],
])('%j is accepted, with a warning of %s', (written, name) => {
  expect(optionProblems(written, 3)).toEqual([]);
  expect(optionWarnings(written, USUAL_FACTS).map(({ option }) => option)).toEqual([name]);
});

test.each([
  [{ election_timeout_ms: [0, 0] }, 'election_timeout_ms'],
  [{ heartbeat_ms: 0.0001 }, 'heartbeat_ms'],
])('%j is refused, because no time would pass', (written, name) => {
  expect(optionProblems(written, 3).map(({ option }) => option)).toEqual([name]);
});
