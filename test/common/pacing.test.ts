/** Duplicated replies do not multiply while a replica catches up. All runs use seed 1. */
import { describe, expect, test } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { played } from '../partitioning/witness.ts';

const puts = (count: number, node: string, fromMs: number, everyMs = 2) =>
  Array.from({ length: count }, (_, value) => ({
    at: `${fromMs + everyMs * value}ms`,
    request: { node, type: 'put', key: 'x', value },
  }));

/** The first primary goes on writing alone, and so does the next one. */
const diverged = {
  cluster_config: { nodes: 3 },
  faults: [
    ...puts(300, 'n1', 0, 1),
    { at: '500ms', partition: [['n1'], ['n2', 'n3']], for: '1500ms' },
    ...puts(30, 'n1', 510),
    ...puts(30, 'n2', 1200),
    ...puts(30, 'n3', 1200),
    // A third primary begins to send at the end of its log.
    { at: '1400ms', crash: 'n2', for: '10ms' },
    { at: '1400ms', crash: 'n3', for: '10ms' },
    ...puts(10, 'n2', 2015, 10),
    ...puts(10, 'n3', 2015, 10),
  ],
};

const backlog = {
  options: { max_entries: 2 },
  cluster_config: { nodes: 4 },
  faults: [{ at: '400ms', crash: 'n3', for: '1500ms' }, ...puts(200, 'n1', 900)],
};

describe.each([
  ['replication', 'backup-refusals-multiply', diverged],
  ['chain-replication', 'chain-resends-multiply', backlog],
])('%s', (protocol, mutant, keys) => {
  const scenario = { protocol, ...keys, duration: '4s', max_events: 60_000 };

  slow('sends at most three times as much if half of the messages are duplicated', () => {
    const repeating = { ...scenario, network_assumptions: { duplicate: 0.5 } };
    const world = played(repeating);
    expect(world.violation).toBeNull();
    expect(world.counters.sent).toBeLessThan(3 * played(scenario).counters.sent);
    const { violation } = played({ ...repeating, mutants: [mutant] });
    expect(violation?.invariant).toBe(`${protocol}/bounded-resends`);
  });
});

test('late refusals of a backup that has caught up cause no messages', () => {
  const delay = { at: '1s', delay: { median: '200ms', between: 'n3' }, for: '300ms' };
  const faults = [delay, ...puts(40, 'n1', 1000, 0)];
  const scenario = {
    protocol: 'replication',
    cluster_config: { nodes: 3 },
    duration: '2s',
    faults,
  };
  expect(played(scenario).violation).toBeNull();
});
