/** A duplicated refusal can be mistaken for the refusal of an attempt that succeeded. */
import { expect, test } from 'vitest';
import { EventKind, retransmit, timed, World } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';

/** Of an operation that is given up before there is a leader. */
function outcome(repeats: boolean): string | undefined {
  const { world: config } = subject({
    protocol: 'raft',
    cluster_config: { nodes: 3 },
    options: { election_timeout_ms: [600_000, 600_000] },
    workload: { clients: 1 },
  }).prepare('1');
  const outcomes: string[] = [];
  const world = new World(config, timed, {
    afterEvent() {},
    onOutcome: (_client, _sequence, { type }) => outcomes.push(type),
  });
  let copies = Number(repeats);
  for (let event = world.next(); event !== null && outcomes.length === 0; event = world.next()) {
    if (event.kind === EventKind.response && copies-- > 0) retransmit(world, event, 50_000);
    world.perform(event);
  }
  return outcomes[0];
}

test('an operation has certainly failed only if none of its refusals was duplicated', () => {
  expect([outcome(false), outcome(true)]).toEqual(['fail', 'info']);
});
