/** PBFT's checks of progress count only the time in which a request could have been executed. */
import { describe, expect, test } from 'vitest';
import { delivered, SERVED } from '../../protocols/pbft/mutants/mutant.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

function played(more: object) {
  const scenario = {
    protocol: 'pbft',
    cluster_config: { nodes: 4 },
    disk: { sync_ms: 0 },
    workload: { clients: 0 },
    invariants: [SERVED],
    duration: '30s',
    ...more,
  };
  return runText(JSON.stringify(scenario), '1');
}

describe('skipped time is no stall (seed 1)', () => {
  const begun = ['request n1 put x 1', ...delivered('PrePrepare', ['n2<-n1', 'n3<-n1', 'n4<-n1'])];
  const lost = begun.map((step) => step.replace('deliver', 'drop'));
  const lie = [
    { lie: { message: 'n2<-n4 Prepare', field: 'view', value: 7 } },
    'deliver n2<-n4 Prepare',
  ];

  test.each([
    ['at the end', [], 'stop'],
    ['at the end, after a lie', lie, 'stop'],
    ['after a lie', lie, 'continue'],
  ])('%s', (_, steps, after) => {
    const world = played({
      network_assumptions: { byzantine: ['n4'] },
      schedule: [...begun, ...steps, 'skip 20s'],
      after_schedule: after,
    });
    expect(world.violation).toBeNull();
    expect(world.now).toBeGreaterThan(20_000_000);
  });

  test.each([
    ['messages', begun],
    ['only timers', lost],
  ])('before a lie, while %s wait', (_, steps) => {
    const madeUp = { lie: { message: 'n1<-n4', instead: { type: 'FetchState', sequence: 1 } } };
    const world = played({
      network_assumptions: { byzantine: ['n4'] },
      schedule: [...steps, 'skip 20s', madeUp],
    });
    expect(world.violation).toBeNull();
    expect(world.now).toBeGreaterThan(20_000_000);
  });
});

slow('a new request does not inherit the wait of a replica that has left alone (seed 1)', () => {
  // The second request is on its way 4800 ms after the first was executed, which is the deadline.
  const world = played({
    network_assumptions: { latency_ms: 10, shape: 'fixed' },
    options: { view_change_ms: 100 },
    workload: {
      clients: 1,
      operations: { kind: 'register', reads: 0 },
      arrivals: { kind: 'closed', pause_min: '4760ms', pause_max: '4760ms' },
    },
    schedule: ['request n3 put y 2', 'drop n1<-n3 Request', 'fire n3 view-change'],
    duration: '11s',
  });
  expect(world.violation).toBeNull();
  expect(world.protocol.observe(world.nodes[0]?.state ?? {}).decided).toBe(2);
});
