/** What primary-backup replication promises with given options, and its check of progress. */
import { expect, test } from 'vitest';
import { replicationEntry as entry } from '../../protocols/replication/entry.ts';
import { promisesOf, USUAL_FACTS } from '../../sim/scenario/index.ts';
import { runText } from '../helpers/scenario-run.ts';
import { searchFinds } from '../helpers/search-finds.ts';

const PROGRESS = 'replication/progress';
const SURVIVES = 'replication/acknowledged-survives';
const STORED = 'replication/visible-is-stored';

test.each([
  [{}, 3, 'linearizable', []],
  [{ acknowledgement: 'synchronous', reads: 'log' }, 3, 'linearizable', []],
  [{ acknowledgement: 'asynchronous' }, 3, 'nothing', [SURVIVES]],
  [{ acknowledgement: 'asynchronous' }, 2, 'linearizable', []],
  [{ fallback_ms: 100 }, 3, 'nothing', [SURVIVES]],
  [{ fallback_ms: 100 }, 2, 'linearizable', []],
  [{ reads: 'primary' }, 3, 'nothing', []],
  [{ failover_timeout_ms: [200, 200] }, 3, 'linearizable', [PROGRESS]],
  [{ heartbeat_ms: 200 }, 3, 'linearizable', [PROGRESS]],
])('%j on %i nodes promises %s, but not %j', (options, nodes, consistency, broken) => {
  const promised = promisesOf(entry, options, { ...USUAL_FACTS, nodes });
  expect(promised.consistency).toBe(consistency);
  const lacking = [SURVIVES, STORED, PROGRESS].filter((id) => !promised.invariants.includes(id));
  expect(lacking).toEqual(broken);
});

test.each([
  [{ wait_for: 2, fallback_ms: 100 }, []],
  [{ acknowledgement: 'asynchronous', wait_for: 2, fallback_ms: 100 }, ['wait_for', 'fallback_ms']],
  [{ heartbeat_ms: 200 }, ['heartbeat_ms']],
])('%j warns of %j', (options, warned) => {
  expect(entry.optionWarnings?.(options, USUAL_FACTS).map(({ option }) => option)).toEqual(warned);
});

test.each([
  ['semi-synchronous', 3, true],
  ['semi-synchronous', 2, false],
  ['synchronous', 3, false],
])('after the loss of a %s primary among %i nodes, progress is due: %s', (mode, nodes, isDue) => {
  const text = `
protocol: replication
options: { acknowledgement: ${mode} }
cluster_config: { nodes: ${nodes} }
invariants: [${PROGRESS}]
faults: [{ at: 100ms, crash: n1 }]
duration: 12s`;
  const world = runText(text, '1');
  expect(world.violation).toBeNull();
  expect(!world.unjudged.includes(PROGRESS)).toBe(isDue);
});

searchFinds({ 'view-proposed-once': 30 });
