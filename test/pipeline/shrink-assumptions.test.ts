/** A shrunk run accuses only the bug: it keeps the assumptions of the correct protocol. */
import { assert, expect } from 'vitest';
import { threePhaseCommit } from '../../protocols/transactions/commit/index.ts';
import { threePhaseCommitEntry } from '../../protocols/transactions/commit/entry.ts';
import { threePhaseRules } from '../../protocols/transactions/commit/rules.ts';
import { erase, firstInTime, timed, World } from '../../sim/engine/index.ts';
import { describe, find } from '../../sim/pipeline/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import { followSteps, runScenario, stepOf } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';

const text = `
protocol: three-phase-commit
cluster_config: { nodes: 3 }
workload: { clients: 2 }
`;

/** It aborts although another participant may have committed. */
const rules = { ...threePhaseRules, terminate: () => 'abort' as const };
const create = () => erase(threePhaseCommit(rules));
const protocols = new Map([['three-phase-commit', { ...threePhaseCommitEntry, create }]]);
const wrong = subjectOf(text, 'test.yaml', { ...catalogue, protocols });

slow('the correct three-phase commit passes a shrunk run', async () => {
  const { shortest } = await find({ subject: wrong, seed: '2' }, { runs: 2000 });
  assert(shortest?.found);
  const { kept } = describe(shortest, wrong);
  assert(kept);
  const { events, header } = kept.trace;
  expect(events.length).toBeLessThanOrEqual(shortest.found.steps.length);

  const saved = subjectOf(kept.text, 'test.yaml', wrong.catalogue).prepare(header.seed);
  const world = new World({ ...saved.world, pausable: [] }, timed);
  let late = 0;
  world.observer = {
    afterEvent() {},
    beforeEvent: (event) => void (late += firstInTime(world, event) === null ? 0 : 1),
  };
  followSteps(world, events.map(stepOf));
  expect(late).toBe(0);

  const right = subjectOf(kept.text, 'test.yaml', catalogue).prepare(header.seed);
  expect(runScenario(right).violation).toBeNull();
});
